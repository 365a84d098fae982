using Daytwo.AgentApi.Tasks;
using Daytwo.AgentApi.Upgrades;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Health;
using Daytwo.Operator.Repairs;
using Daytwo.Runtime.Conditions;

namespace Daytwo.Operator.Hosts.Gating;

/// <summary>Reads from the objects of a cluster which long operations are not finished. It stores nothing.</summary>
public sealed record Operations
{
    /// <summary>On tasks: the object that ordered them.</summary>
    public const string UpgradeLabel = "daytwo.dev/nodeupgrade";
    public const string RotationLabel = RotationEntry.Label;
    public const string DefragmentationLabel = "daytwo.dev/defragmentation";
    public const string DrillLabel = "daytwo.dev/drill";
    public const string RepairLabel = "daytwo.dev/repair";

    /// <summary>A certificate is about to expire when this share of its lifetime is left.</summary>
    private const double UrgentShare = 0.1;

    public IReadOnlyList<NodeUpgrade> Upgrades { get; init; } = [];

    public IReadOnlyList<CertRotation> Rotations { get; init; } = [];

    public IReadOnlyList<EtcdBackup> Backups { get; init; } = [];

    public IReadOnlyList<Host> Hosts { get; init; } = [];

    public IReadOnlyList<HostTask> Tasks { get; init; } = [];

    /// <summary>The Lease of the control plane; null when there is none.</summary>
    public LeaseSpec? Lease { get; init; }

    public static string NameOf(NodeUpgrade upgrade) => $"NodeUpgrade {upgrade.Metadata.Name}";

    public static string NameOf(CertRotation rotation) => $"CertRotation {rotation.Metadata.Name}";

    public static string DefragmentationOf(string host) => $"the defragmentation of {host}";

    public static string DrillOf(string backup) => $"the restore test of EtcdBackup {backup}";

    public static string RepairOf(string host) => $"the repair of {host}";

    public static bool IsRepair(HostTask task) => task.Metadata.Labels?.ContainsKey(RepairLabel) == true;

    public static OperationKind KindOf(CertRotation rotation, IReadOnlyList<Host> hosts, DateTimeOffset wall)
    {
        if (rotation.Spec.Key is not null)
        {
            return OperationKind.KeyRotation;
        }

        if (rotation.Spec.Authority is not null)
        {
            return OperationKind.AuthorityRotation;
        }

        var isUrgent = hosts
            .Where(host => rotation.Spec.Hosts?.Contains(host.Metadata.Name) != false && !host.Health(wall).IsSilent)
            .SelectMany(host => host.Status.Certificates ?? [])
            .Any(certificate => IsExpiring(certificate, wall));
        return isUrgent ? OperationKind.UrgentRenewal : OperationKind.Renewal;
    }

    /// <summary>An upgrade or a rotation has this condition from its first step until it ends, or has to wait.</summary>
    public static bool IsReconciling(IReadOnlyList<Condition>? conditions) =>
        Find(conditions, ConditionTypes.Reconciling)?.Status == ConditionStatus.True;

    /// <summary>Whether an upgrade or a rotation begins to run with these conditions, for the first time or after it has waited.</summary>
    public static bool Begins(IReadOnlyList<Condition>? before, IReadOnlyList<Condition>? after) =>
        !IsReconciling(before) && IsReconciling(after);

    /// <summary>Commands first, then by name.</summary>
    public IReadOnlyList<Operation> UnderWay(DateTimeOffset wall)
    {
        Operation?[] found =
        [
            .. Upgrades.Select(upgrade => Of(upgrade, wall)),
            .. Rotations.Select(rotation => Of(rotation, wall)),
            .. Tasks.Select(task => Of(task, wall)),
            .. Hosts.Select(Waiting),
            .. Hosts.Select(Repair),
            .. Backups.Select(Waiting),
        ];
        var own = found.OfType<Operation>().DistinctBy(operation => operation.Name);
        if (RestoreHold.Reported(Hosts) is { } hold)
        {
            // Statuses are as old as the backup.
            own = own.Select(operation => operation with { IsRunning = false, Detail = hold });
        }

        own = own.OrderBy(operation => operation.Name, StringComparer.Ordinal);
        return CommandLease.Holder(Lease, wall) is { } command ? [command, .. own] : [.. own];
    }

    private Operation? Of(NodeUpgrade upgrade, DateTimeOffset wall)
    {
        if (upgrade.Metadata.Unreadable is { } fault)
        {
            return new Operation(OperationKind.Upgrade, NameOf(upgrade), true, fault);
        }

        var conditions = upgrade.Status.Conditions;
        if (upgrade.IsComplete() || upgrade.Status.Phase == UpgradePhase.Undone)
        {
            return null;
        }

        var operation = new Operation(OperationKind.Upgrade, NameOf(upgrade), IsReconciling(conditions), Detail(conditions));
        return WithTasks(operation, UpgradeLabel, upgrade.Metadata.Name, upgrade.Status.Working?.Select(host => host.Name) ?? [], wall);
    }

