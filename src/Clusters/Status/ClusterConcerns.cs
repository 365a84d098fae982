using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Health;

namespace Daytwo.Status;

/// <summary>What is wrong beyond one machine: the API, the arrival of reports, and Nodes.</summary>
internal static class ClusterConcerns
{
    /// <summary>Machines that were cut off together fall silent one after the other, as their last heartbeats were.</summary>
    private static readonly TimeSpan Overdue = TimeSpan.FromSeconds(25);

    public static IEnumerable<Concern> Of(ClusterObjects seen, ClusterHealth health, DateTimeOffset now)
    {
        var machines = health.Machines;
        Concern?[] found =
        [
            Api(seen),
            UnwatchedMachines.Expiry(seen.ApiCertificate, now),
            NoHosts(health),
            UnfinishedRestore(machines),
            NoAnswers(seen, machines),
            NoReports(seen, machines, now) ?? ReportsResume(seen, machines, now),
            NoHeartbeats(seen, machines),
            .. health.Nodes.Where(node => node is { State: PartState.Failed, Node: not null }).Select(NodeConcerns.NotReady),
            .. NodeConcerns.StillFenced(seen),
            .. NodeConcerns.TooNew(seen),
            .. NodeConcerns.InRepair(seen),
            .. NodeConcerns.NotLeaving(seen, now),
            .. NodeConcerns.Held(seen),
            .. NodeConcerns.WithoutClaim(seen),
            .. NodeConcerns.LeftCordoned(seen, now),
            .. health.Nodes.Where(node => node.Node is null).Select(NodeConcerns.Missing),
            AllCordoned(seen, health.Operator),
        ];
        return found.OfType<Concern>();
    }

    /// <summary>For what the assessment does not vouch for, although no source has a concern about it.</summary>
    public static Concern Unproven(string machine) =>
        new(Kinds.Hosts.Type.Kind, machine, "nothing recent shows that it works", Remedies.AskMachines) { Reason = ConcernReasons.NoEvidence };

    private static Concern? Api(ClusterObjects seen) => seen.ApiFailure is { } failure
        ? new Concern(Concern.Cluster, "api", $"The API cannot be read from here: {failure}", "kubectl get --raw '/readyz?verbose'")
        {
            Reason = ConcernReasons.ApiDown,
        }
        : null;

    private static Concern? NoHosts(ClusterHealth health)
    {
        var machines = health.WithoutHost;
        if (machines is not [var first, ..])
        {
            return null;
        }

        var who = machines.Count == 1 ? $"{first} is described and has" : $"{first} and {machines.Count - 1} more are described and have";
        var finding = $"{who} no Host, so faults there are unknown";
        var (advice, command) = health.IsRepairing
            ? (". A command is changing the machines: ask again after it has finished", "daytwo status")
            : (". The operator creates missing Hosts within seconds", "daytwo install --spec cluster.yaml");
        return new Concern(Concern.Cluster, "hosts", finding, command) { Reason = ConcernReasons.NoHost, Advice = advice };
    }

    /// <summary>Its command changes nothing: both ways out may lose data, so a person has to choose.</summary>
    private static Concern? UnfinishedRestore(IReadOnlyList<MachineHealth> machines)
    {
        var members = machines
            .Where(machine => machine is { Role: HostRole.Controller or HostRole.Etcd, Checkup.RestoreStepAt: not null })
            .ToArray();
        if (members.Length == 0)
        {
            return null;
        }

        var problem = $"A restore is not finished on {string.Join(", ", members.Select(member => member.Name))}, so the members of etcd may "
            + $"have different data. Its last step began at {members.Max(member => member.Checkup!.RestoreStepAt):u}. If its command no "
            + "longer runs, repeat that command, or go back with 'daytwo restore undo'. Do not start services by hand: what they write may be lost";
        return new Concern(Concern.Cluster, "unfinished-restore", problem, "daytwo etcd status --spec cluster.yaml")
        {
            Reason = ConcernReasons.RestoreUnfinished,
            Since = members.Max(member => member.Checkup!.RestoreStepAt),
        };
    }

    private static Concern? NoAnswers(ClusterObjects seen, IReadOnlyList<MachineHealth> machines)
    {
        if (seen.ApiFailure is null || machines.Count < 2
            || machines.Any(machine => machine.Checkup is not null || machine.Asked?.IsReached == true))
        {
            return null;
        }

        const string Problem = "Neither the API nor any machine answers: all are off, or this computer lacks the network or the login for them";
        return AboutReports(Problem, Remedies.Reach(machines[0]));
    }

