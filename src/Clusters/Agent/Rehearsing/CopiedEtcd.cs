using System.Text;
using Daytwo.Etcd;
using Daytwo.Etcd.Tls;
using Daytwo.Hosts;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Programs;
using Daytwo.Hosts.Restoring;
using Daytwo.Waiting;

namespace Daytwo.Agent.Rehearsing;

/// <summary>An etcd in the sandbox, with the data of a snapshot.</summary>
internal sealed class CopiedEtcd : IDisposable
{
    /// <summary>Not etcd's usual port, so that no mistake could lead to the real one.</summary>
    public const string Address = "https://127.0.0.1:42379";
    public const string Certificate = Sandbox.Own + "etcd.crt";
    public const string Key = Sandbox.Own + "etcd.key";

    private const string Data = Sandbox.Own + "data";

    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(10);

    private readonly Machine _machine;
    private readonly Sandbox _sandbox;
    private readonly EtcdTls _tls;
    private readonly EtcdClient _client;

    public CopiedEtcd(Machine machine, Sandbox sandbox)
    {
        (_machine, _sandbox) = (machine, sandbox);
        var (certificate, key) = DrillCertificate.Create(machine.Time.GetUtcNow());
        sandbox.Write(Certificate, certificate);
        sandbox.Write(Key, key);
        sandbox.Write("/etc/hosts", "127.0.0.1 localhost\n");
        _tls = EtcdTls.FromPem(certificate, certificate, key);
        _client = new EtcdClient(new() { Endpoints = [new Uri(Address)], Tls = _tls, Connect = sandbox.Network.Connect });
    }

    /// <param name="prefix">Below it, kube-apiserver keeps its objects.</param>
    /// <returns>The objects that the snapshot has.</returns>
    public async Task<StoredKey[]> Restore(SnapshotDrill drill, Stream snapshot, string prefix, CancellationToken ct)
    {
        var folder = new MachineFiles(_machine.Files.Locate(Sandbox.Folder));
        await using (var file = File.Create(folder.Locate(SnapshotRestorer.Snapshot)))
        {
            await snapshot.CopyToAsync(file, ct);
        }

        var stored = StoredKey.Read(folder.Locate(SnapshotRestorer.Snapshot), prefix, ct);
        await SnapshotRestorer.Run(_machine.Files, drill.Restorer, folder, ["--data-dir", _sandbox.Locate(Data), "--skip-hash-check"], ct);
        folder.Delete(SnapshotRestorer.Snapshot);
        await _sandbox.HandOver(Data, ct);
        await Start(drill.Server ?? throw new HostException("no etcd was fetched for the rehearsal"), ct);
        return stored;
    }

    public async Task Delete(StoredKey stored, CancellationToken ct) =>
        await _client.Delete(Encoding.UTF8.GetBytes(stored.Key), default, ct);

    public void Dispose()
    {
        _client.Dispose();
        _tls.Dispose();
    }

    private async Task Start(string digest, CancellationToken ct)
    {
        string[] flags =
        [
            "--data-dir=" + Data, "--listen-client-urls=" + Address, "--advertise-client-urls=" + Address, "--log-level=error",
            "--cert-file=" + Certificate, "--key-file=" + Key, "--trusted-ca-file=" + Certificate, "--client-cert-auth",
            // The real etcd may share the disk.
            "--unsafe-no-fsync", "--quota-backend-bytes=-1",
        ];
        await _sandbox.Start(Sandbox.EtcdUnit, ProgramStore.PathOf(digest), flags, ct);
        await new Poll(_machine.Time, TimeSpan.FromMilliseconds(250), StartLimit).Retry(EndAlarms, e => e is EtcdException, ct);

        async Task EndAlarms()
        {
            if (await _sandbox.EndOf(Sandbox.EtcdUnit, ct) is { } end)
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
