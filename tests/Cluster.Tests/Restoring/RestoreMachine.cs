using System.Security.Cryptography;
using System.Text;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Agent.Snapshots;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Backup;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Reading;
using Daytwo.Backup.Sources;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Bootstrap.Spec;
using Daytwo.Etcd;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Cluster.Tests.Restoring;

/// <summary>The only control plane machine of a cluster whose other machines are off. Its etcd and etcdutl are real.</summary>
internal sealed class RestoreMachine : IProgramSource, IAsyncDisposable
{
    public const string EncryptionFile = "/etc/kubernetes/encryption.yaml";

    private const string EtcdProgram = "/usr/local/bin/etcd";

    private readonly SteppedClock _time = new();
    private readonly ProgramFile _restorer;
    private readonly Uri _address;

    /// <param name="release">Of etcd, as the catalog of programs names it; null for the newest.</param>
    /// <param name="flags">More for etcd.</param>
    public RestoreMachine(string? release = null, params string[] flags)
    {
        var (etcd, restorer) = (Programs.Require("etcd", release).Path, Programs.Require("etcdutl", release).Path);
        _restorer = new ProgramFile("etcdutl", restorer, Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(restorer))));
        var ports = FreePort.Take(2);
        var (client, peer) = ($"http://127.0.0.1:{ports[0]}", $"http://127.0.0.1:{ports[1]}");
        _address = new Uri(client);
        Client = new EtcdClient(new EtcdClientOptions { Endpoints = [_address] });
        Services = new EtcdServices(Host, Client);
        Machine = Host.Machine with { Services = Services, Components = Services, Time = _time, HasNetwork = true };
        Directory.CreateDirectory(Host.Files.Locate("/usr/local/bin"));
        File.Copy(etcd, Host.Files.Locate(EtcdProgram));
        Host.Services.Starts[EtcdServices.Etcd] = $"{EtcdProgram} --name=c0 --data-dir=/var/lib/etcd --listen-client-urls={client} "
            + $"--advertise-client-urls={client} --listen-peer-urls={peer} --initial-advertise-peer-urls={peer} "
            + $"--initial-cluster=c0={peer} {string.Join(' ', flags)}";
        InstallKubernetes("v1.35.4");
        var profile = new HostProfile("prod", "c0", "id of c0", [new HostComponent("etcd", EtcdServices.Etcd, [])])
        {
            Etcd = new EtcdAccess(client, "", "", ""),
        };
        Host.Write(HostProfile.Path, profile.ToJson());
    }

    public TestMachine Host { get; } = new();

    public EtcdServices Services { get; }

    /// <summary>What the machine's agent gets.</summary>
    public Machine Machine { get; set; }

    public EtcdClient Client { get; }

    /// <summary>What restores have reported, as MACHINE: TEXT.</summary>
    public List<string> Progress { get; } = [];

    public ClusterSpec Spec { get; set; } = new()
    {
        Name = "prod",
        Versions = new VersionsSpec { Kubernetes = "v1.35.4", Etcd = "v3.5.35", Containerd = "v2.4.2" },
        Balancer = new MachineSpec { Name = "lb", Address = "127.0.0.5" },
        Controllers = [new MachineSpec { Name = "c0", Address = "127.0.0.1" }],
        Workers = [new MachineSpec { Name = "w0", Address = "127.0.0.20" }],
    };

    /// <summary>Other machines that answer.</summary>
    public List<TestMachine> Others { get; } = [];

    /// <summary>What ssh says of all the rest.</summary>
    public string SshFailure { get; set; } = "ssh: connect to host 127.0.0.11 port 22: Connection refused";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public Task StartEtcd() => Services.Restart(EtcdServices.Etcd, Ct);

    /// <summary>Programs that only name their release.</summary>
    public void InstallKubernetes(string release)
    {
        foreach (var program in new[] { "kube-apiserver", "kube-controller-manager", "kube-scheduler" })
        {
            Host.Files.Write($"/opt/{release}/{program}", $"#!/bin/sh\necho Kubernetes {release}\n", MachineFiles.Executable);
            Host.Services.Starts[program + ".service"] = $"/opt/{release}/{program}";
        }
    }

    public Task<HostSession> Connect() => HostSession.Here("c0", Machine, Ct);

    public ClusterRestore Restore(params string[] without) => new(Spec, Open, this, _time, Report, without);

    /// <summary>Plans a restore of a database, and applies it.</summary>
    public async Task<RestorePlan> Restore(byte[] database, long revision)
    {
        var manifest = new SnapshotManifest
        {
            Id = $"snapshot-{revision}-{database.Length}",
            CreatedAt = _time.GetUtcNow(),
            CompletedAt = _time.GetUtcNow(),
            Origin = new SnapshotOrigin("1", "1", "c0", _address.ToString(), "3.5.35"),
            Revision = revision,
            Plain = new PlainBytes(database.Length, Convert.ToHexStringLower(SHA256.HashData(database))),
            Stored = new StoredBytes("", 0, ""),
            Compression = Compression.None,
            Tool = "test",
            Trigger = SnapshotTrigger.Manual,
        };
        var plan = await Plan(new RestoreSource(manifest, revision));
        await Restore().Apply(plan, _ => Task.FromResult<Stream>(new MemoryStream(database)), Ct);
        return plan;
    }

    public Task<RestorePlan> Plan(RestoreSource source)
    {
        // Restores are named by their second.
        _time.Step();
        return Restore().Plan((_, _) => Task.FromResult(source), Ct);
    }

    /// <param name="size">What the manifest claims; null for the true size.</param>
    public async Task<DrillResult> Drill(byte[] snapshot, long? size = null)
    {
        await using var session = await HostSession.Here("c0", await ForDrills(), Ct);
        using var content = new MemoryStream(snapshot);
        return await session.Ask(Verbs.DrillRestore, new SnapshotDrill(size ?? snapshot.Length, _restorer.Digest), Ct, attachment: content);
    }

    /// <summary>As the agent does it, with a snapshot in a store.</summary>
    public async Task<(long Revision, string Warnings)> Drill(SnapshotAccess access, CancellationToken ct)
    {
        var machine = await ForDrills();
        var delivery = new SnapshotDelivery(machine, access);
        var programs = new EtcdPrograms(_restorer.Digest, null);
        var result = await new RestoreDrill(machine).Run(programs, sandbox => delivery.Into(sandbox, ct), ct);
        return (result.Revision, string.Join('\n', delivery.Warnings));
    }

    public async Task<byte[]> Snapshot()
    {
        await using var snapshot = await Client.Snapshot(_address, Ct);
        using var bytes = new MemoryStream();
        await snapshot.AsStream().CopyToAsync(bytes, Ct);
        return bytes.ToArray();
    }

    public Task<long> Put(string key, string value = "") => Put(key, Encoding.UTF8.GetBytes(value));

    /// <returns>The revision.</returns>
    public async Task<long> Put(string key, byte[] value) => await Client.Put(Encoding.UTF8.GetBytes(key), value, Ct);

    public async Task<Dictionary<string, byte[]>> Values() => (await Client.Range(KeyRange.All(), Ct)).Kvs
        .ToDictionary(pair => Encoding.UTF8.GetString(pair.Key.Span), pair => pair.Value.ToByteArray());

    /// <summary>Deletes the data from before each restore, with its 64 MiB of write-ahead log.</summary>
    public void DeleteKeptData() => Array.ForEach(
        Directory.GetDirectories(Host.Files.Locate("/var/lib/etcd"), "restore-*"), folder => Directory.Delete(folder, recursive: true));

    public async Task<long> DatabaseBytes() => (await Client.Status(_address, Ct)).DatabaseBytes;

    public Task<ProgramFile> Find(string name, string? version, CancellationToken ct) => Task.FromResult(_restorer);

    public async ValueTask DisposeAsync()
    {
        await Services.DisposeAsync();
        Client.Dispose();
        Host.Dispose();
    }

    private Task<Machine> ForDrills()
    {
        Host.Files.Link(ProgramStore.PathOf(_restorer.Digest), _restorer.Path);
        return EtcdServices.WithSandbox(Machine);
    }

    private Task<HostSession> Open(MachineSpec machine, CancellationToken ct) => machine.Name == "c0"
        ? Connect()
        : Others.Find(other => other.Name == machine.Name)?.Connect() ?? throw SshErrors.ConnectionLost(machine.Name, SshFailure);

    private void Report(string machine, string text)
    {
        lock (Progress)
        {
            Progress.Add($"{machine}: {text}");
        }
    }

    private sealed class SteppedClock : TimeProvider
    {
        private TimeSpan _ahead;

        public void Step() => _ahead += TimeSpan.FromSeconds(1);

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + _ahead;
    }
}
