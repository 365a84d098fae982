using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Hosts;

/// <summary>What the agent of a host may do.</summary>
public sealed record HostSpec
{
    /// <summary>The agent starts no task while this is true; one that has started continues. It still reports.</summary>
    [Default]
    public bool Paused { get; init; }

    /// <summary>
    /// The restore from a backup, by status.restoreEpoch, after which a person has looked at the cluster. The agent starts no task after a
    /// later one, and the operator changes nothing; 'daytwo resume' sets it.
    /// </summary>
    [Default, Range(0, 1_000_000_000_000)]
    public long RestoreEpoch { get; init; }

    /// <summary>
    /// When the operator may defragment the database of the machine's etcd member. Without a window it does so whenever that pays,
    /// unless the cluster has only this member.
    /// </summary>
    public MaintenanceWindow? Window { get; init; }

    /// <summary>
    /// Lets the operator restart the services of this worker, and then reboot it, when its Node is unhealthy. Off unless given. The
    /// same field of its NodePool takes precedence.
    /// </summary>
    public RepairSpec? Repair { get; init; }
}
