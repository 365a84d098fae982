using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Backup;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Sources;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Bootstrap.Spec;
using Daytwo.Etcd;
using Daytwo.LocalCluster.Processes;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;

namespace Daytwo.Cluster.Tests.Restoring;

/// <summary>
/// A cluster that others built, without agents: the controllers c0 and c1, and real members of etcd on machines of their own. Their
/// certificates are for servers only and do not name 127.0.0.1. The test looks through a second, plain address.
/// </summary>
internal sealed class SplitCluster : IProgramSource, IAsyncDisposable
{
    public const string Api = "k8s-kube-apiserver.service";

    private readonly Dictionary<string, (TestMachine Host, EtcdServices Services)> _machines = [];
    private readonly Dictionary<string, EtcdClient> _clients = [];
    private readonly string[] _members;

    /// <param name="members">The machines with a member; a controller may be among them.</param>
    public SplitCluster(params string[] members)
    {
        _members = members;
        var ports = members.ToDictionary(name => name, _ => FreePort.Take(3));
        var peers = string.Join(',', members.Select(name => $"{name}=http://localhost:{ports[name][2]}"));
        var servers = string.Join(',', members.Select(name => $"https://localhost:{ports[name][0]}"));
        var now = TimeProvider.System.GetUtcNow();
        using var authority = new TemporaryAuthority("etcd", now.AddDays(-1), now.AddDays(2));
        string[] controllers = ["c0", "c1"];
        foreach (var name in members.Union(controllers))
        {
            var host = new TestMachine(name);
            var plain = new Uri($"http://127.0.0.1:{ports.GetValueOrDefault(name, ports[members[0]])[1]}");
            _clients[name] = new EtcdClient(new EtcdClientOptions { Endpoints = [plain] });
            _machines[name] = (host, new EtcdServices(host, _clients[name]) { ElectionTimeout = members.Length > 1 ? "2000" : "200" });
            host.Write("/pki/ca.pem", authority.Certificate.ExportCertificatePem());
            host.Write("/pki/server.pem", Issue(authority, KeyUses.Server));
            host.Write("/pki/client.pem", Issue(authority, KeyUses.Client));
            Directory.CreateDirectory(host.Files.Locate("/opt/bin"));
        }

        // A distribution's etcd 3.4 comes without it, and Daytwo refuses to restore that release.
        Programs.Require("etcdutl");
        foreach (var (name, port) in ports)
        {
            File.Copy(Programs.Require("etcd").Path, this[name].Files.Locate("/opt/bin/etcd"));
            var flags = $"--name={name} --data-dir=/srv/etcd --listen-client-urls=http://127.0.0.1:{port[1]},https://127.0.0.1:{port[0]} "
                + $"--advertise-client-urls=https://localhost:{port[0]} --listen-peer-urls=http://127.0.0.1:{port[2]} "
                + $"--initial-advertise-peer-urls=http://localhost:{port[2]} --initial-cluster={peers} --trusted-ca-file=/pki/ca.pem "
                + "--cert-file=/pki/server.pem --key-file=/pki/server.pem --peer-cert-file=/pki/client.pem --peer-key-file=/pki/client.pem";
            SetUp(name, EtcdServices.Etcd, "/opt/bin/etcd " + flags);
        }

        Array.ForEach(controllers, name => SetUpController(name, servers));
        Spec = new ClusterSpec
        {
            Name = "split",
            Adopted = true,
            Balancer = Listed("c0"),
            Controllers = [.. controllers.Select(Listed)],
            Etcd = [.. members.Except(controllers).Select(Listed)],
        };

        static MachineSpec Listed(string name) => new() { Name = name, Address = "127.0.0.1" };
    }

    public ClusterSpec Spec { get; set; }

    /// <summary>The machines that ssh does not reach.</summary>
    public HashSet<string> Off { get; } = [];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public TestMachine this[string name] => _machines[name].Host;

    public Machine Machine(string name) =>
        this[name].Machine with { Services = _machines[name].Services, Components = _machines[name].Services, HasNetwork = true };

    public Task Start() => Task.WhenAll(_members.Select(name => Machine(name).Components[EtcdServices.Etcd].Restart(Ct)));

