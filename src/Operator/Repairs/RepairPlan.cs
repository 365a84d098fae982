using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Pools;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.Repairs;

/// <summary>Which step comes next for an unhealthy worker, and when. It has two witnesses: the Node, and the agent beside it.</summary>
internal sealed class RepairPlan(RepairSeen seen, RepairStatus status, DateTimeOffset wall)
{
    /// <summary>How long an attempt counts towards <see cref="MaxAttempts"/>.</summary>
    public static readonly TimeSpan Memory = TimeSpan.FromDays(1);

    /// <summary>Of each step. One that is needed more often does not cure the fault.</summary>
    private const int MaxAttempts = 3;

    private static readonly TimeSpan UsualAfter = TimeSpan.FromMinutes(5);

    /// <summary>EC2 gives an instance four minutes to shut down before it resets it, and the boot follows.</summary>
    private static readonly TimeSpan UsualRebootTimeout = TimeSpan.FromMinutes(6);

    /// <summary>Nodes that were cut off together turn NotReady within this time, and only then is the outage known.</summary>
    private static readonly TimeSpan ShortestWait = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan ReadyAfterRestart = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan ReadyAfterReboot = TimeSpan.FromMinutes(2);

    private readonly bool _isSilent = seen.Host.Health(wall).IsSilent;
    private readonly RepairAttempt? _last = LastAttempt(status);

    /// <summary>When the next step may be taken. The last one must be complete.</summary>
    public DateTimeOffset DueAt => _last?.CompletedAt is { } completed ? completed.AddSafely(WaitAfter(_last.Step)) : FirstStepAt();

    /// <summary>The mildest step that was not tried yet; null when none is left.</summary>
    public RepairStep? Next => Enum.GetValues<RepairStep>()
        .Where(step => !(step <= _last?.Step) && IsPossible(step) && Count(step) < MaxAttempts)
        .Min(step => (RepairStep?)step);

    /// <summary>Why no step is left, and what a person can do.</summary>
    public string DeadEnd
    {
        get
        {
            if (seen.MayUseCloud)
            {
                return $"its pool has lost {FailedWorker.Most} workers within a day; 'kubectl delete nodeclaim {seen.Name}' replaces it anyway";
            }

            return _isSilent
                ? $"its agent does not answer. Start the machine, or make sure that it is off and run 'daytwo fence {seen.Name} --is-off'"
                : "no step is left to try; 'journalctl --unit=kubelet' there shows more";
        }
    }

    public string Evidence
    {
        get
        {
            var faults = string.Join("; ", (seen.Host.Status.Health?.Faults ?? []).Select(HostFaultText.Of).DefaultIfEmpty("no fault"));
            var earlier = _last is null ? "" : $", also after {Describe(_last.Step)}";
            return $"{seen.Symptom} since {status.UnhealthySince:u}{earlier}, and its agent {(_isSilent ? "is silent" : $"reports: {faults}")}";
        }
    }

    /// <summary>The last attempt since the worker was healthy.</summary>
    public static RepairAttempt? LastAttempt(RepairStatus? status) =>
        status?.Attempts is [.., var last] && last.At >= status.UnhealthySince ? last : null;

    /// <summary>Why the pool should replace a worker; null when it should not.</summary>
    public static string? GivenUp(Host? host) =>
        LastAttempt(host?.Status.Repair) is { Step: RepairStep.Replace } attempt ? attempt.Evidence : null;

    public static string Describe(RepairStep step) => step switch
    {
        RepairStep.Restart => "a restart of its service",
        RepairStep.Reboot => "a reboot",
        RepairStep.RebootInstance => "a reboot through EC2",
        _ => "a replacement",
    };

    /// <returns>Null for a replacement, which the pool carries out when it reads the attempt.</returns>
    public MachineEffect? EffectOf(RepairAttempt attempt) => attempt.Step switch
    {
        RepairStep.Restart => new MachineEffect.Order(seen.Host, new() { Restart = new() { Unit = FaultyUnit() } }),
        RepairStep.Reboot => new MachineEffect.Order(seen.Host, new() { Reboot = new() { BootID = seen.Host.Status.BootID ?? "" } }),
        RepairStep.RebootInstance when seen.MayUseCloud => new RebootInstance(attempt),
        _ => null,
    };

    /// <summary>A machine that dies has been silent for a while before its Node shows it. That time counts.</summary>
    private DateTimeOffset FirstStepAt()
    {
        var unnoticed = _isSilent && seen.Node?.Status?.Ready != true ? Kinds.HeartbeatDuration : TimeSpan.Zero;
        var wait = (seen.Policy?.After ?? UsualAfter) - unnoticed;
        return (status.UnhealthySince ?? wall).AddSafely(wait > ShortestWait ? wait : ShortestWait);
    }

    private TimeSpan WaitAfter(RepairStep step)
    {
        var boot = seen.Policy?.RebootTimeout ?? UsualRebootTimeout;
        return step switch
        {
            RepairStep.Restart => ReadyAfterRestart,
            RepairStep.Reboot => ReadyAfterReboot,
            _ => _isSilent ? boot : boot + ReadyAfterReboot,
        };
    }

    private bool IsPossible(RepairStep step)
    {
        var takesTasks = !_isSilent && seen.Task is null;
        return step switch
        {
            RepairStep.Restart => takesTasks,
            RepairStep.Reboot => takesTasks && !seen.Machines.Balancers.Contains(seen.Name),
            RepairStep.RebootInstance => seen.MayUseCloud && (!takesTasks || _last is { Step: RepairStep.Reboot, Failure: not null }),
            _ => seen.MayUseCloud && LostWorkers() < FailedWorker.Most,
        };
    }

    private int Count(RepairStep step) => (status.Attempts ?? []).Count(attempt => attempt.Step == step && attempt.At + Memory > wall);

    /// <summary>A pod that kills each of its machines would otherwise do so for ever.</summary>
    private int LostWorkers() => (seen.Pool?.Status.Failures ?? []).Count(failure => failure.At + Memory > wall);

    /// <summary>A kubelet needs containerd, so a fault of that comes first.</summary>
    private string FaultyUnit()
    {
        var faults = (seen.Host.Status.Health?.Faults ?? []).Where(fault => fault.Folder is null).ToArray();
        var program = faults.Any(fault => fault.Program == "containerd") ? "containerd" : "kubelet";
        var stopped = faults.Where(fault => fault.Program == program).Select(fault => fault.Unit);
        var running = (seen.Host.Status.Programs ?? []).Where(one => one.Name == program).Select(one => one.Unit);
        return stopped.Concat(running).FirstOrDefault(unit => unit is not null) ?? $"{program}.service";
    }
}
