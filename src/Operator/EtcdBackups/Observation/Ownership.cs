using Daytwo.Backup.Ownership;
using Daytwo.Crds.Backups.Status;

namespace Daytwo.Operator.EtcdBackups.Observation;

/// <summary>What belongs to an EtcdBackup in its store.</summary>
/// <param name="Request">The take-over that was asked for when this was found out; null for none.</param>
internal sealed record Ownership(Claim Claim, TakeOver? Request)
{
    /// <summary>Null unless the generation was compared with the running etcd. Only then may anything be deleted.</summary>
    public StoreOwnership? Settled { get; init; }

    /// <summary>Whether a one-off, which is never settled, was seen to name an etcd without this cluster.</summary>
    public bool IsOfOtherEtcd { get; init; }

    /// <summary>What has prevented the comparison; null when nothing has.</summary>
    public (string Reason, string Message)? Obstacle { get; init; }
}