    public Task<HostSession> Open(MachineSpec machine, CancellationToken ct) => Off.Contains(machine.Name)
        ? throw SshErrors.ConnectionLost(machine.Name, "ssh: connect to host 127.0.0.1 port 22: Connection refused")
        : HostSession.Here(machine.Name, Machine(machine.Name), ct);

    public ClusterRestore Restore(params string[] without) => new(Spec, Open, this, TimeProvider.System, (_, _) => { }, without);

    /// <summary>Plans the restore of a snapshot, and applies it.</summary>
    public async Task Restore(byte[] database, long revision)
    {
        var manifest = new SnapshotManifest
        {
            Id = "snapshot",
            CreatedAt = DateTimeOffset.UnixEpoch,
            CompletedAt = DateTimeOffset.UnixEpoch,
            Origin = new SnapshotOrigin("1", "1", "former", $"https://{_members[0]}:2379", "3.5.35"),
            Revision = revision,
            Plain = new PlainBytes(database.Length, Convert.ToHexStringLower(SHA256.HashData(database))),
            Stored = new StoredBytes("", 0, ""),
            Compression = Compression.None,
            Tool = "test",
            Trigger = SnapshotTrigger.Manual,
        };
        var plan = await Restore().Plan((_, _) => Task.FromResult(new RestoreSource(manifest, revision)), Ct);
        await Restore().Apply(plan, _ => Task.FromResult<Stream>(new MemoryStream(database)), Ct);
    }

    public async Task<byte[]> Snapshot()
    {
        var client = _clients[_members[0]];
        await using var snapshot = await client.Snapshot(client.Endpoints.Single(), Ct);
        using var bytes = new MemoryStream();
        await snapshot.AsStream().CopyToAsync(bytes, Ct);
        return bytes.ToArray();
    }

    /// <returns>The revision.</returns>
    public async Task<long> Put(string key, byte[] value) =>
        await _clients[_members[0]].Put(Encoding.UTF8.GetBytes(key), value, Ct);

    public async Task<Dictionary<string, string>> Values(string member) => (await _clients[member].Range(KeyRange.All(), Ct)).Kvs
        .ToDictionary(pair => Encoding.UTF8.GetString(pair.Key.Span), pair => Encoding.UTF8.GetString(pair.Value.Span));

    public async Task<ProgramFile> Find(string name, string? version, CancellationToken ct)
    {
        var path = Programs.Require(name).Path;
        return new ProgramFile(name, path, Convert.ToHexStringLower(SHA256.HashData(await File.ReadAllBytesAsync(path, ct))));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var (host, services) in _machines.Values)
        {
            await services.DisposeAsync();
            _clients[host.Name].Dispose();
            host.Dispose();
        }
    }

    private static string Issue(TemporaryAuthority authority, string use)
    {
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = authority.Issue("CN=member", [use], ["localhost"], now.AddHours(-1), now.AddDays(1));
        using var key = certificate.GetECDsaPrivateKey()!;
        return $"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}\n";
    }

    private void SetUpController(string name, string servers)
    {
        var flags = $"--etcd-servers={servers} --etcd-prefix=/k8s --etcd-cafile=/pki/ca.pem --etcd-certfile=/pki/client.pem "
            + "--etcd-keyfile=/pki/client.pem --encryption-provider-config=/pki/encryption.yaml";
        this[name].Write("/pki/encryption.yaml", Encrypted.Configuration("key1"));
        foreach (var program in new[] { "kube-apiserver", "kube-controller-manager", "kube-scheduler" })
        {
            this[name].Files.Write("/opt/bin/" + program, "#!/bin/sh\necho Kubernetes v1.35.4\n", MachineFiles.Executable);
            SetUp(name, $"k8s-{program}.service", $"/opt/bin/{program} {(program == "kube-apiserver" ? flags : "")}");
        }
    }

    private void SetUp(string name, string unit, string command)
    {
        this[name].Write("/etc/systemd/system/" + unit, $"[Service]\nExecStart={command}\n");
        this[name].Services.Starts[unit] = command;
        _ = this[name].Services.Enable([unit], Ct);
    }
}
