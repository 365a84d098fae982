using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Ownership;
using Daytwo.Storage;

namespace Daytwo.Backup.Pruning;

/// <summary>The one place that decides which snapshots and changes may be deleted from a store. Pure.</summary>
/// <remarks>
/// Guarantees for every caller: it deletes nothing while ownership is in doubt, nothing of another owner, no pinned or locked snapshot, and
/// no snapshot that a point-in-time restore needs.
/// </remarks>
public static class Deletions
{
    public const string NeededByChanges = "stored changes need it";

    /// <summary>6m is six minutes. A user who meant six months would delete nearly everything.</summary>
    public static readonly TimeSpan ShortestRetention = TimeSpan.FromHours(2);

    /// <summary>A snapshot from a clock that was further ahead is neither deleted nor counted until its time has come.</summary>
    public static readonly TimeSpan BelievableSkew = TimeSpan.FromHours(1);

    public static DeletionPlan Decide(StoreState store, Claim claim, DeletionGoal goal, DateTimeOffset now)
    {
        var all = Retention.NewestFirst(store.Snapshots);
        if (DoubtAbout(store, claim, goal) is { } doubt)
        {
            return new DeletionPlan([.. all.Select(snapshot => Keep(snapshot, "pruning is paused"))], [], doubt);
        }

        var own = all.Where(snapshot => claim.Has(snapshot, store.Generations)).ToArray();
        var wishes = Wishes(own, goal, snapshot => claim.IsOfSideBranch(snapshot, store.Generations), now)
            .ToDictionary(wish => wish.Snapshot.Id);
        var history = History(store, claim, own, goal, now);
        return new DeletionPlan([.. all.Select(DecideOne)], history.Obsolete, null);

        RetentionDecision DecideOne(RetainedSnapshot snapshot)
        {
            if (!wishes.TryGetValue(snapshot.Id, out var wish))
            {
                return Keep(snapshot, WhyNotOwn(snapshot, claim));
            }

            string[] protections = [.. Protections(snapshot, history, now)];
            if (protections.Length == 0)
            {
                return wish;
            }

            return new RetentionDecision(snapshot, true, wish.Keep ? [.. wish.Reasons, .. protections] : protections);
        }
    }

    /// <summary>Why nothing at all may be deleted; null when there is no such reason.</summary>
    public static Doubt? DoubtAbout(StoreState store, Claim claim, DeletionGoal goal) => TooShort(goal) ?? claim.DoubtIn(store);

    /// <summary>What the goal alone would do with each of the owner's snapshots.</summary>
    private static IEnumerable<RetentionDecision> Wishes(
        RetainedSnapshot[] own, DeletionGoal goal, Func<RetainedSnapshot, bool> isOfSideBranch, DateTimeOffset now)
    {
        if (goal is DeletionGoal.Named named)
        {
            return own.Select(snapshot => named.Ids.Contains(snapshot.Id) ? Delete(snapshot, "named") : Keep(snapshot, "not named"));
        }

        if (goal is DeletionGoal.Thin thin)
        {
            var isInFuture = own.ToLookup(snapshot => snapshot.CreatedAt - now > BelievableSkew);
            var ruled = Retention.Choose(isInFuture[false], thin.Policy, now, isOfSideBranch);
            var spared = SpareWaysBack([.. SpareRequested(ruled, now)], now);
            return [.. spared, .. isInFuture[true].Select(snapshot => Keep(snapshot, "dated in the future"))];
        }

        RetentionDecision[] everything = [.. own.Select(snapshot => Delete(snapshot, "its EtcdBackup is deleted"))];
        return goal is DeletionGoal.Everything { IsOneOff: true } ? everything : SpareRequested(everything, now);
    }

    private static IEnumerable<RetentionDecision> SpareRequested(IReadOnlyList<RetentionDecision> decisions, DateTimeOffset now)
    {
        var spared = RequestedSnapshots.Spared(decisions.Select(decision => decision.Snapshot), now);
        return decisions.Select(decision =>
            !decision.Keep && spared.Contains(decision.Snapshot.Id) ? Keep(decision.Snapshot, RequestedSnapshots.Reason) : decision);
    }

    private static IEnumerable<RetentionDecision> SpareWaysBack(IReadOnlyList<RetentionDecision> decisions, DateTimeOffset now)
    {
        var reasons = WaysBack.Among(decisions.Select(decision => decision.Snapshot), now);
        return decisions.Select(decision =>
            !decision.Keep && reasons[decision.Snapshot.Id].FirstOrDefault() is { } reason ? Keep(decision.Snapshot, reason) : decision);
    }

    private static IEnumerable<string> Protections(RetainedSnapshot snapshot, KeptHistory history, DateTimeOffset now)
    {
        if (snapshot.PinnedUntil is { } pinned && pinned > now)
        {
            yield return Pins.Describe(pinned);
        }

        if (snapshot.LockedUntil is { } locked && locked > now)
        {
            yield return LockText.Of(locked);
        }

        if (history.Snapshots.Contains(snapshot.Id.Value))
        {
            yield return NeededByChanges;
        }
    }

