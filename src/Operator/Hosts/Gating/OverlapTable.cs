using static Daytwo.Operator.Hosts.Gating.OperationKind;

namespace Daytwo.Operator.Hosts.Gating;

/// <summary>Which operation waits while which other one runs. docs/reference/operations.md shows the same table.</summary>
/// <remarks>Operations that may overlap still take turns for each step on the control plane, through its Lease.</remarks>
public sealed class OverlapTable(IReadOnlyDictionary<OperationKind, OperationKind[]> waitsFor)
{
    private static readonly OperationKind[] Rollouts = [Upgrade, KeyRotation, AuthorityRotation];

    /// <summary>Restores and rescues must work without an API. They keep other work away by the locks of the machines instead.</summary>
    private static readonly OperationKind[] ClusterCommands = [Apply, Replace, Remove, Reboot];

    public static OverlapTable Default { get; } = new(new Dictionary<OperationKind, OperationKind[]>
    {
        [Upgrade] = [.. Rollouts, Renewal, Defragmentation, Drill, .. ClusterCommands],
        [KeyRotation] = [.. Rollouts, Renewal, Defragmentation, Drill, .. ClusterCommands],
        [AuthorityRotation] = [.. Rollouts, Renewal, Defragmentation, Drill, .. ClusterCommands],
        [Renewal] = [.. Rollouts, .. ClusterCommands],
        [Defragmentation] = [.. Rollouts, Defragmentation, .. ClusterCommands],
        [Drill] = [.. Rollouts, .. ClusterCommands],
        [Apply] = Rollouts,
        [Reboot] = Rollouts,

        // A rollout may wait for the dead worker. An upgrade protects those that it works on by its cordon.
        [WorkerRepair] = ClusterCommands,

        // Whatever is under way may be what needs these.
        [UrgentRenewal] = [],
        [Replace] = [],
        [Remove] = [],
        [Restart] = [],
        [Restore] = [],
        [Rescue] = [],
    });

    public bool Waits(OperationKind kind, OperationKind running) => waitsFor[kind].Contains(running);
}