    private Operation? Of(CertRotation rotation, DateTimeOffset wall)
    {
        if (rotation.Metadata.Unreadable is { } fault)
        {
            return new Operation(KindOf(rotation, Hosts, wall), NameOf(rotation), true, fault);
        }

        var conditions = rotation.Status.Conditions;
        var isUnfinished = rotation.Spec is { Key: null, Authority: null }
            ? rotation.Status.Due > 0
            : rotation.Status.Authority?.Phase != AuthorityPhase.Complete;
        if (!isUnfinished && !IsReconciling(conditions))
        {
            return null;
        }

        var operation = new Operation(KindOf(rotation, Hosts, wall), NameOf(rotation), IsReconciling(conditions), Detail(conditions));
        return WithTasks(operation, RotationLabel, rotation.Metadata.Name, [], wall);
    }

    /// <summary>A defragmentation or a drill is one task, and runs while it has that.</summary>
    private Operation? Of(HostTask task, DateTimeOffset wall)
    {
        if (TaskFollower.EndOf(task, wall) is not null)
        {
            return null;
        }

        var (labels, detail) = (task.Metadata.Labels, $"{task.Metadata.Name}: {TaskFollower.LastWord(task) ?? "waits for its agent"}");
        if (labels?.GetValueOrDefault(DefragmentationLabel) is { } host)
        {
            var defragmentation = new Operation(OperationKind.Defragmentation, DefragmentationOf(host), true, detail);
            return WithTasks(defragmentation, DefragmentationLabel, host, [], wall);
        }

        return labels?.GetValueOrDefault(DrillLabel) is { } backup
            ? WithTasks(new Operation(OperationKind.Drill, DrillOf(backup), true, detail), DrillLabel, backup, [], wall)
            : null;
    }

    private static Operation? Waiting(Host host) => host.Status.Defragmentation?.Waiting is { } obstacle
        ? new Operation(OperationKind.Defragmentation, DefragmentationOf(host.Metadata.Name), false, obstacle)
        : null;

    private static Operation? Repair(Host host)
    {
        if (host.Status.Repair is not { Message: { } message } repair)
        {
            return null;
        }

        var isRunning = RepairPlan.LastAttempt(repair) is { CompletedAt: null };
        return new Operation(OperationKind.WorkerRepair, RepairOf(host.Metadata.Name), isRunning, message);
    }

    private static Operation? Waiting(EtcdBackup backup) => backup.Status.LastDrill is { StartedAt: not null, CompletedAt: null } drill
        ? new Operation(OperationKind.Drill, DrillOf(backup.Metadata.Name), false, $"{drill.Host} has not begun")
        : null;

    /// <summary>An operation whose machines are all silent or paused waits for a person, whatever its status says.</summary>
    /// <param name="begun">Machines that it has begun with, also between their tasks.</param>
    private Operation WithTasks(Operation operation, string label, string owner, IEnumerable<string> begun, DateTimeOffset wall)
    {
        var tasks = Tasks
            .Where(task => task.Metadata.Labels?.GetValueOrDefault(label) == owner && TaskFollower.EndOf(task, wall) is null)
            .ToArray();
        string[] machines = [.. tasks.Select(task => task.Metadata.Name).Order(StringComparer.Ordinal)];
        var stalls = machines.Union(begun).Select(Stall).ToArray();
        if (stalls.Length > 0 && stalls.All(stall => stall is not null))
        {
            return operation with { IsRunning = false, Detail = stalls[0]!, Machines = machines };
        }

        return operation with { IsRunning = operation.IsRunning || tasks.Length > 0, Machines = machines };

        string? Stall(string name)
        {
            if (tasks.FirstOrDefault(task => task.Metadata.Name == name) is { Status.State: HostTaskState.Waiting } waiting)
            {
                return $"{name}: {waiting.Status.Message}";
            }

            var machine = Hosts.FirstOrDefault(host => host.Metadata.Name == name)?.Health(wall);
            return machine is { WasHeardLately: false } ? machine.Trouble : null;
        }
    }

    private static bool IsExpiring(HostCertificate certificate, DateTimeOffset wall) =>
        certificate is { Renewable: true, ValidFrom: { } begin, ExpiresAt: { } end } && end - wall <= (end - begin) * UrgentShare;

    private static string Detail(IReadOnlyList<Condition>? conditions)
    {
        var ready = Find(conditions, ConditionTypes.Ready);
        if (ready?.Status == ConditionStatus.True && IsReconciling(conditions))
        {
            return $"{ready.Message}; {Find(conditions, ConditionTypes.Reconciling)!.Message}";
        }

        return ready?.Message ?? "the operator has not looked at it yet";
    }

    private static Condition? Find(IReadOnlyList<Condition>? conditions, string type) =>
        conditions?.FirstOrDefault(condition => condition.Type == type);
}
