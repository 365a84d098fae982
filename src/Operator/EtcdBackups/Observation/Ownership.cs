using Daytwo.Backup.Ownership;
using Daytwo.Crds.Backups.Status;

namespace Daytwo.Operator.EtcdBackups.Observation;

/// <summary>What belongs to an EtcdBackup in its store.</summary>
/// <param name="Request">The take-over that was asked for when this was found out; null for none.</param>
internal sealed record Ownership(Claim Claim, TakeOver? Request)
{
    /// <summary>Null unless the generation was compared with the running etcd. Only then may anything be deleted.</summary>
    public StoreOwnership? Settled { get; init; }

    /// <summary>What has prevented that; null when nothing has.</summary>
    public (string Reason, string Message)? Obstacle { get; init; }
}
