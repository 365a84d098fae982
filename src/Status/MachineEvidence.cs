using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Status;

/// <summary>How the last sign of life of a machine's agent stands to the clock.</summary>
internal enum Hearing
{
    Heard,
    Silent,
    NeverReported,
    ClockAhead,
    ClockBehind,

    /// <summary>The API is down, so no agent can be heard.</summary>
    NoApi,
}

/// <summary>What is known of a machine now. What it said before it fell silent is not part of that.</summary>
internal sealed record MachineEvidence(string Name, HostRole? Role, Hearing Hearing)
{
    /// <summary>No machine takes longer to reboot.</summary>
    private static readonly TimeSpan LongestReboot = TimeSpan.FromMinutes(10);

    /// <summary>For a machine that is added to a running cluster. It may be a successor, which the cluster lacks.</summary>
    private static readonly TimeSpan FirstReport = TimeSpan.FromSeconds(20);

    /// <summary>As last written, however old; null when the API is down.</summary>
    public Host? Host { get; init; }

    public DateTimeOffset? HeardAt { get; init; }

    /// <summary>What it answered over ssh; null when it was not asked.</summary>
    public AskedMachine? Asked { get; init; }

    /// <summary>Whether Daytwo has just changed it, or does so now. Waiting for a drain is no such work.</summary>
    public bool IsBusy { get; init; }

    /// <summary>Whether it is expected to be silent: it reboots, leaves its pool, or has only just been described.</summary>
    public bool IsExcused { get; init; }

    /// <summary>Whether a command holds the control plane's Lease that may be wiping this machine, or setting it up.</summary>
    public bool MayBeInRepair { get; init; }

    /// <summary>Whether a node pool has started it, so that it is not in the spec.</summary>
    public bool IsOfPool { get; init; }

    /// <summary>The findings of a fresh checkup; null when there is none.</summary>
    public HostHealth? Health { get; init; }

    /// <summary>All machines by name: those that the API has, and those that were asked over ssh.</summary>
    public static IReadOnlyList<MachineEvidence> Of(ClusterObjects seen, DateTimeOffset now)
    {
        var asked = seen.Asked.ToDictionary(machine => machine.Name, StringComparer.Ordinal);
        var beats = seen.Heartbeats.Items.ToDictionary(lease => lease.Metadata.Name, lease => lease.Spec.RenewTime, StringComparer.Ordinal);
        // A task that its agent has not begun explains nothing, and a repair is the result of a fault.
        var tasks = seen.HostTasks.Items
            .Where(task => !Operations.IsRepair(task))
            .Where(task => task.Status.State == HostTaskState.Running && TaskFollower.EndOf(task, now) is null)
            .ToLookup(task => task.Metadata.Name);
        var pooled = seen.NodeClaims.Items.Select(claim => claim.Metadata.Name).ToHashSet(StringComparer.Ordinal);
        var upgraded = seen.NodeUpgrades.Items
            .SelectMany(upgrade => upgrade.Status.Working ?? [])
            .Where(host => host.UpdatedAt + MachineConcerns.Patience > now)
            .Select(host => host.Name)
            .ToHashSet(StringComparer.Ordinal);
        var leaving = seen.Leaving.ToHashSet(StringComparer.Ordinal);
        var hasOperator = OperatorState.Of(seen, now).State != OperatorPresence.Absent;
        var command = CommandLease.Holder(seen.ControlPlaneLease, now)?.Kind;
        var isRepairing = command is OperationKind.Apply or OperationKind.Replace or OperationKind.Remove;
        var isInstalling = seen.Hosts.Items.All(host => !(host.Metadata.CreationTimestamp + HostOrders.ReportTimeout < now));
        var machines = seen.ApiFailure is null
            ? seen.Hosts.Items.Select(Reported)
            : seen.Asked.Select(machine => new MachineEvidence(machine.Name, machine.Role, Hearing.NoApi)
            {
                Asked = machine,
                Health = machine.Health,
            });
        return [.. machines.OrderBy(machine => machine.Name, StringComparer.Ordinal)];

        MachineEvidence Reported(Host host)
        {
            var name = host.Metadata.Name;
            var (beat, answer) = (beats.GetValueOrDefault(name), asked.GetValueOrDefault(name));
            var (hearing, heardAt) = Hear(host, beat, hasOperator, now);
            var isFresh = hearing == Hearing.Heard && (AgentSilence.Beats(host, beat) || seen.Heartbeats.Missing is not null);
            var recent = tasks[name].Where(task => task.Metadata.CreationTimestamp + LongestReboot > now).ToArray();
            var isRebooting = recent.Any(task => task.Spec.Reboot is not null);
            var mayBeInRepair = isRepairing && host.Status.Role == HostRole.Controller;
            var grace = isInstalling || pooled.Contains(name) ? HostOrders.ReportTimeout : FirstReport;
            var isNew = hearing == Hearing.NeverReported && !mayBeInRepair && !(host.Metadata.CreationTimestamp + grace < now);
            return new MachineEvidence(name, host.Status.Role, hearing)
            {
                Host = host,
                HeardAt = heardAt,
                Asked = answer,
                Health = isFresh ? host.Status.Health : answer?.Health,
                IsBusy = recent.Length > 0 || (hasOperator && upgraded.Contains(name)),
                IsExcused = isRebooting || isNew || leaving.Contains(name),
                MayBeInRepair = mayBeInRepair,
                IsOfPool = pooled.Contains(name),
            };
        }
    }

    private static (Hearing, DateTimeOffset?) Hear(Host host, DateTimeOffset? beat, bool hasOperator, DateTimeOffset now)
    {
        if (AgentSilence.Of(host, beat) is not var (heard, deadline))
        {
            return (Hearing.NeverReported, null);
        }

        if (heard > now + AgentSilence.ClockTolerance)
        {
            return (Hearing.ClockAhead, heard);
        }

        // The operator sees each heartbeat arrive, so it can tell a slow clock from silence. It also helps who may not read heartbeats.
        var verdict = host.Status.Conditions?
            .FirstOrDefault(condition => hasOperator && condition is { Type: ConditionTypes.Reporting, Status: "False" });
        var isSilentForOperator = beat is null && verdict?.Reason == AgentSilence.Silent && verdict.LastTransitionTime >= heard;
        if (deadline > now && !isSilentForOperator)
        {
            return (Hearing.Heard, heard);
        }

        return (verdict?.Reason == AgentSilence.ClockBehind ? Hearing.ClockBehind : Hearing.Silent, heard);
    }
}
