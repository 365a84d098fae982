using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Support;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Transport;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Processes;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Cluster.Tests.Objects.RoundTrips;

/// <summary>
/// A real apiserver and controller manager, and the operator with the EtcdBackups <c>snapshots</c> and <c>continuous</c>.
/// </summary>
public abstract class TripCluster(bool isEncrypted, bool hasBackups = true) : IAsyncLifetime
{
    private readonly ScratchFolder _folder = new();
    private readonly Stack<IAsyncDisposable> _servers = [];
    private HttpApiTransport? _transport;
    private ApiServer? _api;
    private Task? _started;

    internal Kubectl Kubectl => new(_api!);

    internal KubernetesClient Client => new(_transport!);

    /// <summary>A line of a shell after which <c>kubectl</c> reaches this cluster.</summary>
    internal string KubectlFunction => $"kubectl() {{ '{Programs.Require("kubectl").Path}' --kubeconfig {_api!.Kubeconfig} \"$@\"; }}";

    internal string Kubeconfig => _api!.Kubeconfig;

    internal string Folder => _folder.Path;

    /// <summary>The options that open what the apiserver has encrypted.</summary>
    internal string[] Keys => isEncrypted ? ["--encryption-provider-config", Path.Combine(Folder, "encryption.yaml")] : [];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        _transport?.Dispose();
        while (_servers.TryPop(out var server))
        {
            await server.DisposeAsync();
        }

        _folder.Dispose();
    }

    /// <summary>Called by each test, so that it is skipped where programs are missing.</summary>
    internal Task Start() => _started ??= StartServers();

    internal Task<ProcessResult> Backup(params string[] words) => DaytwoProgram.Run(["backup", .. words, "--kubeconfig", _api!.Kubeconfig]);

    internal string KubeconfigFor(string user) => _api!.KubeconfigFor(user);

    internal Process BeginBackup(params string[] words) =>
        DaytwoProgram.Start(
            DaytwoProgram.Executable, new Dictionary<string, string>(), ["backup", .. words, "--kubeconfig", _api!.Kubeconfig]);

    /// <summary>Returns when an EtcdBackup has stored all that was written so far.</summary>
    internal async Task Store(string backup)
    {
        if (backup == "snapshots")
        {
            (await Backup("now", "--backup", backup)).Good();
            return;
        }

        var version = await Kubectl.Succeeds("create", "configmap", $"mark-{Guid.NewGuid()}", "-o", "jsonpath={.metadata.resourceVersion}");
        var now = long.Parse(version, CultureInfo.InvariantCulture);
        await Eventually.True(async () =>
            JsonNode.Parse((await Backup("list", "--backup", backup, "-o", "json")).Good())!["windows"] is JsonArray windows
            && (long)windows[^1]!["lastRevision"]! >= now);
    }

    internal async Task<(int Code, string Output, string Error)> Send(string verb, string manifest, params string[] options)
    {
        var file = Path.Combine(Folder, $"{Guid.NewGuid()}.yaml");
        await File.WriteAllTextAsync(file, manifest, Ct);
        return await Kubectl.Run([verb, "-f", file, .. options]);
    }

    internal async Task Apply(string manifest)
    {
        var (code, _, error) = await Send("apply", "# YAML, although it may begin with a brace\n" + manifest, "--server-side");
        Assert.True(code == 0, error);
    }

    private async Task StartServers()
    {
        var (manager, time) = (Programs.Require("kube-controller-manager"), TimeProvider.System);
        var etcd = await EtcdCluster.Start(Programs.Require("etcd"), Folder, 1, time, Ct);
        _servers.Push(etcd);
        await File.WriteAllTextAsync(
            Path.Combine(Folder, "encryption.yaml"),
            $$"""
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources: [{resources: [secrets, databases.shop.example.com], providers: [{secretbox: {keys: [{name: key1, secret: "{{NewKey()}}"}]} }]}]
            """,
            Ct);
        _servers.Push(_api = await ApiServer.Start(Programs.Require("kube-apiserver"), etcd, Folder, time, Ct, null, Keys));
        _transport = new HttpApiTransport(
            ConnectionLoader.Load(new ConnectionRequest { KubeconfigPath = _api.Kubeconfig }, Surroundings.OfProcess, time), time);
        await Apply((await DaytwoProgram.Run("crds")).Good());
        await Apply(
            await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "Objects", "testdata", "trip-definitions.yaml"), Ct));
        await Kubectl.Succeeds("wait", "--for=condition=Established", "crd", "--all", "--timeout=60s");
        // After the definitions, so that its garbage collector knows them from the start.
        _servers.Push(await ControlLoop.StartControllerManager(manager, _api, Folder, time, Ct));
        if (hasBackups)
        {
            await StartBackups(etcd);
        }
    }

    private async Task StartBackups(EtcdCluster etcd)
    {
        await Kubectl.Succeeds("create", "namespace", "daytwo-system");
        await Kubectl.Succeeds("create", "secret", "generic", "key", "-n", "daytwo-system", "--from-literal=encryption.key=" + NewKey());
        await Kubectl.Succeeds(
            "create", "secret", "generic", "etcd", "-n", "daytwo-system", "--from-file=ca.crt=" + etcd.AuthorityFile,
            "--from-file=tls.crt=" + etcd.Client.Certificate, "--from-file=tls.key=" + etcd.Client.Key);
        string[] words = ["operator", "--kubeconfig", _api!.Kubeconfig, "--listen=off", "--leader-elect=false"];
        _servers.Push(ChildProcess.Start(DaytwoProgram.Executable, words, Path.Combine(Folder, "operator.log")));
        foreach (var (name, more) in new[] { ("snapshots", ""), ("continuous", "continuous: {interval: 1s}") })
        {
            await Apply($$"""
                apiVersion: daytwo.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: {{name}} }
                spec:
                  schedule: "0 0 29 2 *"
                  source: {endpoints: {urls: ["{{etcd.Endpoints[0]}}"], clientCertificateSecret: {name: etcd} } }
                  store: {filesystem: {directory: "{{Directory.CreateDirectory(Path.Combine(Folder, name)).FullName}}"} }
                  encryption: {keySecret: {name: key} }
                  {{more}}
                """);
        }

        await Store("continuous");
    }

    private static string NewKey() => Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));
}

public sealed class PlainTripCluster() : TripCluster(isEncrypted: false);

public sealed class EncryptedTripCluster() : TripCluster(isEncrypted: true);

public sealed class ClusterWithoutBackups() : TripCluster(isEncrypted: false, hasBackups: false);
