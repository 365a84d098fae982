using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.NodeUpgrades.Runs;

/// <summary>A machine's turn in a run: it is updated, rebooted and tested, in this order.</summary>
internal sealed record MachineVisit(UpgradeSeen Seen, Host Host, UpgradingHost Progress)
{
    private const string Updated = "packages";
    private const string Rebooted = "reboot";
    private const string Tested = "test";

    private static readonly TimeSpan UsualRebootLimit = TimeSpan.FromMinutes(15);

    private UpgradeRun? Run => Seen.Upgrade.Status.Run;

    private RunMachine? Entry => Run.Machine(Host.Metadata.Name);

    /// <summary>How <see cref="UpgradingHost.Done"/> names a task; null when it is no step of a visit.</summary>
    public static string? StepOf(HostTaskSpec task) => task switch
    {
        { System.Step: SystemStep.Update } => Updated,
        { Reboot: not null } => Rebooted,
        { System.Step: SystemStep.Test } => Tested,
        _ => null,
    };

    public static bool HasBegun(UpgradingHost progress) => progress.Done?.Any(step => step is Updated or Rebooted or Tested) == true;

    public static bool IsDue(RunMachine machine, Host host, NodeUpgradeSpec spec) =>
        machine.Outdated || machine.Untested || (!machine.Rebooted && RunScope.WantsReboot(spec, host));

    /// <summary>A power cut counts too, unless packages may have been installed after it.</summary>
    public static bool HasRebooted(Host host, UpgradingHost? progress) => progress?.Done?.Contains(Rebooted) == true
        || (progress?.BootID is { } first && first != host.Status.BootID && progress.Done?.Contains(Updated) != true);

    /// <summary>Why a machine gets no task now. That of a paused server would keep the Lease from all others.</summary>
    public static string? Obstacle(Host host, UpgradeRun? run, DateTimeOffset wall)
    {
        if (host.Spec.Paused)
        {
            return $"spec.paused of Host {host.Metadata.Name} is true";
        }

        var mayBeCured = run.Machine(host.Metadata.Name) is { Untested: true } && !host.Health(wall).IsSilent;
        return mayBeCured ? null : host.Health(wall).Trouble;
    }

    public static MachineEffect TestOf(Host host, UpgradeSeen seen) =>
        new MachineEffect.Order(host, new HostTaskSpec { System = new() { Step = SystemStep.Test, Test = NetworkTest.Of(host, seen) } });

    /// <returns>Null for other tasks than a reboot that has begun.</returns>
    public static DateTimeOffset? RebootDeadline(HostTask task, NodeUpgradeSpec spec) =>
        task is { Spec.Reboot: not null, Status.State: HostTaskState.Running }
            ? (task.Status.StartedAt ?? task.Metadata.CreationTimestamp) + (spec.RebootTimeout ?? UsualRebootLimit)
            : null;

    /// <summary>What the end of a task means for its machine.</summary>
    public static RunMachine Record(RunMachine machine, HostTask task, TaskEnd end, bool isCordoned, DateTimeOffset wall)
    {
        var (succeeded, found) = (end.Kind == TaskEnding.Succeeded, task.Status.System);
        if (found?.Note is { } note && machine.Note?.Contains(note, StringComparison.Ordinal) != true)
        {
            machine = machine with { Note = machine.Note is null ? note : $"{machine.Note}; {note}" };
        }

        return StepOf(task.Spec) switch
        {
            Updated when found?.Refused == true => machine,
            Updated => machine with { Outdated = !succeeded, Untested = true },
            Rebooted => machine with { Untested = true },
            Tested => machine with { Untested = !succeeded, TestedAt = ApiTime.Of(wall) },
            // A program that fails is rolled back by its machine.
            _ => machine with { Untested = machine.Untested || (succeeded && isCordoned) },
        };
    }

    /// <summary>The update or the reboot; null when neither is left.</summary>
    public WorkerStep? Change()
    {
        var spec = Seen.Upgrade.Spec;
        if (Entry is { Outdated: true } && spec.System is not null)
        {
            var update = new SystemOrder
            {
                Step = SystemStep.Update,
                Packages = Run!.Packages,
                Reboots = spec.Reboot != UpgradeReboot.Never,
            };
            return Order(new HostTaskSpec { System = update }, "updates packages");
        }

        if (Entry is not null && RunScope.WantsReboot(spec, Host) && !HasRebooted(Host, Progress))
        {
            return Order(new HostTaskSpec { Reboot = new RebootOrder { BootID = Host.Status.BootID! } }, "restarts");
        }

        return null;
    }

    /// <summary>Null when the machine has passed, and the next one may begin.</summary>
    public WorkerStep? Test(DateTimeOffset wall)
    {
        if (Entry is { Untested: true })
        {
            return new WorkerStep(TestOf(Host, Seen), "is tested");
        }

        var noticed = Progress.UpdatedAt + BalancerPause.Full;
        return HostOrders.NeedsTurn(Host) && HasBegun(Progress) && noticed > wall
            ? new WorkerStep(null, "waits until clients use it again", noticed)
            : null;
    }

    private WorkerStep Order(HostTaskSpec task, string message) => new(new MachineEffect.Order(Host, task), message);
}
