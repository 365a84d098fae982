using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Ownership;
using Daytwo.Backup.Pruning;
using Daytwo.Storage;

namespace Daytwo.Cli.Backups;

/// <summary>The newest data in a store may be that of a clone, or of an empty cluster or etcd in place of the lost one.</summary>
internal static class SharedStore
{
    /// <summary>For a command that would take the newest data.</summary>
    /// <exception cref="CliException">Snapshots that this key opens come from several clusters, so the user must choose.</exception>
    public static async Task RequireOneCluster(IObjectStore store, Inventory inventory, EncryptionKey? key, CancellationToken ct)
    {
        RequireNoFall(store, [.. Readable(inventory.Snapshots)]);
        RetainedSnapshot[] snapshots = [.. Readable(inventory.Snapshots.Where(entry => entry.Manifest.Owner is not null))];
        var sources = snapshots.DistinctBy(snapshot => (snapshot.Owner, snapshot.EtcdId, snapshot.Generation)).ToArray();
        if (sources.Length <= 1 || !snapshots[0].NamesCluster)
        {
            return;
        }

        var newest = inventory.Snapshots.First(entry => entry.Id == snapshots[0].Id).Manifest.Owner!;
        var (owner, state) = (snapshots[0].Owner, new StoreState(snapshots, [], await GenerationFiles.Read(store, key, ct)));
        var claim = Claim.OfBackup(owner, OwnerName.Of(newest.Name, newest.Uid), state.Generations.Heir(owner), state.Generations);
        if (!Succession.OtherClusters(state, owner, claim).Any() && claim.DoubtIn(state)?.Reason != DoubtReason.TwoClusters)
        {
            return;
        }

        var choices = sources.Select(one => $"    {one.Id}    of {one.Owner}, etcd {one.EtcdId}, from {one.CreatedAt:u}");
        throw new CliException(
            string.Join('\n', [$"{store.Address} has snapshots of several clusters. Name the one that you mean, such as:", .. choices]),
            ExitCode.Usage);
    }

    /// <summary>Only the revision shows that a clock was ahead, or, where snapshots name no cluster, that etcd has come up empty.</summary>
    private static void RequireNoFall(IObjectStore store, RetainedSnapshot[] newestFirst)
    {
        if (Array.FindAll(newestFirst, one => one.IsGood) is not [var newest, .. var earlier])
        {
            return;
        }

        var comparable = newest.NamesCluster
            ? earlier.Where(one => (one.Owner, one.EtcdId, one.Generation) == (newest.Owner, newest.EtcdId, newest.Generation))
            : earlier.TakeWhile(one => !one.NamesCluster);
        if (comparable.FirstOrDefault(one => one.Revision > newest.Revision) is not { } before)
        {
            return;
        }

        throw new CliException(
            $"""
            the newest snapshot in {store.Address} has a lower revision than an earlier one.
            etcd came up empty, was set back or is another one, or a clock was ahead. Name the snapshot that you mean:
                {newest.Id}    the newest, revision {newest.Revision}, from {newest.CreatedAt:u}
                {before.Id}    the last before the fall, revision {before.Revision}, from {before.CreatedAt:u}
            """,
            ExitCode.Usage);
    }

    private static IEnumerable<RetainedSnapshot> Readable(IEnumerable<InventoryEntry> entries) =>
        entries.Select(entry => entry.ForRetention()).Where(snapshot => snapshot.FitsKey);
}
