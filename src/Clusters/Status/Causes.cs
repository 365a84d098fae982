using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.EtcdBackups.Operations;
using Daytwo.Operator.Health;

namespace Daytwo.Status;

/// <summary>Sorts concerns so that each cause is followed by its consequences, and the gravest cause comes first.</summary>
/// <remarks>Guarantee: every concern is in the result once, whatever it is taken to follow from.</remarks>
internal sealed class Causes
{
    private const string Etcd = "etcd", ApiServer = "kube-apiserver", Balancer = "haproxy";

    /// <summary>The gravest first, and otherwise as they came.</summary>
    private readonly Concern[] _concerns;

    /// <summary>What keeps a machine, or a part of it, from working.</summary>
    private readonly ILookup<string, Concern> _failures;

    private readonly Concern? _restore, _noReports, _noOperator, _balancer, _etcd, _alarm, _controlPlane, _worker;

    private readonly bool _isApiDown;

    private Causes(IEnumerable<Concern> concerns, IReadOnlyList<MachineHealth> machines)
    {
        var roles = machines.ToDictionary(machine => machine.Name, machine => machine.Role, StringComparer.Ordinal);
        _concerns = [.. concerns.OrderBy(GravityOf).ThenBy(IsOfWorker)];
        var failures = _concerns.Where(IsFailure).ToArray();
        _failures = failures.ToLookup(concern => concern.Name, StringComparer.Ordinal);
        _restore = First(ConcernReasons.RestoreUnfinished);
        _noReports = First(ConcernReasons.NoReports);
        _isApiDown = First(ConcernReasons.ApiDown) is not null;
        _noOperator = First(ConcernReasons.NoOperator);
        _balancer = failures.FirstOrDefault(concern => concern.Part == Balancer || IsLost(concern, HostRole.Balancer));
        _alarm = FirstOf(First(HostFaultReasons.Corrupt), First(HostFaultReasons.NoSpace));
        _worker = failures.FirstOrDefault(IsOfWorker);
        _controlPlane = failures.FirstOrDefault(concern => concern.Part is Etcd or ApiServer || IsLost(concern, HostRole.Controller));

        // A member lists the others only while it works, which takes a quorum.
        var hasQuorum = machines.Any(machine => machine.Checkup?.EtcdMembers is not null);
        _etcd = hasQuorum ? null : failures.FirstOrDefault(concern =>
            concern.Part == Etcd || IsLost(concern, HostRole.Controller) || IsLost(concern, HostRole.Etcd));

        bool IsOfWorker(Concern concern) => IsFailure(concern) && roles.GetValueOrDefault(concern.Name) == HostRole.Worker;

        bool IsLost(Concern concern, HostRole role) =>
            concern.Reason == ConcernReasons.Unreachable && roles.GetValueOrDefault(concern.Name) == role;
    }

    /// <summary>The gravest first. Up to <see cref="Unhealthy"/>, a machine or a part of it does not work.</summary>
    private enum Gravity
    {
        UnfinishedRestore,
        Restore,
        AllSilent,
        Down,
        CutOff,
        Unhealthy,

        /// <summary>Users notice it, but it does not say which part has failed.</summary>
        Outage,
        NoOperator,
        Warning,
        Other,
    }

    public static IReadOnlyList<Concern> Sort(IEnumerable<Concern> concerns, IReadOnlyList<MachineHealth> machines)
    {
        var causes = new Causes(concerns, machines);
        var byRoot = causes._concerns.ToLookup(causes.RootOf);
        var sorted = new List<Concern>();
        foreach (var root in causes._concerns.Where(byRoot.Contains).Distinct())
        {
            sorted.Add(root);
            sorted.AddRange(byRoot[root].Where(concern => concern != root).Select(concern => concern.Following(root)));
        }

        return sorted;
    }

    private static Gravity GravityOf(Concern concern) => concern.Reason switch
    {
        ConcernReasons.RestoreUnfinished => Gravity.UnfinishedRestore,
        // After a restore, everything else may be as old as the backup.
        ConcernReasons.Restored when concern.Kind == Concern.Cluster => Gravity.Restore,
        ConcernReasons.NoReports => Gravity.AllSilent,
        ConcernReasons.Unreachable or ConcernReasons.Silent or ConcernReasons.WrongClock or HostFaultReasons.DiskFull => Gravity.Down,
        HostFaultReasons.Stopped or HostFaultReasons.Crashing or HostFaultReasons.Frozen or HostFaultReasons.Masked => Gravity.Down,
        HostFaultReasons.NoSpace or HostFaultReasons.Corrupt or HostFaultReasons.DiskReadOnly => Gravity.Down,
        HostFaultReasons.NoQuorum or ConcernReasons.NoClients => Gravity.CutOff,
        HostFaultReasons.Unhealthy or HostFaultReasons.Starting => Gravity.Unhealthy,
        ConcernReasons.NotReady when concern.Kind is "Host" => Gravity.Unhealthy,
        ConcernReasons.ApiDown => Gravity.Outage,
        ConcernReasons.NotReady when concern.Kind is "Node" => Gravity.Outage,
        ConcernReasons.NoOperator => Gravity.NoOperator,
        ConcernReasons.EtcdMembers or ConcernReasons.EtcdUnhealthy => Gravity.Warning,
        ConcernReasons.NeverReported or ConcernReasons.NoHost => Gravity.Warning,
        HostFaultReasons.DiskNearlyFull or HostFaultReasons.DamagedFile or ConcernReasons.PodNetwork => Gravity.Warning,
        _ => Gravity.Other,
    };

