using System.Text;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;
using Daytwo.Etcd;
using Daytwo.Etcd.Tls;
using Daytwo.Waiting;

namespace Daytwo.Agent.Rehearsing;

/// <summary>An etcd in the sandbox, with the data of a snapshot.</summary>
internal sealed class CopiedEtcd : IDisposable
{
    /// <summary>Not etcd's usual port, so that no mistake could lead to the real one.</summary>
    public const string Address = "https://127.0.0.1:42379";
    public const string Certificate = SandboxPaths.Work + "/etcd.crt";
    public const string Key = SandboxPaths.Work + "/etcd.key";

    private const string Data = SandboxPaths.Work + "/data";

    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(10);

    private readonly Inside _inside;
    private readonly (string Name, string Value)[] _variables;
    private readonly EtcdTls _tls;
    private readonly EtcdClient _client;
    private SandboxProgram? _program;

    public CopiedEtcd(Inside inside, (string Name, string Value)[] variables)
    {
        (_inside, _variables) = (inside, variables);
        var (certificate, key) = DrillCertificate.Create(inside.Time.GetUtcNow());
        File.WriteAllText(Certificate, certificate);
        File.WriteAllText(Key, key);
        _tls = EtcdTls.FromPem(certificate, certificate, key);
        _client = new EtcdClient(new() { Endpoints = [new Uri(Address)], Tls = _tls });
    }

    /// <param name="restorer">The SHA-256 of etcdutl.</param>
    /// <param name="prefix">Below it, kube-apiserver keeps its objects.</param>
    /// <returns>The objects that the snapshot has.</returns>
    public async Task<StoredKey[]> Restore(string restorer, string prefix, CancellationToken ct)
    {
        var stored = StoredKey.Read(SandboxPaths.Snapshot, prefix, ct);
        var folder = new MachineFiles(SandboxPaths.Work);
        folder.Link(SnapshotRestorer.Snapshot, SandboxPaths.Snapshot);
        await SnapshotRestorer.Run(new MachineFiles(), restorer, folder, ["--data-dir", Data, "--skip-hash-check"], ct);
        File.Delete(SandboxPaths.Snapshot);
        await Start(ct);
        return stored;
    }

    public async Task Delete(StoredKey stored, CancellationToken ct) =>
        await _client.Delete(Encoding.UTF8.GetBytes(stored.Key), default, ct);

    /// <inheritdoc cref="ProgramEnd.Of"/>
    public Task<string?> End(CancellationToken ct) => ProgramEnd.Of(_program!, ct);

    public void Dispose()
    {
        _client.Dispose();
        _tls.Dispose();
    }

    private async Task Start(CancellationToken ct)
    {
        string[] flags =
        [
            "--data-dir=" + Data, "--listen-client-urls=" + Address, "--advertise-client-urls=" + Address, "--log-level=error",
            "--cert-file=" + Certificate, "--key-file=" + Key, "--trusted-ca-file=" + Certificate, "--client-cert-auth",
            // The real etcd may share the disk.
            "--unsafe-no-fsync", "--quota-backend-bytes=-1",
        ];
        _program = _inside.Start(EtcdPrograms.Etcd, flags, SandboxPaths.Work, _variables);
        await new Poll(_inside.Time, TimeSpan.FromMilliseconds(250), StartLimit).Retry(EndAlarms, e => e is EtcdException, ct);

        async Task EndAlarms()
        {
            if (await End(ct) is { } end)
            {
                throw new HostException($"etcd does not start with the snapshot: {end}");
            }

            foreach (var alarm in await _client.Alarms(ct))
            {
                await _client.Disarm(alarm, ct);
            }
        }
    }
}
