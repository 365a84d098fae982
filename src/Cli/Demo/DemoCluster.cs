using System.Net;
using System.Text;
using Daytwo.Embedded;
using Daytwo.Embedded.Http;
using Daytwo.Etcd;
using Daytwo.Etcd.Tls;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;
using Daytwo.Pki.Keys;

namespace Daytwo.Cli.Demo;

/// <summary>The servers of a demo, all on loopback, and the folder they live in.</summary>
internal sealed class DemoCluster : IAsyncDisposable
{
    private const int ExtraKeys = 2000;
    private readonly ScratchFolder _folder = new();
    private ApiServer? _api;
    private ControlLoop? _controllers;
    private EmbeddedApi? _objects;
    private EmbeddedServer? _embedded;

    private DemoCluster()
    {
    }

    public EtcdCluster Etcd { get; private set; } = null!;

    public DemoStore Store { get; private set; } = null!;

    /// <summary>The path of an administrator's kubeconfig.</summary>
    public string Kubeconfig { get; private set; } = "";

    public string Folder => _folder.Path;

    public static async Task<DemoCluster> Start(DemoPrograms programs, TimeProvider time, CancellationToken ct)
    {
        var cluster = new DemoCluster();
        try
        {
            cluster.Etcd = await EtcdCluster.Start(programs.Etcd, cluster.Folder, 1, time, ct);
            await cluster.StartApi(programs, time, ct);
            cluster.Store = await DemoStore.Start(programs, cluster.Folder, time, ct);
            await cluster.FillEtcd(ct);
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <summary>Writes a file into the demo's folder, for the user alone to look at and change.</summary>
    public string Write(string name, string text)
    {
        var path = Path.Combine(Folder, name);
        PrivateFile.Write(path, text);
        return path;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var server in new IAsyncDisposable?[] { Store, _embedded, _controllers, _api, Etcd })
        {
            if (server is not null)
            {
                await server.DisposeAsync();
            }
        }

        _objects?.Dispose();
        _folder.Dispose();
    }

    private async Task StartApi(DemoPrograms programs, TimeProvider time, CancellationToken ct)
    {
        if (programs.ApiServer is { } program)
        {
            _api = await ApiServer.Start(program, Etcd, Folder, time, ct);
            Kubeconfig = _api.Kubeconfig;
            if (programs.ControllerManager is { } manager)
            {
                _controllers = await ControlLoop.StartControllerManager(manager, _api, Folder, time, ct);
            }

            return;
        }

        Kubeconfig = Path.Combine(Folder, "admin.kubeconfig");
        _objects = new EmbeddedApi(new EmbeddedApiOptions { Clock = time });
        _embedded = await EmbeddedServer.Start(
            _objects,
            new EmbeddedServerOptions
            {
                Listen = new IPEndPoint(IPAddress.Loopback, 0),
                KubeconfigFile = Kubeconfig,
                Clock = time,
            },
            ct);
    }

    /// <summary>Something to back up besides what the apiserver writes.</summary>
    private async Task FillEtcd(CancellationToken ct)
    {
        using var tls = EtcdTls.FromFiles(Etcd.AuthorityFile, Etcd.Client.Certificate, Etcd.Client.Key);
        using var client = new EtcdClient(new EtcdClientOptions { Endpoints = [.. Etcd.Endpoints.Select(e => new Uri(e))], Tls = tls });
        for (var i = 0; i < ExtraKeys; i++)
        {
            await client.Put(Encoding.ASCII.GetBytes($"/demo/{i:D6}"), Encoding.ASCII.GetBytes($"value {i} of the demo"), ct);
        }

        if (_objects is not null)
        {
            // The embedded API keeps nothing in etcd, and by this key the operator knows the etcd of its cluster.
            var api = new KubernetesClient(new EmbeddedApiTransport(_objects));
            var cluster = (await api.Get(Namespace.Resource, null, "kube-system", ct)).Required().Metadata.Uid;
            await client.Put("/registry/namespaces/kube-system"u8.ToArray(), Encoding.ASCII.GetBytes(cluster), ct);
        }
    }
}