    /// <summary>When no machine at all is heard, it is hardly the fault of each.</summary>
    private static Concern? NoReports(ClusterObjects seen, IReadOnlyList<MachineHealth> machines, DateTimeOffset now)
    {
        var reporting = machines.Where(machine => machine.HeardAt is not null).ToArray();
        var heard = reporting.Where(machine => machine.Hearing == Hearing.Heard).ToArray();
        var isAnyoneThere = heard.Any(machine => machine.Checkup is null || machine.HeardAt + Overdue > now);
        if (reporting.Length < 2 || isAnyoneThere || heard.Length == reporting.Length)
        {
            return null;
        }

        if (reporting.Count(machine => machine.Hearing == Hearing.ClockAhead) > reporting.Length / 2)
        {
            return AboutReports("The machines report from the future: this computer's clock is behind", "timedatectl");
        }

        // A report from the future does not tell when it was made.
        var since = reporting.Where(machine => machine.Hearing != Hearing.ClockAhead).Max(machine => machine.HeardAt);
        var silence = $"No machine has reported since {since:u}";
        var asked = reporting.Where(machine => machine.Asked is not null).ToArray();
        if (asked.Length == reporting.Length && asked.All(machine => machine.Checkup is { Faults: null }))
        {
            const string Why = "their services work, so the API refuses them, as when a webhook is down, or this computer's clock is ahead";
            return AboutReports($"{silence}: {Why}", Remedies.ShowLog(asked[0], "daytwo-agent"), since);
        }

        return AboutReports(
            $"{silence}: the load balancer is down, etcd or a webhook refuses writes, or this computer's clock is ahead",
            seen.Asked.Count == 0 ? Remedies.AskMachines : "daytwo etcd status --spec cluster.yaml",
            since);
    }

    private static Concern AboutReports(string problem, string command, DateTimeOffset? since = null) =>
        new(Concern.Cluster, "reports", problem, command) { Reason = ConcernReasons.NoReports, Since = since };

    /// <summary>After an outage of the API, one agent is the last to be back.</summary>
    private static Concern? ReportsResume(ClusterObjects seen, IReadOnlyList<MachineHealth> machines, DateTimeOffset now)
    {
        var heard = machines.Where(machine => machine.Hearing == Hearing.Heard).Select(machine => machine.Name);
        var beats = seen.Heartbeats.Items.IntersectBy(heard, lease => lease.Metadata.Name)
            .Where(lease => lease.Spec.RenewTime + Overdue > now)
            .ToArray();
        var isAnyoneLate = machines.Any(machine => machine is { Hearing: Hearing.Silent, MayBeAway: false });
        if (!isAnyoneLate || beats.Length == 0 || !beats.All(lease => lease.Spec.AcquireTime + Overdue > now))
        {
            return null;
        }

        const string Problem = "The machines have only just begun to report again, and not all are heard yet: ask again in half a minute";
        return AboutReports(Problem, "daytwo status");
    }

    /// <summary>Without its Lease nothing vouches for an agent's findings, and the loss of its machine shows late.</summary>
    private static Concern? NoHeartbeats(ClusterObjects seen, IReadOnlyList<MachineHealth> machines)
    {
        var unvouched = machines.Where(machine => machine is { IsSettled: true, Host.Status.Health: not null, Checkup: null }).ToArray();
        if (seen.Heartbeats is not { IsRead: true, Refusal: null } || unvouched is not [var first, ..])
        {
            return null;
        }

        var who = unvouched.Length == 1 ? $"{first.Name} has" : $"{first.Name} and {unvouched.Length - 1} more have";
        var (why, command) = ($"the namespace {Kinds.HeartbeatNamespace} or its roles are missing", "daytwo install --spec cluster.yaml");
        if (seen.Heartbeats.Items.Any(lease => lease.Metadata.Name == first.Name))
        {
            why = "the agent still reports, and its log says why its heartbeat has stopped";
            command = Remedies.ShowLog(first, "daytwo-agent");
        }

        return new Concern(Concern.Cluster, "heartbeats", $"{who} no heartbeat, so faults there are unknown: {why}", command)
        {
            Reason = ConcernReasons.NoHeartbeat,
        };
    }

    /// <summary>One cordon is somebody's choice. An upgrade may cordon the only worker, and its operator takes that back.</summary>
    private static Concern? AllCordoned(ClusterObjects seen, OperatorHealth @operator)
    {
        var nodes = seen.Nodes.Items.ExceptBy(seen.Leaving, node => node.Metadata.Name).ToArray();
        var isUpgrading = @operator.State != PartState.Failed
            && seen.NodeUpgrades.Items.Any(upgrade => upgrade.Status.Working is { Count: > 0 });
        if (nodes.Length == 0 || isUpgrading || nodes.Any(node => node.Spec?.Unschedulable != true))
        {
            return null;
        }

        var first = nodes.Select(node => node.Metadata.Name).Min(StringComparer.Ordinal)!;
        return new Concern(Node.Resource.Type.Kind, first, "is cordoned, as are all Nodes, so no new pod runs", $"kubectl uncordon {first}")
        {
            Reason = ConcernReasons.Cordoned,
        };
    }
}