    private static bool IsFailure(Concern concern) => concern.Kind == "Host" && GravityOf(concern) <= Gravity.Unhealthy;

    /// <summary>A service that crashes keeps its own advice: it may be why the restore has failed.</summary>
    private static bool MayFollowFromRestore(Concern concern) => concern.Reason switch
    {
        ConcernReasons.ApiDown => true,
        HostFaultReasons.Stopped or HostFaultReasons.Starting or HostFaultReasons.Unhealthy or HostFaultReasons.NoQuorum =>
            concern.Part is Etcd or ApiServer or "kube-controller-manager" or "kube-scheduler" or "kube-proxy",
        _ => false,
    };

    private static bool StopsWrites(Concern concern) => concern.Reason is HostFaultReasons.DiskFull or HostFaultReasons.DiskReadOnly;

    private Concern? First(string reason) => _concerns.FirstOrDefault(concern => concern.Reason == reason);

    private Concern RootOf(Concern concern)
    {
        var chain = new List<Concern> { concern };
        while (CauseOf(chain[^1]) is { } cause)
        {
            if (chain.IndexOf(cause) is var start and >= 0)
            {
                // They explain each other, so the gravest stands for all.
                return chain[start..].MinBy(link => Array.IndexOf(_concerns, link))!;
            }

            chain.Add(cause);
        }

        return chain[^1];
    }

    private static Concern? FirstOf(params Concern?[] candidates) => candidates.FirstOrDefault(candidate => candidate is not null);

    private Concern? CauseOf(Concern concern) => concern switch
    {
        _ when _restore is not null && MayFollowFromRestore(concern) => _restore,
        { Reason: ConcernReasons.ApiDown } => FirstOf(_balancer, _etcd, _controlPlane),
        { Reason: ConcernReasons.NoReports } => FirstOf(_balancer, _alarm, First(ConcernReasons.EtcdUnhealthy)),
        { Reason: ConcernReasons.NoHost } => FirstOf(First(ConcernReasons.Restored), _noOperator),
        { Kind: Concern.Cluster } => null,
        { Kind: OperatorState.Kind } => FirstOf(_noReports, _worker),
        { Kind: "Node" } => FirstOf(_failures[concern.Name].FirstOrDefault(), _noReports),
        { Kind: "Host" } => OnMachine(concern),
        { Kind: nameof(EtcdBackup) } when FailureReasons.IsOfControlPlane(concern.Reason) =>
            FirstOf(_noOperator, FailureBehind(concern), _etcd, _controlPlane),
        _ => FirstOf(_noOperator, FailureBehind(concern)),
    };

    private Concern? OnMachine(Concern concern)
    {
        var beside = _failures[concern.Name].Where(other => other != concern).ToArray();
        // A member that was removed exits at every start.
        if (concern.Part == Etcd && First(ConcernReasons.EtcdMembers) is { } members && members.LackedMembers.Contains(concern.Name))
        {
            return members;
        }

        switch (concern.Reason)
        {
            case ConcernReasons.Silent:
                // Adopted machines name the agent after its program, and built ones after its unit.
                var here = beside.FirstOrDefault(other => other.Part is "daytwo" or "daytwo-agent" || StopsWrites(other));
                return FirstOf(here, _balancer, _noReports);
            case ConcernReasons.WrongClock:
            case ConcernReasons.Unreachable when _isApiDown:
                return _noReports;
            case HostFaultReasons.NoSpace or ConcernReasons.EtcdUnhealthy when _alarm is not null && _alarm != concern:
                return _alarm;
            case ConcernReasons.EtcdUnhealthy when _noReports is null:
            case ConcernReasons.PodNetwork:
                return beside.FirstOrDefault();
            case HostFaultReasons.NoQuorum:
                return _etcd?.Reason == HostFaultReasons.NoQuorum ? null : _etcd;
            case HostFaultReasons.Stopped or HostFaultReasons.Crashing or HostFaultReasons.Unhealthy or HostFaultReasons.Starting:
                return Needed(concern, beside) ?? beside.FirstOrDefault(StopsWrites);
            default:
                return null;
        }
    }

    /// <summary>The failure of a program that this one needs.</summary>
    private Concern? Needed(Concern concern, Concern[] beside)
    {
        var (needs, runs) = (PartNeeds.Of(concern.Part), concern.Reason != HostFaultReasons.Stopped);
        if (needs.Beside is { } part && (runs || needs.StopsWithIt) && beside.FirstOrDefault(other => other.Part == part) is { } own)
        {
            return own;
        }

        return runs ? FirstOf([.. needs.Shared.Select(FailureOf)]) : null;
    }

    private Concern? FailureOf(SharedPart part) => part switch
    {
        SharedPart.EtcdQuorum => _etcd,
        SharedPart.EtcdWrites => _alarm,
        _ => _balancer,
    };

    private Concern? FailureBehind(Concern concern) => concern.Machines.SelectMany(name => _failures[name]).FirstOrDefault();
}
