using System.Security.Cryptography;
using System.Text.Json;
using Daytwo.Agent.Rehearsing;
using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Reading;
using Daytwo.Backup.Verification;
using Daytwo.Crds.Hosts;
using Daytwo.Hosts;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Keys;
using Daytwo.Hosts.Programs;
using Daytwo.Hosts.Protocol;
using Daytwo.Hosts.Restoring;
using Daytwo.Hosts.State;
using Daytwo.Storage;

namespace Daytwo.Agent.Tasks;

/// <summary>Reads a snapshot, or any moment of a continuous backup, from its store, and restores it beside the cluster.</summary>
internal static class DrillStep
{
    /// <returns>What the restored data had.</returns>
    public static Task<string> Do(HostSession session, Machine machine, DrillOrder order, CancellationToken ct)
    {
        return WithSnapshot(session, machine, Open(machine, order), Restore, ct);

        async Task<string> Restore(string name, SnapshotDrill drill, Stream content)
        {
            var result = await session.Ask(Verbs.DrillRestore, drill, ct, attachment: content);
            return $"{name} was restored: {result.Keys:N0} keys at revision {result.Revision}; {result.Secrets}";
        }
    }

    /// <summary>Lets the apiserver of another release try the restored data.</summary>
    public static async Task<RehearsalResult> Rehearse(HostSession session, Machine machine, RehearseOrder order, CancellationToken ct)
    {
        await Sandbox.Clear(machine, ct);
        var access = Open(machine, order.Source) with { AnyMoment = false };
        var program = (await Fetch(session, machine, new ReleasedProgram("kube-apiserver", order.Version), ct))[0].Digest;
        var rehearsal = new Rehearsal(machine, order);
        return await WithSnapshot(session, machine, access, (_, drill, content) => rehearsal.Run(drill, content, program, ct), ct);
    }

    /// <param name="use">Gets the name of the data, the programs that restore it, and the data.</param>
    private static async Task<T> WithSnapshot<T>(
        HostSession session, Machine machine, SnapshotAccess access, Func<string, SnapshotDrill, Stream, Task<T>> use, CancellationToken ct)
    {
        try
        {
            using var key = access.Key is null ? null : EncryptionKey.Parse(access.Key);
            await using var store = ObjectStores.Open(access.Store, machine.Time);
            if (access.AnyMoment && key is not null && await Choose(store, key, ct) is { } moment)
            {
                var spool = machine.Files.Locate(MachineFiles.Own);
                using var database = await MomentDatabase.Build(store, moment, key, spool, progress: null, ct);
                await using var rebuilt = database.OpenRead();
                var name = $"{moment.Snapshot.Id} with the changes up to {moment.At ?? moment.Snapshot.Manifest.CreatedAt:u}";
                return await use(name, await FetchPrograms(session, machine, database.Length, ct), rebuilt);
            }

            var found = await InventoryReader.Find(store, access.Id, key, [], ct)
                ?? throw new HostException($"{store.Address} has no snapshot {access.Id} any more");
            var drill = await FetchPrograms(session, machine, found.Manifest.Plain.Size, ct);
            await using var content = await SnapshotReader.Open(store, found.Manifest, key, ct);
            return await use($"{access.Id}", drill, content);
        }
        catch (Exception e) when (e is StoreException or SnapshotUnreadableException or SpoolException or FormatException or IOException)
        {
            throw new HostException(e.Message, e);
        }
    }

    /// <summary>A random moment; null when there is no window to choose from.</summary>
    private static async Task<Moment?> Choose(IObjectStore store, EncryptionKey key, CancellationToken ct)
    {
        var inventory = await InventoryReader.Read(store, key, ct);
        var windows = RestorableWindow.Of(inventory, await HistoryReader.Read(store, ct));
        if (windows.Count == 0)
        {
            return null;
        }

        var window = windows[RandomNumberGenerator.GetInt32(windows.Count)];
        var count = (int)Math.Min(int.MaxValue - 1, window.Changes.Last - window.FirstRevision);
        var revision = window.Changes.Last - RandomNumberGenerator.GetInt32(count + 1);
        return await MomentFinder.Find(store, inventory, key, new WantedMoment.Revision(revision), ct);
    }

    private static SnapshotAccess Open(Machine machine, DrillOrder order)
    {
        try
        {
            using var box = KeyBox.Of(machine.Files.Read(KeyPaths.Agent) ?? throw new HostException("the agent of this machine has no key"));
            return SnapshotAccess.FromSecret(box.Open(SealedKeys.FromBase64(order.Sealed)));
        }
        catch (Exception e) when (e is CryptographicException or JsonException or FormatException)
        {
            throw new HostException("the order was sealed for another machine, or for a key that was renewed since", e);
        }
    }

    /// <summary>In a session of its own, so that others may change the machine as soon as the programs are there.</summary>
    private static async Task<WantedProgram[]> Fetch(HostSession session, Machine machine, ReleasedProgram wanted, CancellationToken ct)
    {
        await using var fetching = await HostSession.Here(session.Host, machine, ct);
        return await fetching.Ask(Verbs.FetchPrograms, wanted, ct);
    }

    /// <summary>Fetches the release that a restore would use.</summary>
    private static async Task<SnapshotDrill> FetchPrograms(HostSession session, Machine machine, long size, CancellationToken ct)
    {
        var release = RestorerRelease.For((await DrillModel.Read(machine, ct)).Version);
        var programs = await Fetch(session, machine, new ReleasedProgram("etcd", release) { New = true }, ct);
        var restorer = DigestOf("etcdutl") ?? throw new HostException($"the release {release} of etcd has no etcdutl");
        return new SnapshotDrill(size, restorer) { Server = DigestOf("etcd") };

        string? DigestOf(string name) => programs.FirstOrDefault(program => program.Name == name)?.Digest;
    }
}
