using Daytwo.Backup.Pruning;

namespace Daytwo.Backup.Ownership;

/// <summary>Decides which generation a running EtcdBackup is, and when it begins a new one. Pure.</summary>
/// <remarks>A restore is recognized by its traces, so it also counts when somebody made it by hand, or copied whole machines.</remarks>
public static class Succession
{
    /// <summary>Restores raise etcd's revision by a billion. No cluster writes nearly so much between two snapshots.</summary>
    private const long RaisedBy = 900_000_000;

    public static GenerationChoice Decide(StoreState store, Claimant claimant, DateTimeOffset now)
    {
        var generations = store.Generations;
        var previous = Previous(generations, claimant);
        var known = claimant.KnownSnapshots.Select(store.Find).OfType<RetainedSnapshot>().FirstOrDefault();
        var takeOver = IsServed(claimant.TakeOver, previous, generations) ? null : claimant.TakeOver;
        var isOlder = takeOver is null && IsOlderThan(previous, store, claimant);
        var isRestored = !isOlder && IsRestored(store, previous, claimant, known);
        if (previous is not null && !isOlder && !isRestored && takeOver is null)
        {
            return new GenerationChoice.Continues(previous);
        }

        string[] reclaimed = isRestored ? [claimant.OwnerWithoutCluster] : [];
        string[] owners =
        [
            .. Claim.OfBackup(claimant.Owner, claimant.OwnerWithoutCluster, previous, generations).Owners,
            .. reclaimed,
            .. EarlierObjects(store, claimant),
            .. takeOver?.Owners ?? [],
        ];
        var inherited = store.Snapshots.Where(snapshot => owners.Contains(snapshot.Owner)).ToArray();
        var changes = store.Lines.Where(line => owners.Any(owner => OwnerName.MayHaveWritten(owner, line.Id)));
        var highest = generations.All.Where(one => owners.Any(one.Holds)).Select(one => one.Record.Number).DefaultIfEmpty().Max();
        var record = new GenerationRecord
        {
            Number = isOlder ? 0 : highest + 1,
            Owner = claimant.Owner,
            EtcdId = claimant.EtcdId,
            // The clock of the cluster before may have been ahead.
            BeganAt = inherited.Select(snapshot => snapshot.CreatedAt).Concat(changes.Select(line => line.Until)).Append(now).Max(),
            Parent = previous?.Id == claimant.Generation || previous?.Record.EtcdId == claimant.EtcdId ? previous?.Id : null,
            RestoreEpoch = Math.Max(claimant.ReportedEpoch, claimant.ResumedEpoch),
            TakenOver = [.. owners.Except([claimant.Owner]).Order(StringComparer.Ordinal)],
            Request = takeOver?.Text,
        };
        RetainedSnapshot?[] kept =
        [
            .. isRestored ? Restored(known, inherited, claimant) : [],
            .. isRestored ? OneOffsSince(known, store, claimant) : [],
            .. (takeOver?.Owners ?? []).Select(owner => Newest(inherited.Where(snapshot => snapshot.Owner == owner))),
        ];
        return new GenerationChoice.Begins(record, [.. kept.OfType<RetainedSnapshot>().Select(snapshot => snapshot.Id).Distinct()]);
    }

    /// <summary>The owners in a store that are of other clusters, or may be.</summary>
    public static IEnumerable<string> OtherClusters(StoreState store, string owner, Claim claim)
    {
        return store.Snapshots
            .Where(snapshot => snapshot.NamesCluster || OwnerName.Backup(snapshot.Owner) == OwnerName.Backup(owner))
            .Select(snapshot => snapshot.Owner).Distinct()
            .Where(other => !claim.Owners.Contains(other) && !OwnerName.AreOfOneCluster(owner, other) && !WentToNeighbour(other))
            .Order(StringComparer.Ordinal);

        bool WentToNeighbour(string other) =>
            store.Generations.Heir(other)?.Record.Owner is { } heir && heir != owner && OwnerName.AreOfOneCluster(owner, heir);
    }

    /// <summary>What a restore pins before it begins: its snapshot, and all later ones of the same owner.</summary>
    public static IEnumerable<SnapshotId> KeptByRestore(IReadOnlyList<RetainedSnapshot> snapshots, SnapshotId restored)
    {
        var first = snapshots.First(snapshot => snapshot.Id == restored);
        return snapshots.Where(one => one.Owner == first.Owner && one.CreatedAt >= first.CreatedAt).Select(one => one.Id);
    }

    /// <summary>The newest that can be restored, as far as is known.</summary>
    private static RetainedSnapshot? Newest(IEnumerable<RetainedSnapshot> snapshots) =>
        snapshots.Where(snapshot => snapshot.Health != SnapshotHealth.Damaged).MaxBy(snapshot => snapshot.CreatedAt);

