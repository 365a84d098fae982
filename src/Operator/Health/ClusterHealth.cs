using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Operator.Health;

/// <summary>Assesses the machines, Nodes and operator that a cluster should have. It is pure.</summary>
public sealed class ClusterHealth
{
    /// <summary>No machine takes longer to reboot.</summary>
    private static readonly TimeSpan LongestReboot = TimeSpan.FromMinutes(10);

    /// <summary>For a machine that is added to a running cluster. It may be a successor, which the cluster lacks.</summary>
    private static readonly TimeSpan FirstReport = TimeSpan.FromSeconds(20);

    private readonly HealthEvidence _seen;
    private readonly DateTimeOffset _now;
    private readonly Dictionary<string, AskedMachine> _asked;
    private readonly Dictionary<string, DateTimeOffset?> _beats;
    private readonly Dictionary<string, NodeClaim> _claims;
    private readonly ILookup<string, HostTask> _tasks;
    private readonly ILookup<string, DateTimeOffset?> _upgradedAt;
    private readonly bool _isInstalling;

    public ClusterHealth(HealthEvidence seen, DateTimeOffset now)
    {
        (_seen, _now) = (seen, now);
        _asked = seen.Asked.ToDictionary(machine => machine.Name, StringComparer.Ordinal);
        _beats = (seen.Heartbeats ?? []).ToDictionary(lease => lease.Metadata.Name, lease => lease.Spec.RenewTime, StringComparer.Ordinal);
        _claims = seen.Claims.ToDictionary(claim => claim.Metadata.Name, StringComparer.Ordinal);
        _tasks = seen.Tasks.ToLookup(task => task.Metadata.Name);
        _upgradedAt = seen.Upgrades.SelectMany(upgrade => upgrade.Status.Working ?? []).ToLookup(host => host.Name, host => host.UpdatedAt);
        _isInstalling = !seen.Hosts.Any(host => host.Metadata.CreationTimestamp + HostOrders.ReportTimeout < now);
        IsRepairing =
            CommandLease.Holder(seen.ControlPlaneLease, now)?.Kind is OperationKind.Apply or OperationKind.Replace or OperationKind.Remove;
        Operator = OperatorHealth.Of(seen.Operator, now);
        var machines = seen.IsApiDown ? seen.Asked.Select(Answered) : seen.Hosts.Select(Reported);
        Machines = [.. machines.Select(one => one with { IsAdopted = seen.IsAdopted }).OrderBy(one => one.Name, StringComparer.Ordinal)];
        var leaving = _claims.Keys.Where(name => Leaving(name) is not null).ToHashSet(StringComparer.Ordinal);
        Nodes = seen.Nodes is { } nodes ? NodeHealth.Of(nodes, Machines, leaving, now) : [];
    }

    public OperatorHealth Operator { get; }

    /// <summary>Whether a command holds the control plane's Lease that adds, replaces or removes machines.</summary>
    public bool IsRepairing { get; }

    public IReadOnlyList<NodeHealth> Nodes { get; }

    /// <summary>The machines and Nodes that neither work nor have a planned reason not to. The cluster is well only without any.</summary>
    public IEnumerable<string> Unproven =>
        Machines.Where(machine => machine.Overall is PartState.Failed or PartState.Unknown).Select(machine => machine.Name)
            .Union(Nodes.Where(node => node.State == PartState.Failed).Select(node => node.Name))
            .Union(WithoutHost);

    /// <summary>By name: those that have a Host, or without the API those that were asked over ssh.</summary>
    public IReadOnlyList<MachineHealth> Machines { get; }

    /// <summary>The described machines without a Host. Nothing is known of them, so they are not well.</summary>
    public IReadOnlyList<string> WithoutHost
    {
        get
        {
            // The operator of a new installation creates the Hosts when it has started.
            if (_seen.Expected is not { } expected || expected.Since + HostOrders.ReportTimeout > _now)
            {
                return [];
            }

            return [.. expected.Names.Except(Machines.Select(machine => machine.Name)).Order(StringComparer.Ordinal)];
        }
    }

    private bool HasOperator => Operator.State != PartState.Failed;

    private MachineHealth Answered(AskedMachine machine) =>
        new(machine.Name, machine.Role, Hearing.NoApi, _now) { Asked = machine, Checkup = machine.Health };

    private MachineHealth Reported(Host host)
    {
        var name = host.Metadata.Name;
        var (beat, answer) = (_beats.GetValueOrDefault(name), _asked.GetValueOrDefault(name));
        var machine = MachineHealth.Of(host, beat, HasOperator, _now) with
        {
            Asked = answer,
            MayBeInRepair = IsRepairing && host.Status.Role == HostRole.Controller,
            IsOfPool = _claims.ContainsKey(name),
        };
        var isFresh = machine.Hearing == Hearing.Heard && (AgentSilence.Beats(host, beat) || _seen.Heartbeats is null);
        return machine with
        {
            Checkup = isFresh ? host.Status.Health : answer?.Health,
            Work = Leaving(name) ?? Joining(machine) ?? RunningTask(name) ?? AfterUpgrade(name),
        };
    }

    private PlannedWork? Leaving(string name) =>
        _claims.GetValueOrDefault(name)?.Metadata.DeletionTimestamp is null ? null : new PlannedWork(WorkKind.Leaving, null);

    private PlannedWork? Joining(MachineHealth machine)
    {
        var until = machine.Host!.Metadata.CreationTimestamp + (_isInstalling || machine.IsOfPool ? HostOrders.ReportTimeout : FirstReport);
        var isNew = machine is { Hearing: Hearing.NeverReported, MayBeInRepair: false } && (until is null || until >= _now);
        return isNew ? new PlannedWork(WorkKind.Joining, until) : null;
    }

    /// <summary>A task that its agent has not begun explains nothing, and a repair is the result of a fault.</summary>
    private PlannedWork? RunningTask(string name) => (
        from task in _tasks[name]
        where task.Status.State == HostTaskState.Running && TaskFollower.EndOf(task, _now) is null && !Operations.IsRepair(task)
        let until = task.Metadata.CreationTimestamp + LongestReboot
        where until > _now
        select new PlannedWork(task.Spec.Reboot is null ? WorkKind.Task : WorkKind.Reboot, until)).FirstOrDefault();

    private PlannedWork? AfterUpgrade(string name)
    {
        var until = _upgradedAt[name].Max() + PlannedWork.Patience;
        return HasOperator && until > _now ? new PlannedWork(WorkKind.Upgrade, until) : null;
    }
}
