using Daytwo.Crds;

namespace Daytwo.Operator.EtcdBackups.Observation;

/// <summary>Everything that a decision about one EtcdBackup depends on.</summary>
/// <param name="Object">The object, from the cache.</param>
/// <param name="Snapshots">The EtcdSnapshots that it owns, from the cache.</param>
/// <param name="Prerequisites">Whether the Secrets that it names can be used.</param>
/// <param name="Run">The latest attempt that this process started for it; null when there is none.</param>
/// <param name="Store">What this process knows about its store.</param>
internal sealed record Seen(
    EtcdBackup Object, IReadOnlyList<EtcdSnapshot> Snapshots, Prerequisites Prerequisites, RunAttempt? Run, StoreView Store)
{
    /// <summary>Whether etcd, the key and the store can be reached.</summary>
    public Reach Reach { get; init; } = Reach.Unknown;

    /// <summary>How this process follows the changes of its etcd.</summary>
    public Recording Recording { get; init; } = Recording.None;

    /// <summary>The latest call of spec.ping that this process started for it; null when there is none.</summary>
    public PingCall? Ping { get; init; }

    /// <summary>Why nothing may be deleted now; null when it may.</summary>
    public string? Hold { get; init; }
}