    /// <summary>A cluster that comes to its first record after its own clone: its etcd was backed up before there were records.</summary>
    private static bool IsOlderThan(Generation? generation, StoreState store, Claimant claimant) =>
        generation is { Record: var other } && claimant.Generation is null && other.EtcdId != claimant.EtcdId
        && store.Snapshots.Any(one =>
            generation.Holds(one.Owner) && one.EtcdId == claimant.EtcdId && (!one.NamesCluster || one.CreatedAt <= other.BeganAt));

    private static bool IsRestored(StoreState store, Generation? generation, Claimant claimant, RetainedSnapshot? known)
    {
        if (generation is null)
        {
            var last = known ?? Newest(store.Snapshots.Where(claimant.HasTaken));
            return last is not null && last.EtcdId != claimant.EtcdId;
        }

        var hasGoneBack = store.Snapshots.Any(snapshot => IsOfGeneration(snapshot) && snapshot.Revision > claimant.Revision);
        var wasRaised = known is not null && IsOfGeneration(known) && claimant.Revision - known.Revision >= RaisedBy;
        return generation.Record.EtcdId != claimant.EtcdId || hasGoneBack || wasRaised
            || claimant.ResumedEpoch > generation.Record.RestoreEpoch;

        bool IsOfGeneration(RetainedSnapshot snapshot) =>
            snapshot.Generation == generation.Id && snapshot.EtcdId == claimant.EtcdId && snapshot.FitsKey;
    }

    /// <summary>The generation that it was until now. Anyone who can write to the store can add one, and name any owner in it.</summary>
    private static Generation? Previous(Generations generations, Claimant claimant)
    {
        var own = generations.NewestFirst.Where(one => one.Record.Owner == claimant.Owner).ToArray();
        // An EtcdBackup that was created anew remembers nothing, and continues the last generation of its etcd.
        var previous = own.FirstOrDefault(one => one.Id == claimant.Generation)
            ?? own.FirstOrDefault(one => one.Record.EtcdId == claimant.EtcdId)
            ?? own.FirstOrDefault();
        return previous is { IsSigned: false, Record: var record }
            ? previous with { Record = record with { TakenOver = [.. record.TakenOver.Intersect(claimant.TakenOver)] } }
            : previous;
    }

    /// <summary>A restore may have gone back too far, and brings back the retention of its time, which may be shorter.</summary>
    private static RetainedSnapshot?[] Restored(RetainedSnapshot? known, RetainedSnapshot[] inherited, Claimant claimant) =>
    [
        .. inherited.Where(snapshot => known is null || snapshot.CreatedAt >= known.CreatedAt),
        known,
        LastBeforeRestore(inherited, claimant),
        LastBeforeRestore(Array.FindAll(inherited, claimant.HasTaken), claimant),
    ];

    /// <summary>A restore by hand may have used the snapshot of a one-off, which has no generation, and so pins nothing itself.</summary>
    private static IEnumerable<RetainedSnapshot> OneOffsSince(RetainedSnapshot? known, StoreState store, Claimant claimant) =>
        from snapshot in store.Snapshots
        where snapshot is { NamesCluster: true, Generation: null } && OwnerName.AreOfOneCluster(snapshot.Owner, claimant.Owner)
        where known is null || snapshot.CreatedAt >= known.CreatedAt
        select snapshot;

    /// <summary>The restored cluster may have taken snapshots already.</summary>
    private static RetainedSnapshot? LastBeforeRestore(RetainedSnapshot[] snapshots, Claimant claimant) =>
        Newest(snapshots.Where(one => one.EtcdId != claimant.EtcdId || claimant.Revision - one.Revision is < 0 or >= RaisedBy))
        ?? Newest(snapshots);

    private static bool IsServed(TakeOver? request, Generation? generation, Generations generations) =>
        request is not null && generation is not null && generations.Ancestry(generation).Any(one => one.Record.Request == request.Text);

    /// <summary>
    /// Owners of snapshots that name no cluster, and that an EtcdBackup of this name, key and etcd took while this cluster existed. A
    /// cluster that was rebuilt at the same addresses has the same etcd id, but is younger.
    /// </summary>
    private static IEnumerable<string> EarlierObjects(StoreState store, Claimant claimant) =>
        from snapshot in store.Snapshots
        where !snapshot.NamesCluster && OwnerName.Backup(snapshot.Owner) == OwnerName.Backup(claimant.Owner)
        where snapshot.FitsKey && snapshot.EtcdId == claimant.EtcdId && snapshot.CreatedAt >= claimant.ClusterCreatedAt
        where store.Generations.Heir(snapshot.Owner) is null
        select snapshot.Owner;
}

/// <summary>Which generation an EtcdBackup is.</summary>
public abstract record GenerationChoice
{
    public sealed record Continues(Generation Generation) : GenerationChoice;

    /// <param name="Kept">The snapshots with which a person could go back. They are pinned for a time.</param>
    public sealed record Begins(GenerationRecord Record, IReadOnlyList<SnapshotId> Kept) : GenerationChoice;
}
