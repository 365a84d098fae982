using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Ownership;
using Daytwo.Backup.Pruning;
using Daytwo.Storage;

namespace Daytwo.Cli.Backups;

/// <summary>The newest data in a store may be that of a clone, or of an empty cluster that was built in place of the lost one.</summary>
internal static class SharedStore
{
    /// <summary>For a command that would take the newest data.</summary>
    /// <exception cref="CliException">Snapshots that this key opens come from several clusters, so the user must choose.</exception>
    public static async Task RequireOneCluster(IObjectStore store, Inventory inventory, EncryptionKey? key, CancellationToken ct)
    {
        RetainedSnapshot[] snapshots =
        [
            .. inventory.Snapshots.Where(entry => entry.Manifest.Owner is not null).Select(entry => entry.ForRetention())
                .Where(snapshot => snapshot.FitsKey),
        ];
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
}
