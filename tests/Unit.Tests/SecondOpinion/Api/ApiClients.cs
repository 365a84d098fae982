using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Transport;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;
using Daytwo.Tests.Support.RealPrograms;
using k8s;
using k8s.Models;

namespace Daytwo.Unit.Tests.SecondOpinion.Api;

/// <summary>A kube-apiserver, with our client and KubernetesClient reading the same kubeconfig.</summary>
public sealed class ApiClients : IAsyncLifetime
{
    private readonly ScratchFolder _folder = new();
    private EtcdCluster? _etcd;
    private ApiServer? _server;
    private HttpApiTransport? _transport;
    private k8s.Kubernetes? _theirs;

    public KubernetesClient Ours => new(Started(_transport));

    public IKubernetes Theirs => Started(_theirs);

    public async ValueTask InitializeAsync()
    {
        var (time, ct) = (TimeProvider.System, TestContext.Current.CancellationToken);
        if (Programs.Find("etcd") is not { } etcd || Programs.Find("kube-apiserver") is not { } apiserver)
        {
            return;
        }

        _etcd = await EtcdCluster.Start(etcd, _folder.Path, 1, time, ct);
        _server = await ApiServer.Start(apiserver, _etcd, _folder.Path, time, ct);
        _transport = new(ConnectionLoader.Load(new() { KubeconfigPath = _server.Kubeconfig }, Surroundings.OfProcess, time), time);
        _theirs = new(KubernetesClientConfiguration.BuildConfigFromConfigFile(_server.Kubeconfig));
    }

    public async Task CreateNamespace(string name, CancellationToken ct)
    {
        await Theirs.CoreV1.CreateNamespaceAsync(new V1Namespace { Metadata = new() { Name = name } }, cancellationToken: ct);
        var account = new V1ServiceAccount { Metadata = new() { Name = "default" } };
        await Theirs.CoreV1.CreateNamespacedServiceAccountAsync(account, name, cancellationToken: ct);
    }

    public async ValueTask DisposeAsync()
    {
        _theirs?.Dispose();
        _transport?.Dispose();
        if (_server is not null)
        {
            await _server.DisposeAsync();
        }

        if (_etcd is not null)
        {
            await _etcd.DisposeAsync();
        }

        _folder.Dispose();
    }

    private static T Started<T>(T? client) where T : class
    {
        Assert.SkipWhen(client is null, "needs etcd and kube-apiserver");
        return client;
    }
}
