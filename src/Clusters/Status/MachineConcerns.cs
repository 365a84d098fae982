using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Display;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Health;

namespace Daytwo.Status;

/// <summary>What is wrong with one machine, from fresh evidence.</summary>
internal static class MachineConcerns
{
    private const string KeepTime = "let chrony or systemd-timesyncd keep the time on it";

    public static IEnumerable<Concern> Of(MachineHealth machine)
    {
        if (machine.MayBeAway)
        {
            return [];
        }

        // Its services are kept from starting, so no restart would help.
        if (machine is { Hearing: Hearing.Heard, Host.Status.SealedFiles.RebuildUnfinished: true })
        {
            const string Advice = ". If a restore began it, repeat that instead";
            var command = new MachineAdvice(IsAdopted: true).Replace(machine.Name);
            return [About(machine, ConcernReasons.RebuildUnfinished, "its rebuild is not finished", Advice, command)];
        }

        var failed = machine.Faults.Where(part => part.State == PartState.Failed);
        // An answer over ssh is of this moment, and has no history.
        var faults = failed.Select(part => Of(machine, part) with { Since = machine.Hearing == Hearing.Heard ? part.Fault!.Since : null });
        Concern?[] found = [Absence(machine), .. faults, .. Reported(machine)];
        return found.OfType<Concern>();
    }

    private static Concern Of(MachineHealth machine, PartHealth failed)
    {
        var fault = failed.Fault!;
        if (failed.Work is not null)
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

    private static Concern? Absence(MachineHealth machine)
    {
        if (machine.Asked is { Failure: { } failure } && machine.Hearing != Hearing.Heard)
        {
            if (machine.Asked.IsReached)
            {
                var state = $"it answers ssh, and cannot say how its services are: {failure.TrimEnd('.')}";
                return About(machine, ConcernReasons.NoEvidence, state, "", "daytwo cluster check --spec cluster.yaml");
            }

            var finding = $"it cannot be asked over ssh: {failure.TrimEnd('.')}";
            var advice = $". {Remedies.IfOff(machine)}. {Remedies.IfLost(machine)}";
            return About(machine, ConcernReasons.Unreachable, finding, advice, Remedies.Reach(machine)) with { Since = machine.HeardAt };
        }

        if (machine.Asked is { ClockOffset: var offset } && offset.Duration() > AgentSilence.ClockTolerance)
        {
            return WrongClock(machine, $"{Human.Duration(offset.Duration())} {(offset > TimeSpan.Zero ? "ahead" : "behind")}");
        }

        return machine.Hearing switch
        {
            // Over ssh its clock is right, so the agent has not reported since the clock was corrected.
            Hearing.ClockAhead when machine.Asked is not null => Silent(machine, "its agent has not reported since its clock was set back"),
            Hearing.ClockAhead => WrongClock(machine, "ahead"),
            Hearing.ClockBehind => WrongClock(machine, "behind"),
            Hearing.NeverReported when machine.MayBeInRepair => About(
                machine, ConcernReasons.NeverReported, "a command is setting it up, and it does not work yet", "", "daytwo status"),
            Hearing.NeverReported => About(
                machine, ConcernReasons.NeverReported, "no agent has ever reported from it", "", "daytwo install --spec cluster.yaml"),
            Hearing.Silent => Silent(machine, $"its agent has not reported since {machine.HeardAt:u}") with { Since = machine.HeardAt },
            _ => null,
        };
    }

    private static Concern Silent(MachineHealth machine, string finding)
    {
        if (machine.MayBeInRepair)
        {
            const string Wait = ". A command is changing the control plane, and may have stopped it: ask again after the command has finished";
            return About(machine, ConcernReasons.Silent, finding, Wait, "daytwo status");
        }

        // A machine that is not known to be on is more likely off, and a pool replaces its workers.
        if (machine is { Asked: not null, IsOfPool: false } && InvalidCertificate(machine) is { } invalid)
        {
            var lockedOut = $". The machine answers over ssh, and by its last report a certificate {invalid}, which may lock the "
                + "agent out. If it is still silent after the rescue, restart the service daytwo-agent";
            return About(machine, ConcernReasons.Silent, finding, lockedOut, Remedies.Rescue);
        }

        var advice = machine.Asked is null
            ? $": the machine is off or cut off, or the agent does not run. {Remedies.IfOff(machine)}. {Remedies.IfLost(machine)}"
            : ". The machine answers over ssh, so the agent hangs or cannot reach the API";
        return About(machine, ConcernReasons.Silent, finding, advice, Remedies.RestartAgent(machine));
    }

    private static string? InvalidCertificate(MachineHealth machine)
    {
        var status = machine.Host?.Status;
        if (status?.CertificatesExpireAt is { } end && end < machine.Now)
        {
            return $"expired at {end:u}";
        }

        var start = status?.Certificates?.Max(certificate => (DateTimeOffset?)certificate.ValidFrom);
        return start > machine.Now ? $"is not valid before {start:u}" : null;
    }

    private static Concern WrongClock(MachineHealth machine, string how) =>
        About(machine, ConcernReasons.WrongClock, $"its clock is {how}", $": {KeepTime}", Remedies.ShowClock(machine));

    /// <summary>What the conditions of its report add to the checkup.</summary>
    private static IEnumerable<Concern> Reported(MachineHealth machine)
    {
        // Once etcd is full no machine can report any more. So its last words count, although they are old.
        if (machine.Failing(ConditionTypes.EtcdHealthy) is { } etcd)
        {
            yield return Described(machine, ConcernReasons.EtcdUnhealthy, etcd) with { Part = "etcd database" };
        }

        if (machine.Hearing != Hearing.Heard)
        {
            yield break;
        }

        if (machine.State == PartState.Failed && !machine.Faults.Any())
        {
            yield return Described(machine, ConcernReasons.NotReady, machine.Failing(ConditionTypes.Ready)!);
        }

        if (machine.Failing(ConditionTypes.PodNetwork) is { } pods)
        {
            yield return Described(machine, ConcernReasons.PodNetwork, pods);
        }
    }

    private static Concern Described(MachineHealth machine, string reason, Condition failing) =>
        Concern.Quoting(Kinds.Hosts.Type.Kind, machine.Name, failing) with { Reason = reason };

    private static Concern About(MachineHealth machine, string reason, string finding, string advice, string command) =>
        new(Kinds.Hosts.Type.Kind, machine.Name, finding, command) { Reason = reason, Advice = advice };
}
