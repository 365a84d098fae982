using System.Globalization;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap.Building;

namespace Daytwo.Bootstrap.Restoring;

/// <summary>Decides how a restore goes, from what the controllers say.</summary>
internal static class RestoreDecisions
{
    /// <summary>Whether etcd has the data of a restore, which raised its revision above all that it ever had.</summary>
    public static bool IsRestored(RestoreOrder order, long revision) => revision > order.Revision - (RestoreOrder.MinRaise / 2);

    /// <summary>The restore that has stopped the control plane and not ended; null when there is none.</summary>
    public static RestoreJournal? Begun(IEnumerable<RestorableMember> members) =>
        members.Select(member => member.Restore).FirstOrDefault(restore => restore?.Phase == RestorePhase.Exchanging);

    /// <summary>The snapshot of a store whose restore has stopped the control plane and not ended; null when there is none.</summary>
    /// <exception cref="BootstrapException">What has not ended is a restore of a controller's own data.</exception>
    public static string? BegunFromStore(IEnumerable<RestorableMember> members) => Begun(members)?.Order switch
    {
        { Host: { } host } => throw new BootstrapException(
            $"the restore of the data of {host} has begun: continue with --from-host {host}, or go back with 'daytwo restore undo'"),
        var order => order?.Snapshot,
    };

    /// <param name="members">By machine.</param>
    /// <param name="restorer">The <c>etcdutl</c> of the members' release.</param>
    /// <param name="now">Also names a new restore.</param>
    /// <param name="without">The machines with a member that are gone for good.</param>
    public static RestorePlan Decide(
        RestoreSource source,
        IReadOnlyDictionary<string, RestorableMember> members,
        ProgramFile restorer,
        DateTimeOffset now,
        params IReadOnlyList<string> without)
    {
        var snapshot = source.Snapshot;
        var restores = members.Values.Select(member => member.Restore).OfType<RestoreJournal>().ToArray();
        var live = members.Values.Max(member => member.Revision);
        var order = Find(restore => restore.Phase < RestorePhase.Finished && restore.Order.Kubernetes == source.Kubernetes) ?? Begin();
        order = order with { Restorer = restorer.Digest };
        // If the cluster has the data of this snapshot already, only what it wrote since is lost.
        var last = Find(restore => restore.Phase == RestorePhase.Finished);
        return new RestorePlan(
            order,
            restorer,
            snapshot,
            [.. members.Keys.Where(machine => !IsPrepared(members[machine].Restore, order)).Order(StringComparer.Ordinal)],
            Begun(members.Values) is not null)
        {
            LostTime = now - (last is null ? snapshot.CreatedAt : DateTimeOffset.FromUnixTimeSeconds(last.Epoch)),
            Revisions = members.Where(member => member.Value.Revision is not null)
                .ToDictionary(member => member.Key, member => member.Value.Revision!.Value),
            Without = without,
            CanBeUndone = Begun(members.Values) is not null || members.Values.All(member => member.DataBytes > 0),
            Kept = order.FolderIn(members.Values.First().Folder),
            // A member that is behind the snapshot has lost its data, and one that is far ahead was restored in between.
            LostRevisions = live - (last?.Revision ?? snapshot.Revision) is >= 0 and < RestoreOrder.MinRaise and var lost ? lost : null,
        };

        RestoreOrder? Find(Predicate<RestoreJournal> isWanted) =>
            restores.FirstOrDefault(restore =>
                isWanted(restore) && restore.Order.Snapshot == snapshot.Id && IsFor(restore.Order, members.Values))?.Order;

        RestoreOrder Begin()
        {
            // Members that have lost their data do not know how far they were. Machines know of the last restore.
            var seen = restores.Select(restore => restore.Order.Revision).Append(live ?? 0).Append(source.HighestRevision).Max();
            var revision = Math.Max(seen, snapshot.Revision ?? 0) + RestoreOrder.MinRaise;
            return new RestoreOrder
            {
                Id = now.UtcDateTime.ToString("yyyyMMdd't'HHmmss'z'", CultureInfo.InvariantCulture),
                Snapshot = snapshot.Id,
                Digest = snapshot.Plain.Sha256,
                Epoch = now.ToUnixTimeSeconds(),
                RevisionRaise = revision - (snapshot.Revision ?? 0),
                Revision = revision,
                Peers = members.Values.ToDictionary(member => member.Name, member => member.Peers),
                Restorer = restorer.Digest,
                Host = source.Host,
                Kubernetes = source.Kubernetes,
                WithoutQuorum = members.Count <= without.Count,
            };
        }
    }

