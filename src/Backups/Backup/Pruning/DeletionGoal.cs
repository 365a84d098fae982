using Daytwo.Backup.Changes.History;

namespace Daytwo.Backup.Pruning;

/// <summary>What somebody wants deleted. <see cref="Deletions"/> decides how much of it goes.</summary>
public abstract record DeletionGoal
{
    /// <summary>What the rules do not keep.</summary>
    /// <param name="Changes">Null keeps all changes.</param>
    public sealed record Thin(RetentionPolicy Policy, ChangesPolicy? Changes) : DeletionGoal;

    /// <summary>All snapshots and changes, because their EtcdBackup is deleted.</summary>
    /// <param name="IsOneOff">The snapshot of a one-off is none of <c>backup now</c>, although no schedule took it.</param>
    public sealed record Everything(bool IsOneOff) : DeletionGoal;

    /// <summary>The snapshots that a person has named.</summary>
    public sealed record Named(IReadOnlySet<SnapshotId> Ids) : DeletionGoal;
}

/// <summary>Which changes to keep.</summary>
/// <param name="Window">How far back every moment stays. With null, changes stay as long as a snapshot that they continue.</param>
/// <param name="IsWritten">Whether the newest line is being written, so that it stays however old it is.</param>
public sealed record ChangesPolicy(TimeSpan? Window, bool IsWritten);

/// <summary>What may be deleted now.</summary>
/// <param name="Snapshots">One decision for each snapshot of the store, newest first.</param>
/// <param name="Doubt">Why nothing at all may; null when there is no such reason.</param>
public sealed record DeletionPlan(IReadOnlyList<RetentionDecision> Snapshots, IReadOnlyList<ObsoleteChanges> Changes, Doubt? Doubt)
{
    public IEnumerable<SnapshotId> Obsolete => Snapshots.Where(decision => !decision.Keep).Select(decision => decision.Snapshot.Id);
}

/// <summary>Something that stops all deleting, and no backup.</summary>
/// <param name="Finding">For a person, without a remedy.</param>
public sealed record Doubt(DoubtReason Reason, string Finding)
{
    public const string ToMendGeneration = "Bring that file back from an earlier version or an archive, or delete it";
}

/// <summary>The names are stable: they become reasons of conditions.</summary>
public enum DoubtReason
{
    /// <summary>A later generation has the snapshots.</summary>
    Superseded,

    /// <summary>An earlier generation still takes snapshots.</summary>
    TwoClusters,

    GenerationUnreadable,

    /// <summary>A duration is so short that months were probably meant.</summary>
    RetentionTooShort,
}
