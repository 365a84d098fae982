using System.Net;
using System.Net.Sockets;
using System.Text;
using Daytwo.Etcd.Bolt;
using Daytwo.Etcd.Inspection;
using Daytwo.Hosts.Description;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Keys;
using Daytwo.Hosts.Members;
using Daytwo.Waiting;

namespace Daytwo.Hosts.Restoring;

/// <summary>Restores a snapshot into an etcd of its own, and sees whether a cluster could go on with it.</summary>
/// <remarks>
/// Guarantees: the cluster's own etcd is not touched, and keeps the larger part of the machine. Nothing is left at the end; what an
/// interrupted drill left goes when the next one begins.
/// </remarks>
internal sealed class RestoreDrill(Machine machine)
{
    private const string Folder = MachineFiles.Own + "drill";
    private const string Snapshot = Folder + SnapshotRestorer.Snapshot;
    private const string Data = Folder + "/data";
    private const string Unit = "daytwo-drill.service";

    /// <summary>What others need of the disk meanwhile.</summary>
    private const long Reserve = 1L << 30;

    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Whom etcd serves, and with which certificate.</summary>
    private static readonly string[] Certificates = ["cert-file", "key-file", "trusted-ca-file", "client-cert-auth"];

    private readonly MachineFiles _files = machine.Files;

    /// <exception cref="HostException">The snapshot cannot be restored, or there is no room to try.</exception>
    public async Task<DrillResult> Run(SnapshotDrill order, Stream snapshot, Action<string> progress, CancellationToken ct)
    {
        var setup = await MemberSetup.Read(machine, ct);
        await Clear(ct);
        _files.CreatePrivateFolder(Folder);
        CheckSpace(order.Size);
        try
        {
            progress("read the snapshot");
            await using (var file = File.Create(_files.Locate(Snapshot)))
            {
                await snapshot.CopyToAsync(file, ct);
            }

            progress("restore it next to the cluster");
            return await Inspect(await Start(setup, order.Restorer, ct), ct);
        }
        finally
        {
            await Clear(CancellationToken.None);
        }
    }

    private void CheckSpace(long size)
    {
        var free = new DriveInfo(_files.Locate(Folder)).AvailableFreeSpace;
        // A manifest can name any size, which must not overflow.
        var needed = (2 * (Int128)size) + Reserve;
        if (free < needed)
        {
            throw new HostException($"the disk of {Folder} has {free >> 20} MiB left, and {needed >> 20} MiB are needed for the trial restore: free some");
        }
    }

    /// <summary>Restores the data, and starts an etcd with it that takes the same clients as the cluster's.</summary>
    /// <returns>Its address.</returns>
    private async Task<string> Start(MemberSetup setup, string restorer, CancellationToken ct)
    {
        var access = new Uri(EtcdAccess.Of(_files).Address);
        var (client, peer) = ($"{access.Scheme}://{access.Host}:{FreePort()}", $"http://127.0.0.1:{FreePort()}");
        string[] member = ["--name=drill", "--data-dir=" + _files.Locate(Data), "--initial-advertise-peer-urls=" + peer, "--initial-cluster=drill=" + peer];
        await SnapshotRestorer.Run(_files, restorer, new MachineFiles(_files.Locate(Folder)), member, ct);
        var own = EtcdSettings.Flags(await machine.Services.ReadStart(setup.Unit, ct), _files);
        var certificates = Certificates.Where(own.ContainsKey).Select(flag => $"--{flag}={own[flag]}");
        string[] addresses = ["--listen-client-urls=" + client, "--advertise-client-urls=" + client, "--listen-peer-urls=" + peer];
        await machine.Services.RunBeside(Unit, [setup.Program, .. member, .. addresses, .. certificates], ct);
        return client;
    }

    /// <summary>What etcd serves must be what the snapshot has.</summary>
    private async Task<DrillResult> Inspect(string address, CancellationToken ct)
    {
        await AwaitStart(address, ct);
        using var snapshot = new FilePageSource(_files.Locate(Snapshot));
        var status = SnapshotFile.Inspect(snapshot, ct).Status;
        var expected = SnapshotFile.HashKv(snapshot, status.Revision, ct);
        // Leases that end delete keys at later revisions.
        var (keys, data, secret) = await LocalMember.UseAt(address, _files, machine.Time, async member =>
            (await member.Count(status.Revision, ct), await member.Hash(status.Revision, ct), await member.FirstSecret(ct)));
        if (keys != status.TotalKeys || data.Hash != expected.Hash)
        {
            throw new HostException($"at revision {status.Revision} the restored etcd has {keys} keys with the hash {data.Hash:x8}, and the snapshot {status.TotalKeys} with {expected.Hash:x8}");
        }

        var encryption = await EncryptionFile.Read(machine, ct);
        var secrets = secret is null ? "it has no Secrets" : StoredSecrets.Check(Encoding.UTF8.GetString(secret.Key.Span), secret.Value, encryption);
        return new DrillResult(status.Revision, keys, secrets);
    }

    private async Task AwaitStart(string address, CancellationToken ct)
    {
        if (await new Poll(machine.Time, PollInterval, StartLimit).UntilHealthy(Fault, ct) is { } fault)
        {
            throw new HostException($"etcd with the restored data does not answer after {StartLimit.TotalMinutes:0} minutes: {fault}");
        }

        async Task<string?> Fault()
        {
            try
            {
                await LocalMember.UseAt(address, _files, machine.Time, member => member.Works(ct));
                return null;
            }
            catch (HostException e)
            {
                return (await machine.Services.Read([Unit], ct))[Unit].Active
                    ? e.Message
                    : throw new HostException($"etcd does not start with the restored data; 'journalctl --unit={Unit}' there shows why", e);
            }
        }
    }

    private async Task Clear(CancellationToken ct)
    {
        if ((await machine.Services.Read([Unit], ct))[Unit].Active)
        {
            await machine.Services.Halt(Unit, ct);
        }

        _files.DeleteFolder(Folder);
    }

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }
}
