using Daytwo.Blockers;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Runtime.Conditions;

namespace Daytwo.Operator.Health;

/// <summary>How a machine is at one moment. What it said before it fell silent is not part of that.</summary>
public sealed record MachineHealth(string Name, HostRole? Role, Hearing Hearing, DateTimeOffset Now)
{
    /// <summary>As last written, however old; null when the API is down.</summary>
    public Host? Host { get; init; }

    public DateTimeOffset? HeardAt { get; init; }

    /// <summary>What it answered over ssh; null when it was not asked.</summary>
    public AskedMachine? Asked { get; init; }

    /// <summary>The findings of a fresh checkup; null when there is none.</summary>
    public HostHealth? Checkup { get; init; }

    /// <summary>Null when Daytwo does nothing with the machine as a whole.</summary>
    public PlannedWork? Work { get; init; }

    /// <summary>Whether a command holds the control plane's Lease that may be wiping this machine, or setting it up.</summary>
    public bool MayBeInRepair { get; init; }

    /// <summary>Whether a node pool has started it, so that it is not in the spec.</summary>
    public bool IsOfPool { get; init; }

    /// <summary>Whether Daytwo has not built its cluster.</summary>
    public bool IsAdopted { get; init; }

    public bool MayBeAway => Work?.TakesMachineAway == true;

    /// <summary>Whether it is heard, and is neither new, nor leaving, nor being changed.</summary>
    public bool IsSettled => Hearing == Hearing.Heard && Work is null && Host?.Metadata.CreationTimestamp + NodeHealth.Joining < Now;

    /// <summary>Whether its agent would not answer a task. One whose clock is ahead still does.</summary>
    public bool IsSilent => Hearing is not (Hearing.Heard or Hearing.ClockAhead) || Host?.Metadata.Unreadable is not null;

    /// <summary>Whether it is heard, or has been silent no longer than for a reboot. Such a machine is still waited for.</summary>
    public bool WasHeardLately => HeardAt + HostOrders.ReportTimeout > Now;

    /// <summary>The machine as a whole, as its agent sums it up in the condition Ready. Only one that is working is given work.</summary>
    public PartState State
    {
        get
        {
            if (IsSilent)
            {
                return MayBeAway ? PartState.Planned : PartState.Unknown;
            }

            if (Failing(ConditionTypes.Ready) is not { } ready)
            {
                return HasEvidence ? PartState.Working : PartState.Unknown;
            }

            return ready.Reason == HostReadyReasons.Changing || Work is not null ? PartState.Planned : PartState.Failed;
        }
    }

    /// <summary>Why the machine is not fit for work, or to do without another one; null when it is.</summary>
    public string? Trouble => Blocker?.ToString();

    internal Blocker? Blocker
    {
        get
        {
            if (IsSilent)
            {
                return new(
                    Host?.Metadata.Unreadable ?? $"the agent of {Name} does not report; 'systemctl status daytwo-agent' there shows why");
            }

            if (Failing(ConditionTypes.Ready) is { } ready)
            {
                return Blocker.On(Name, ready.Message);
            }

            return HasEvidence ? null : new($"the agent of {Name} has not said yet whether its services work");
        }
    }

    /// <summary>The worst state of the machine and its parts.</summary>
    public PartState Overall
    {
        get
        {
            if (MayBeAway)
            {
                return PartState.Planned;
            }

            if (Hearing != Hearing.Heard || !Faults.Any())
            {
                return State;
            }

            return Faults.All(part => part.State == PartState.Planned) ? PartState.Planned : PartState.Failed;
        }
    }

    /// <summary>What explains that <see cref="Overall"/> is planned; null when it is not, or when only the agent knows.</summary>
    public PlannedWork? Plan => Overall == PartState.Planned ? Work ?? Faults.FirstOrDefault()?.Work : null;

    /// <summary>The parts that a fresh checkup has found not to work.</summary>
    public IEnumerable<PartHealth> Faults => (Checkup?.Faults ?? []).Select(fault => PartHealth.Of(fault, Now));

    /// <summary>A report says Ready or not. Unknown is from the time when the agent was silent, and stays until its next report.</summary>
    private bool HasEvidence => Checkup is not null || (Host is not null && !HostDecisions.IsMarkedSilent(Host));

    /// <summary>By its Host alone, into which the operator writes what the heartbeat shows. It knows of no planned work.</summary>
    public static MachineHealth Of(Host host, DateTimeOffset now) => Of(host, beat: null, hasOperator: true, now);

    /// <param name="beat">When the agent last renewed its Lease; null when it has none, or that was not read.</param>
    public static MachineHealth Of(Host host, DateTimeOffset? beat, bool hasOperator, DateTimeOffset now)
    {
        var (hearing, heardAt) = AgentSilence.Hear(host, beat, hasOperator, now);
        return new MachineHealth(host.Metadata.Name, host.Status.Role, hearing, now) { Host = host, HeardAt = heardAt };
    }

    /// <param name="folder">Asks about the disk of this folder, and not about the program.</param>
    public PartHealth Part(string program, string? folder = null) =>
        Faults.FirstOrDefault(part => part.Program == program && part.Fault!.Folder == folder)
        ?? new PartHealth(program, Checkup is null ? PartState.Unknown : PartState.Working);

    /// <summary>A condition of its last report, however old, if that is False.</summary>
    public Condition? Failing(string type) =>
        Host?.Status.Conditions?.FirstOrDefault(condition => condition.Type == type && condition.Status == ConditionStatus.False);
}

public static class HostHealthExtensions
{
    /// <inheritdoc cref="MachineHealth.Of(Host, DateTimeOffset)"/>
    public static MachineHealth Health(this Host host, DateTimeOffset now) => MachineHealth.Of(host, now);
}
