using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Everything that a decision about an upgrade depends on.</summary>
/// <param name="Upgrade">With a deletion timestamp when it is gone, and something of it is left.</param>
/// <param name="Others">The other upgrades.</param>
/// <param name="Hosts">All machines; none when the upgrade is over.</param>
/// <param name="Nodes">All of them.</param>
/// <param name="Tasks">What machines do for the upgrade now.</param>
/// <param name="Drains">How far the nodes are whose pods move elsewhere for the upgrade, by name; without those that have a task.</param>
/// <param name="Backups">All of them.</param>
/// <param name="HasTurn">Whether the upgrade may stop parts of the control plane at the moment.</param>
public sealed record UpgradeSeen(
    NodeUpgrade Upgrade,
    IReadOnlyList<NodeUpgrade> Others,
    IReadOnlyList<Host> Hosts,
    IReadOnlyList<Node> Nodes,
    IReadOnlyList<HostTask> Tasks,
    IReadOnlyDictionary<string, Drain> Drains,
    IReadOnlyList<EtcdBackup> Backups,
    bool HasTurn)
{
    /// <summary>Why it is not known which machines make up the control plane; null when it is.</summary>
    public string? ClusterUnknown { get; init; }

    /// <inheritdoc cref="Operator.Hosts.FilteredHosts.UnlistedEtcd"/>
    public IReadOnlyList<string> UnlistedEtcd { get; init; } = [];

    /// <summary>What runs in the cluster, for a last look before the upgrade begins; null when it has begun.</summary>
    public ClusterLoad? Load { get; init; }

    /// <summary>All pods, after the upgrade has begun. Read only while a machine is held: otherwise each drain finds its own.</summary>
    public IReadOnlyList<PlacedPod> Pods { get; init; } = [];

    /// <summary>Why the spec of <see cref="Upgrade"/> lacks its release for now; null when it does not.</summary>
    public string? Postponed { get; init; }

    /// <summary>With <c>spec.via</c>: the releases after the one whose turn it is.</summary>
    public IReadOnlyList<string> LaterReleases { get; init; } = [];

    /// <summary>The pods without a node. They are read only while a failure keeps a worker cordoned.</summary>
    public IReadOnlyList<PlacedPod> PendingPods { get; init; } = [];

    /// <summary>How requests through the balancer fare; null when none are sent.</summary>
    public UpgradeProbe? Probe { get; init; }

    /// <summary>A rehearsal that could not be ordered just now, because a Secret of its backup cannot be used.</summary>
    public UpgradeRehearsal? Unsealed { get; init; }

    /// <summary>What else is under way.</summary>
    public OperationGate Gate { get; init; } = OperationGate.Idle;

    /// <summary>The nodes whose pods move elsewhere for the upgrade.</summary>
    public IEnumerable<Node> Cordoned => Nodes.Where(
        node => node.Metadata.Annotations?.GetValueOrDefault(Crds.Kinds.UpgradeAnnotation) == Upgrade.Metadata.Name);

    /// <summary>Whether the upgrade begins to run with this status. An undo, and what it has left on machines, wait for nothing.</summary>
    public bool BeginsWith(NodeUpgradeStatus next) => Tasks.Count == 0 && !Cordoned.Any() && next.Phase != UpgradePhase.Undoing
        && Operations.Begins(Upgrade.Status.Conditions, next.Conditions);

    public Host? HostNamed(string name) => Hosts.FirstOrDefault(host => host.Metadata.Name == name);

    public UpgradeFailure Failure(string host, string message) =>
        new() { Host = host, Message = message, Generation = Upgrade.Metadata.Generation };

    public UpgradeSeen With(NodeUpgradeStatus status) => this with { Upgrade = Upgrade with { Status = status } };
}

/// <summary>What only an upgrade does.</summary>
public abstract record UpgradeEffect : MachineEffect
{
    private UpgradeEffect()
    {
    }

    /// <returns>Null for none.</returns>
    public static MachineEffect? Together(IReadOnlyList<MachineEffect> effects) =>
        effects switch { [] => null, [var only] => only, _ => new Several(effects) };

    /// <summary>Things for different machines, which do not depend on each other.</summary>
    public sealed record Several(IReadOnlyList<MachineEffect> Effects) : UpgradeEffect;

    /// <summary>Lets nothing new start on a node.</summary>
    public sealed record Cordon(Node Node) : UpgradeEffect;

    /// <summary>Asks pods to leave a node, as far as their budgets allow.</summary>
    public sealed record Evict(Node Node, IReadOnlyList<PlacedPod> Pods) : UpgradeEffect;

    /// <summary>Lets pods of a node go, whatever their budgets say.</summary>
    public sealed record Delete(Node Node, IReadOnlyList<PlacedPod> Pods) : UpgradeEffect;

    /// <summary>Gives a node the pod that its agent tests the pod network with, or takes it away.</summary>
    public sealed record MarkForTest(Node Node, bool IsWanted) : UpgradeEffect;

    /// <summary>Lets a machine try a release on the newest snapshot of a backup.</summary>
    public sealed record Rehearse(Host Host, EtcdBackup Backup, string Version) : UpgradeEffect;

    /// <summary>Takes a backup, once.</summary>
    public sealed record BackUp(string Name, EtcdBackupSpec Spec) : UpgradeEffect;

    /// <summary>Asks a scheduled backup for a run, as <c>daytwo backup now</c> does.</summary>
    public sealed record RequestRun(EtcdBackup Backup, DateTimeOffset At) : UpgradeEffect;

    /// <summary>Takes back what <see cref="Cordon"/> did. A node that a person cordoned stays so.</summary>
    public sealed record Uncordon(Node Node) : UpgradeEffect;
}