    /// <summary>Every moment of a line stays, unless the line is the owner's and the goal says otherwise.</summary>
    private static KeptHistory History(StoreState store, Claim claim, RetainedSnapshot[] own, DeletionGoal goal, DateTimeOffset now)
    {
        var mayTrim = goal is DeletionGoal.Everything or DeletionGoal.Thin { Changes: not null };
        var isTrimmed = store.Lines.ToLookup(line => mayTrim && claim.Has(line, store) && !LeadsToRestore(line, claim, store, now));
        var needed = NeededByAllOf([.. isTrimmed[false]], store);
        if (goal is not DeletionGoal.Thin { Changes: { } policy })
        {
            return new KeptHistory(needed, [.. isTrimmed[true].Select(line => new ObsoleteChanges(line.Id, long.MaxValue))]);
        }

        var since = now - policy.Window ?? Points(own).Select(point => point.CreatedAt).DefaultIfEmpty(now).Min();
        var isOfSideBranch = own.ToLookup(snapshot => claim.IsOfSideBranch(snapshot, store.Generations));
        // A clone may have begun a later line than the one that is being written.
        var isOfEtcd = isTrimmed[true].ToLookup(line => line.Id.ClusterId == claim.Generation?.Record.EtcdId);
        HistoryLine[] lines = [.. isOfEtcd[false], .. isOfEtcd[true]];
        var window = Window(isOfSideBranch[false]);
        if (policy.Window is not null)
        {
            // Side branches keep their starts and cut no line, because they can have this etcd's id.
            needed.UnionWith(isOfSideBranch[true].GroupBy(one => one.Owner).SelectMany(branch => Window(branch).Snapshots));
            needed.UnionWith(window.Snapshots);
        }

        return new KeptHistory(needed, window.Obsolete);

        KeptHistory Window(IEnumerable<RetainedSnapshot> snapshots) =>
            HistoryRetention.Choose(Points(snapshots), lines, since, policy.IsWritten && isOfEtcd[true].Any());
    }

    /// <summary>A restore may have gone back too far, and may bring back a shorter <c>continuous.keep</c>.</summary>
    private static bool LeadsToRestore(HistoryLine line, Claim claim, StoreState store, DateTimeOffset now) =>
        claim.Generation?.Record.BeganAt is { } began && line.Until <= began && now - began <= Pins.AfterRestore
        && Points(store.Snapshots.Where(one => one.PinnedUntil > now)).Any(point => line.Continuing(point) is not null);

    /// <summary>Two clusters can have one etcd id, so each owner that may have written a line keeps a start of its own, too.</summary>
    private static HashSet<string> NeededByAllOf(HistoryLine[] lines, StoreState store)
    {
        var ofWriters = store.Snapshots.GroupBy(snapshot => snapshot.Owner)
            .SelectMany(owner => Starts(owner, Array.FindAll(lines, line => OwnerName.MayHaveWritten(owner.Key, line.Id))));
        return [.. Starts(store.Snapshots, lines), .. ofWriters];

        static IEnumerable<string> Starts(IEnumerable<RetainedSnapshot> snapshots, HistoryLine[] lines) =>
            lines.Length == 0 ? [] : HistoryRetention.Choose(Points(snapshots), lines, DateTimeOffset.MinValue, isWritten: false).Snapshots;
    }

    /// <summary>Includes snapshots encrypted with another key, since they can be restored with it.</summary>
    private static SnapshotPoint[] Points(IEnumerable<RetainedSnapshot> snapshots) =>
    [
        .. from one in snapshots
        where one is { IsArchived: false, Health: not SnapshotHealth.Damaged, Revision: not null }
        select new SnapshotPoint(one.Id.Value, one.EtcdId, one.Revision!.Value, one.CreatedAt) { KeyId = one.KeyId },
    ];

    private static Doubt? TooShort(DeletionGoal goal)
    {
        var thin = goal as DeletionGoal.Thin;
        return new[] { thin?.Policy.MaxAge, thin?.Changes?.Window }.Min() is { } shortest && shortest < ShortestRetention
            ? new Doubt(DoubtReason.RetentionTooShort, $"everything older than {shortest.TotalMinutes:0.#} minutes would be deleted")
            : null;
    }

    private static string WhyNotOwn(RetainedSnapshot snapshot, Claim claim)
    {
        if (!claim.Owners.Contains(snapshot.Owner))
        {
            return $"belongs to {snapshot.Owner}";
        }

        return snapshot.KeyId is { } key ? $"belongs to the key {key}" : "belongs to no key";
    }

    private static RetentionDecision Keep(RetainedSnapshot snapshot, string reason) => new(snapshot, true, [reason]);

    private static RetentionDecision Delete(RetainedSnapshot snapshot, string reason) => new(snapshot, false, [reason]);
}
