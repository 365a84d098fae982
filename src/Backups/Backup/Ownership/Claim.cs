using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Pruning;

namespace Daytwo.Backup.Ownership;

/// <summary>On whose behalf something is deleted, and so what in a store is theirs. Pure.</summary>
/// <param name="Owners">By <see cref="OwnerName"/>.</param>
/// <param name="Generation">Null when the owners have none, as an etcd without Kubernetes.</param>
public sealed record Claim(IReadOnlySet<string> Owners, Generation? Generation)
{
    /// <summary>A run that starts while its generation is being recorded still names the one before.</summary>
    private static readonly TimeSpan Handover = TimeSpan.FromMinutes(5);

    /// <summary>A person shows with the key that snapshots are theirs. An operator also owns those of its former keys.</summary>
    public bool NeedsKey { get; init; }

    /// <summary>That of a running EtcdBackup.</summary>
    /// <param name="withoutCluster">The owner of its snapshots that name no cluster.</param>
    public static Claim OfBackup(string owner, string withoutCluster, Generation? generation, Generations generations)
    {
        var further = (generation?.Record.TakenOver ?? []).Append(withoutCluster)
            .Where(other => (generations.Heir(other)?.Record.Owner ?? owner) == owner);
        return new Claim(further.Append(owner).ToHashSet(StringComparer.Ordinal), generation);
    }

    /// <summary>That of a person, who acts for the newest generation.</summary>
    public static Claim OfPerson(IReadOnlyCollection<string> owners, Generations generations) =>
        new(owners.ToHashSet(StringComparer.Ordinal), generations.NewestFirst.FirstOrDefault(one => owners.Any(one.Holds)))
        {
            NeedsKey = true,
        };

    public bool Has(RetainedSnapshot snapshot, Generations generations) =>
        Owners.Contains(snapshot.Owner) && (snapshot.FitsKey || !NeedsKey) && !IsOfRival(snapshot, generations);

    /// <summary>Whether a cluster that this one does not descend from took it, such as a clone or a predecessor.</summary>
    public bool IsOfSideBranch(RetainedSnapshot snapshot, Generations generations)
    {
        if (Generation is null)
        {
            return false;
        }

        Generation[] ancestry = [.. generations.Ancestry(Generation)];
        if (generations.Find(snapshot.Generation) is { } taker)
        {
            return !ancestry.Any(one => one.Id == taker.Id);
        }

        var isFromBeforeRecords = ancestry[^1].Holds(snapshot.Owner) && snapshot.CreatedAt <= ancestry[^1].Record.BeganAt;
        return !isFromBeforeRecords && !ancestry.Any(one => one.Record.EtcdId == snapshot.EtcdId);
    }

    /// <summary>A line names no cluster, so the snapshots of its etcd show whose it is.</summary>
    public bool Has(HistoryLine line, StoreState store)
    {
        var etcd = line.Id.ClusterId;
        var ofEtcd = store.Snapshots.Where(snapshot => snapshot.EtcdId == etcd).ToArray();
        var takers = ofEtcd.Select(snapshot => snapshot.Owner).Distinct().Where(HasName).ToArray();
        if (takers.Length > 0)
        {
            return takers.All(Owners.Contains) && !IsOfPredecessor(line, store.Generations);
        }

        // Without any snapshot of its etcd, a line restores nothing.
        var isUnclaimed = ofEtcd.Length == 0 && !store.Generations.All.Any(one => one.Record.EtcdId == etcd && HasName(one.Record.Owner));
        return (WasOwn(line, store) && !IsOfPredecessor(line, store.Generations)) || (isUnclaimed && Owners.Any(HasName));

        bool HasName(string owner) => OwnerName.MayHaveWritten(owner, line.Id);
    }

    /// <summary>Why it is not certain that the snapshots are these owners' alone; null when it is.</summary>
    public Doubt? DoubtIn(StoreState store)
    {
        if (store.Generations.Unreadable is [var file, ..])
        {
            return new Doubt(DoubtReason.GenerationUnreadable, $"{file} cannot be read, so it is unknown who owns the snapshots");
        }

        if (Generation is null)
        {
            return null;
        }

        if (store.Generations.Heir(Generation.Record.Owner) is { } heir && heir.Id != Generation.Id)
        {
            return new Doubt(
                DoubtReason.Superseded,
                $"since {heir.Record.BeganAt:u} the snapshots belong to a cluster that was restored from them or has taken them over");
        }

        var rival = store.Snapshots.FirstOrDefault(snapshot => Owners.Contains(snapshot.Owner) && IsOfRival(snapshot, store.Generations));
        if (rival is not null)
        {
            return new Doubt(DoubtReason.TwoClusters, $"two clusters store snapshots as {rival.Owner}, and the other one took {rival.Id}");
        }

        var own = Generation.Record;
        var other = store.Lines.FirstOrDefault(line => line.Id.ClusterId != own.EtcdId && line.Until > own.BeganAt && WasOwn(line, store));
        return other is null
            ? null
            : new Doubt(DoubtReason.TwoClusters, $"two clusters store changes as {own.Owner}, the other one until {other.Until:u}");
    }

    /// <summary>Whether it ended before these owners came to its etcd id, which another owner of its name had, too.</summary>
    private bool IsOfPredecessor(HistoryLine line, Generations generations)
    {
        var isOwn = generations.All.Select(one => one.Record)
            .Where(one => one.EtcdId == line.Id.ClusterId && OwnerName.MayHaveWritten(one.Owner, line.Id))
            .ToLookup(one => Owners.Contains(one.Owner));
        return isOwn[false].Any(one => one.BeganAt <= line.Until) && isOwn[true].All(one => one.BeganAt >= line.Until);
    }

    /// <summary>Whether a generation of these owners backed up the etcd of a line, under its name.</summary>
    private bool WasOwn(HistoryLine line, StoreState store) => store.Generations.All.Select(one => one.Record).Any(one =>
        one.EtcdId == line.Id.ClusterId && Owners.Contains(one.Owner) && OwnerName.MayHaveWritten(one.Owner, line.Id));

    /// <summary>Whether another generation took it while this one lived.</summary>
    private bool IsOfRival(RetainedSnapshot snapshot, Generations generations)
    {
        if (Generation is not { Record: var own } || snapshot.CreatedAt <= own.BeganAt)
        {
            return false;
        }

        if (snapshot.EtcdId != own.EtcdId)
        {
            return true;
        }

        // A copy of whole machines has the same etcd id.
        return generations.Find(snapshot.Generation) is { } taker && taker.Id != Generation.Id && taker.Record.EtcdId == own.EtcdId
            && snapshot.CreatedAt > own.BeganAt + Handover;
    }
}
