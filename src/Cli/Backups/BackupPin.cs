using System.CommandLine;
using Daytwo.Backup;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Pruning;
using Daytwo.Cli.CommandLine;
using Daytwo.Storage;

namespace Daytwo.Cli.Backups;

/// <summary><c>daytwo backup pin</c> and <c>unpin</c>.</summary>
internal static class BackupPin
{
    public static Command Pin(Surroundings around) =>
        Create(around, "pin", "Keep snapshots until they are unpinned, whatever retention, prune and deletionPolicy say", Add);

    public static Command Unpin(Surroundings around) =>
        Create(around, "unpin", "Let retention delete snapshots again, also those that a restore has pinned", Remove);

    private static Command Create(
        Surroundings around, string name, string description, Func<IObjectStore, SnapshotId, CancellationToken, Task<string>> change)
    {
        var (store, ids) = (new BackupStore(around), new SnapshotIds());
        var command = new Command(name, description);
        ids.AddTo(command);
        store.AddTo(command);
        return command
            .WithExamples(
                $"daytwo backup {name} prod-20261121-0300-1a2b3c4d", $"daytwo backup {name} 20261121t031500z-9f2c --store s3://backups/prod")
            .Runs(async (parsed, ct) =>
            {
                var named = ids.Read(parsed);
                await using var opened = await store.Open(parsed, ct);
                foreach (var id in named)
                {
                    await Require(opened.Store, id, ct);
                }

                foreach (var id in named)
                {
                    around.Output.WriteLine(await change(opened.Store, id, ct));
                }

                return ExitCode.Success;
            });
    }

    private static async Task<string> Add(IObjectStore store, SnapshotId id, CancellationToken ct)
    {
        await Pins.Add(store, [id], Pins.ForEver, ct);
        // Retention may have deleted it meanwhile.
        await Require(store, id, ct);
        return $"{id} is pinned";
    }

    private static async Task<string> Remove(IObjectStore store, SnapshotId id, CancellationToken ct)
    {
        var pins = await Pins.Of(store, id, ct);
        foreach (var (key, _) in pins)
        {
            await store.Delete(key, ct);
        }

        return pins.Count == 0 ? $"{id} was not pinned" : $"{id} is no longer pinned";
    }

    private static async Task Require(IObjectStore store, SnapshotId id, CancellationToken ct) =>
        _ = await store.Find(SnapshotLayout.Manifest(id), ct) ?? throw SnapshotIds.Missing(store, id);
}
