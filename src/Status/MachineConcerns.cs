using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Display;
using Daytwo.Operator.Hosts;

namespace Daytwo.Status;

/// <summary>What is wrong with one machine, from fresh evidence.</summary>
internal static class MachineConcerns
{
    /// <summary>How long Daytwo's own work excuses a part that does not work. With it, "well" is never wrong for a minute.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(45);

    private const string KeepTime = "let chrony or systemd-timesyncd keep the time on it";

    public static IEnumerable<Concern> Of(MachineEvidence machine, DateTimeOffset now)
    {
        if (machine.IsExcused)
        {
            return [];
        }

        var faults = (machine.Health?.Faults ?? []).Where(fault => !IsPlanned(fault, now));
        Concern?[] found = [Absence(machine), .. faults.Select(fault => Of(machine, fault, now)), .. Reported(machine)];
        return found.OfType<Concern>();
    }

    /// <summary>A machine that calls a fault planned is believed only as long as a restart usually takes.</summary>
    public static bool IsPlanned(HostFault fault, DateTimeOffset now) => IsPlannedWithin(fault, Patience, now);

    private static bool IsPlannedWithin(HostFault fault, TimeSpan limit, DateTimeOffset now) =>
        fault.Planned == true && (now - fault.Since)?.Duration() < limit;

    private static Concern Of(MachineEvidence machine, HostFault fault, DateTimeOffset now)
    {
        if (IsPlannedWithin(fault, Kinds.LongestRestart, now))
        {
            // Another restart would only begin it anew.
            const string Slow = "; Daytwo is changing this machine, which takes longer than usual";
            var log = Remedies.ShowLog(machine, fault.Unit ?? fault.Program);
            return About(machine, fault.Reason, HostFaultText.Of(fault), Slow, log) with { Part = fault.Program };
        }

        var advice = fault.Reason switch
        {
            HostFaultReasons.DiskFull or HostFaultReasons.DiskNearlyFull => "; make room on it",
            HostFaultReasons.DiskReadOnly => "; the kernel does that after an error of the disk, which 'dmesg' shows",
            HostFaultReasons.NoQuorum => "; check the network between them, port 2380",
            _ => "",
        };
        var part = fault.Folder is null ? fault.Program : $"{fault.Program} disk";
        return About(machine, fault.Reason, HostFaultText.Of(fault), advice, Remedies.For(machine, fault)) with { Part = part };
    }

    private static Concern? Absence(MachineEvidence machine)
    {
        if (machine.Asked is { Failure: { } failure } && machine.Hearing != Hearing.Heard)
        {
            var finding = $"it cannot be asked over ssh: {failure.TrimEnd('.')}";
            var advice = $". {Remedies.IfOff(machine)}. {Remedies.IfLost(machine)}";
            return About(machine, ConcernReasons.Unreachable, finding, advice, Remedies.Reach(machine));
        }

        if (machine.Asked is { ClockOffset: var offset } && offset.Duration() > AgentSilence.ClockTolerance)
        {
            return WrongClock(machine, $"{Human.Duration(offset.Duration())} {(offset > TimeSpan.Zero ? "ahead" : "behind")}");
        }

        return machine.Hearing switch
        {
            Hearing.ClockAhead => WrongClock(machine, "ahead"),
            Hearing.ClockBehind => WrongClock(machine, "behind"),
            Hearing.NeverReported when machine.MayBeInRepair => About(
                machine, ConcernReasons.NeverReported, "a command is setting it up, and it does not work yet", "", "daytwo status"),
            Hearing.NeverReported => About(
                machine, ConcernReasons.NeverReported, "no agent has ever reported from it", "", "daytwo install --spec cluster.yaml"),
            Hearing.Silent => Silent(machine),
            _ => null,
        };
    }

    private static Concern Silent(MachineEvidence machine)
    {
        var finding = $"its agent has not reported since {machine.HeardAt:u}";
        if (machine.MayBeInRepair)
        {
            const string Wait = ". A command is changing the control plane, and may have stopped it: ask again after the command has finished";
            return About(machine, ConcernReasons.Silent, finding, Wait, "daytwo status");
        }

        var advice = machine.Asked is null
            ? $": the machine is off or cut off, or the agent does not run. {Remedies.IfOff(machine)}. {Remedies.IfLost(machine)}"
            : ". The machine answers over ssh, so the agent hangs or cannot reach the API";
        return About(machine, ConcernReasons.Silent, finding, advice, Remedies.RestartAgent(machine));
    }

    private static Concern WrongClock(MachineEvidence machine, string how) =>
        About(machine, ConcernReasons.WrongClock, $"its clock is {how}", $": {KeepTime}", Remedies.ShowClock(machine));

    /// <summary>What the conditions of its report add to the checkup.</summary>
    private static IEnumerable<Concern> Reported(MachineEvidence machine)
    {
        var failed = (machine.Host?.Status.Conditions ?? []).Where(condition => condition.Status == "False").ToLookup(found => found.Type);
        var hasFaults = machine.Health?.Faults is { Count: > 0 };
        // Once etcd is full no machine can report any more. So its last words count, although they are old.
        if (failed[ConditionTypes.EtcdHealthy].FirstOrDefault() is { } etcd)
        {
            yield return Described(machine, ConcernReasons.EtcdUnhealthy, etcd.Message) with { Part = "etcd database" };
        }

        if (machine.Hearing != Hearing.Heard)
        {
            yield break;
        }

        var isExplained = hasFaults || machine.IsBusy;
        if (failed[ConditionTypes.Ready].FirstOrDefault() is { Reason: not HostReadyReasons.Changing } ready && !isExplained)
        {
            yield return Described(machine, ConcernReasons.NotReady, ready.Message);
        }

        if (failed[ConditionTypes.PodNetwork].FirstOrDefault() is { } pods)
        {
            yield return Described(machine, ConcernReasons.PodNetwork, pods.Message);
        }
    }

    private static Concern Described(MachineEvidence machine, string reason, string? problem) =>
        Concern.Described(Kinds.Hosts.Type.Kind, machine.Name, problem ?? "is not ready") with { Reason = reason };

    private static Concern About(MachineEvidence machine, string reason, string finding, string advice, string command) =>
        new(Kinds.Hosts.Type.Kind, machine.Name, finding + advice, command) { Reason = reason, Finding = finding };
}
