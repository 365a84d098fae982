using Daytwo.Bench.Compare;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Transport;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Processes;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Bench.Measuring;

/// <summary>etcd and kube-apiserver with Daytwo's kinds. Without controllers and kubelets, objects stay as they are written.</summary>
internal sealed class BareCluster : IAsyncDisposable
{
    /// <summary>No controller would take the taint not-ready off new Nodes.</summary>
    private const string NoTaints = "--disable-admission-plugins=TaintNodesByCondition";

    private readonly Setting _setting;
    private readonly ScratchFolder _folder;
    private readonly ApiServer _api;
    private readonly HttpApiTransport _transport;

    private BareCluster(Setting setting, ScratchFolder folder, EtcdCluster etcd, ApiServer api)
    {
        (_setting, _folder, Etcd, _api) = (setting, folder, etcd, api);
        _transport = Connect(api.Kubeconfig);
        Client = new KubernetesClient(_transport);
        Kubectl = new KubectlTool(setting, api.Kubeconfig, folder.Path);
    }

    public EtcdCluster Etcd { get; }

    public KubernetesClient Client { get; }

    public KubectlTool Kubectl { get; }

    public string Kubeconfig => _api.Kubeconfig;

    public string Folder => _folder.Path;

    public static async Task<BareCluster> Start(Setting setting, CancellationToken ct)
    {
        var folder = new ScratchFolder();
        var etcd = await EtcdCluster.Start(setting.Require("etcd"), folder.Path, 1, TimeProvider.System, ct);
        var api = await ApiServer.Start(
            setting.Require("kube-apiserver"), etcd, folder.Path, TimeProvider.System, ct, null, NoTaints);
        var cluster = new BareCluster(setting, folder, etcd, api);
        await cluster.Kubectl.InstallKinds(ct);
        await cluster.Kubectl.Run(["create", "serviceaccount", "default", "-n", "default"], ct);
        return cluster;
    }

    public static HttpApiTransport Connect(string kubeconfig) => new(
        ConnectionLoader.Load(new ConnectionRequest { KubeconfigPath = kubeconfig }, Surroundings.OfProcess, TimeProvider.System),
        TimeProvider.System);

    public ChildProcess StartOperator() => ChildProcess.Start(
        _setting.Daytwo, ["operator", "--kubeconfig", Kubeconfig, "--listen=off"], Path.Combine(Folder, "operator.log"));

    public async ValueTask DisposeAsync()
    {
        _transport.Dispose();
        await _api.DisposeAsync();
        await Etcd.DisposeAsync();
        _folder.Dispose();
    }
}