    /// <summary>A restore that has stopped the control plane keeps the release that it began with.</summary>
    /// <param name="chosen">For a new restore.</param>
    /// <exception cref="BootstrapException">Another one is wanted.</exception>
    public static string? Release(IEnumerable<RestorableMember> members, string? chosen, WantedRelease? wanted)
    {
        if (Begun(members)?.Order is not { } begun)
        {
            return chosen;
        }

        var isOther = wanted is not null && (begun.Kubernetes is null || (wanted.Named is { } named && $"v{named}" != begun.Kubernetes));
        return isOther
            ? throw new BootstrapException(
                $"the restore of {begun.Snapshot} has begun with {begun.Kubernetes ?? "the release that the machines have"}: continue "
                + "without --with-versions, or go back with 'daytwo restore undo' first")
            : begun.Kubernetes;
    }

    /// <summary>Whether these members, and no others, are those of a restore.</summary>
    public static bool IsFor(RestoreOrder order, IEnumerable<RestorableMember> members) =>
        members.Select(member => member.Name).ToHashSet(StringComparer.Ordinal).SetEquals(order.Peers.Keys);

    /// <param name="members">By machine.</param>
    /// <exception cref="BootstrapException">There is nothing to undo, or nothing to go back to.</exception>
    public static UndoPlan Undo(IReadOnlyDictionary<string, RestorableMember> members)
    {
        var restores = members.Values.Select(member => member.Restore).OfType<RestoreJournal>();
        var last = restores.Where(restore => restore.Phase != RestorePhase.Undone).Select(restore => restore.Order)
            .MaxBy(order => order.Id, StringComparer.Ordinal)
            ?? throw new BootstrapException("no control plane machine knows of a restore: there is nothing to undo");
        var concerned = members.Where(member => member.Value.Restore?.Order.Id == last.Id).ToArray();
        // Undone does not tell: it also follows a mere preparation. After an exchange it is noted only once the API is open again.
        var exchanges = concerned.Any(member => member.Value.Restore!.Phase is RestorePhase.Exchanging or RestorePhase.Finished);
        // Every member notes a restore before the first gets its data. One without a note has been replaced since.
        var joined = members
            .Where(member => member.Value.DataBytes > 0 && (member.Value.Restore is null || !last.Peers.ContainsKey(member.Value.Name)))
            .Select(member => member.Key).ToArray();
        if (exchanges && joined.Length > 0)
        {
            throw new BootstrapException(
                $"{string.Join(", ", joined)} joined etcd after the restore, which would work against the data from before: "
                + "there is no way back. 'daytwo restore apply' restores another snapshot");
        }

        var without = concerned.Where(member => !member.Value.HasDataFromBefore).Select(member => member.Key).ToArray();
        return exchanges && without.Length > 0
            ? throw new BootstrapException(
                $"{string.Join(", ", without)} had no data of etcd before the restore, or it was deleted since: there is nothing to go back to. "
                + "'daytwo restore apply' finishes an interrupted restore, or restores another snapshot")
            : new UndoPlan(last.Id, last.Snapshot, [.. concerned.Select(member => member.Key)], exchanges)
            {
                WithoutQuorum = last.WithoutQuorum,
                Kubernetes = last.Kubernetes,
            };
    }

    private static bool IsPrepared(RestoreJournal? restore, RestoreOrder order) =>
        restore?.Order.Id == order.Id && restore.Phase is RestorePhase.Ready or RestorePhase.Exchanging or RestorePhase.Finished;
}
