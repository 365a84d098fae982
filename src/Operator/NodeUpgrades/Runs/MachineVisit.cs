using Daytwo.AgentApi.Tasks;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.NodeUpgrades.Runs;

/// <summary>What is known of a machine that has its turn. <see cref="Stages.TurnStages"/> says what comes next.</summary>
/// <param name="Test">Says what the machine has to show after its change.</param>
public sealed record MachineVisit(NodeUpgradeSpec Spec, Host Host, UpgradingHost Progress, Func<MachineTest> Test)
{
    private const string Updated = "packages";
    private const string Rebooted = "reboot";
    private const string Tested = "test";

    private static readonly TimeSpan UsualRebootLimit = TimeSpan.FromMinutes(15);

    /// <summary>Null when no run covers the machine, so that only its programs change.</summary>
    public RunMachine? Entry { get; init; }

    /// <inheritdoc cref="UpgradeRun.Packages"/>
    public IReadOnlyDictionary<string, string>? Packages { get; init; }

    /// <summary>Null when none is left.</summary>
    public Outdated? NextProgram { get; init; }

    /// <summary>Null when the machine has none.</summary>
    public Node? Node { get; init; }

    /// <summary>Null when no pod has to leave.</summary>
    public Drain? Drain { get; init; }

    /// <summary>The control plane, which must work before a reboot. Empty in an upgrade, whose gate asks before the turn begins.</summary>
    public IReadOnlyList<Host> Peers { get; init; } = [];

    /// <summary>Whether the test waits until the machine reports that it works. An upgrade leaves that verdict to the test.</summary>
    public bool AwaitsHealth { get; init; }

    /// <summary>For each wait, from the end of the last step.</summary>
    public TimeSpan WaitLimit { get; init; } = TimeSpan.FromMinutes(5);

    public static MachineVisit Of(UpgradeSeen seen, Host host, UpgradingHost progress) =>
        new(seen.Upgrade.Spec, host, progress, () => NetworkTest.Of(host, seen))
        {
            Entry = seen.Upgrade.Status.Run.Machine(host.Metadata.Name),
            Packages = seen.Upgrade.Status.Run?.Packages,
        };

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

    public MachineEffect TestOrder() =>
        new MachineEffect.Order(Host, new HostTaskSpec { System = new() { Step = SystemStep.Test, Test = Test() } });

    /// <summary>The visit after a task that has succeeded, for a caller that keeps no status.</summary>
    public MachineVisit After(HostTaskSpec task, TaskEnd end, DateTimeOffset wall) => this with
    {
        Entry = Record(Entry!, new HostTask { Spec = task }, end, isCordoned: false, wall),
        Progress = Progress with
        {
            Done = [.. Progress.Done ?? [], StepOf(task) ?? TaskKind.OfAny(task).Events.Action],
            UpdatedAt = wall,
            BootID = task.Reboot?.BootID ?? Progress.BootID,
        },
    };
}
