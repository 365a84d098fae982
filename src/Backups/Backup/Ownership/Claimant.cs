using Daytwo.Backup.Pruning;

namespace Daytwo.Backup.Ownership;

/// <summary>What a running EtcdBackup knows about itself.</summary>
/// <param name="Owner">Its name and cluster, as <see cref="OwnerName"/> writes them.</param>
/// <param name="OwnerWithoutCluster">The same for its snapshots that name no cluster.</param>
/// <param name="Revision">That of etcd, read after the store was listed.</param>
public sealed record Claimant(string Owner, string OwnerWithoutCluster, DateTimeOffset ClusterCreatedAt, string EtcdId, long Revision)
{
    /// <summary>The generation that its status names. A restore brings back that of the snapshot.</summary>
    public string? Generation { get; init; }

    /// <summary>The further owners that its status names. They count although the key has changed since.</summary>
    public IReadOnlyList<string> TakenOver { get; init; } = [];

    /// <summary>The snapshots that its status names, newest first. After a restore, the first in the store is the restored one.</summary>
    public IReadOnlyList<string> KnownSnapshots { get; init; } = [];

    /// <summary>The last restore that control plane machines report.</summary>
    public long ReportedEpoch { get; init; }

    /// <summary>The last restore after which a person has let this cluster resume. It shows a restore that was undone.</summary>
    public long ResumedEpoch { get; init; }

    public TakeOver? TakeOver { get; init; }

    public bool HasTaken(RetainedSnapshot snapshot) => snapshot.Owner == Owner || snapshot.Owner == OwnerWithoutCluster;
}
