using Daytwo.AgentApi.Tasks;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Stages;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Takes the results of tasks into the status, which is written before they are deleted.</summary>
internal static class EndedTasks
{
    public static Decision<NodeUpgradeStatus, MachineEffect> Record(UpgradeSeen seen, IReadOnlyList<HostTask> ended, DateTimeOffset wall)
    {
        var (status, notices) = (seen.Upgrade.Status, new List<Notice>());
        foreach (var task in ended)
        {
            var end = TaskFollower.Follow(task, seen.Hosts, seen.HasTurn, wall).End!;
            if (RunChecks.IsCheck(task.Spec))
            {
                status = RecordCheck(status, task, end, wall);
            }
            else if (task.Spec.TrySettings is not null)
            {
                status = SettingsGate.Record(seen, Without(status, task), task, end, wall);
            }
            else if (task.Spec.Rehearse is not null)
            {
                var done = RehearsalGate.Record(task, end, seen.Upgrade, wall);
                status = Without(status, task) with { Rehearsal = end.Kind == TaskEnding.Obsolete ? null : done };
            }
            else if (task.Spec.Trial is not null && end.Kind == TaskEnding.Unanswered)
            {
                // It has changed nothing, and is ordered again when the machine is back.
                status = Without(status, task);
            }
            else if (task.Status.System is { Refused: true, NeedsCheck: true } && end.Kind != TaskEnding.Obsolete)
            {
                status = RecordLapsedCheck(status, task, end, wall);
            }
            else if (end.Kind != TaskEnding.Obsolete)
            {
                (status, var notice) = Record(seen, status, task, end, wall);
                notices.Add(notice);
            }
        }

        return new Decision<NodeUpgradeStatus, MachineEffect>(
            status, UpgradeEffect.Together([.. ended.Select(task => new MachineEffect.Clear(task))]), null, notices);
    }

    private static (NodeUpgradeStatus Status, Notice Notice) Record(
        UpgradeSeen seen, NodeUpgradeStatus status, HostTask task, TaskEnd end, DateTimeOffset wall)
    {
        var (host, difference) = (task.Metadata.Name, SameReleases.Difference(status.Digests, task));
        var message = difference ?? end.Message;
        var succeeded = end.Kind == TaskEnding.Succeeded;
        if (!succeeded && task.Spec.MigrateFor is not null)
        {
            message += $". To leave stored objects as they are, add '{UpgradeRoute.SkipMigration}' to spec.acknowledge";
        }

        var isOvertaken = (status.Trial?.Stage == TrialStage.Undoing && task.Spec.Trial?.Step != TrialStep.Undo)
            || (task.Spec.CoreDNS is { } tried && tried != seen.Upgrade.Spec.CoreDNS);
        var entry = MachineWork.Entry(status, host, wall);
        var step = Outdated.UnitOf(task.Spec) ?? MachineVisit.StepOf(task.Spec);
        entry = entry with
        {
            UpdatedAt = end.At,
            Message = message,
            Done = succeeded && step is not null ? [.. entry.Done ?? [], step] : entry.Done,
            // A machine that cannot go back at the first try needs a person.
            Previous = succeeded || task.Spec.System?.Step == SystemStep.Test ? entry.Previous : null,
        };
        status = status with
        {
            Working = [.. (status.Working ?? []).Where(working => working.Name != host), entry],
            Failure = (succeeded && difference is null) || isOvertaken ? status.Failure : seen.Failure(host, message),
            Digests = SameReleases.Note(status.Digests, task),
            MigratedFor = succeeded && task.Spec.MigrateFor is { } release ? release : status.MigratedFor,
            CoreDNS = succeeded && task.Spec.CoreDNS is { } coreDns ? coreDns : status.CoreDNS,
        };
        if (RunScope.IsTested(seen.Upgrade.Spec) || task.Spec.System is not null)
        {
            var isCordoned = seen.Cordoned.Any(node => node.Metadata.Name == host);
            status = status with { Run = status.Run?.With(host, machine => MachineVisit.Record(machine, task, end, isCordoned, wall)) };
        }

        var events = TaskKind.OfAny(task.Spec).Events;
        return (status, succeeded && difference is null
            ? Notice.Normal(events.Succeeded, events.Action, $"{host}: {message}")
            : Notice.Warning("UpgradeFailed", "Upgrade", $"{host}: {message}"));
    }

    /// <summary>A check changes nothing, so its machine has not begun, and its failure does not stop the upgrade for good.</summary>
    private static NodeUpgradeStatus RecordCheck(NodeUpgradeStatus status, HostTask task, TaskEnd end, DateTimeOffset wall) =>
        Without(status, task) with
        {
            Run = status.Run is { } run && end.Kind != TaskEnding.Obsolete ? RunChecks.Record(run, task, end, wall) : status.Run,
        };

    /// <summary>No package has changed, so the machine ends its turn without them, and has another one after the next check.</summary>
    private static NodeUpgradeStatus RecordLapsedCheck(NodeUpgradeStatus status, HostTask task, TaskEnd end, DateTimeOffset wall)
    {
        var name = task.Metadata.Name;
        var run = status.Run?.With(name, machine => machine with { Checked = false, Outdated = false });
        return status with { Run = run is null ? null : RunChecks.TryAgainLater(run, name, end.Message, wall) };
    }

    private static NodeUpgradeStatus Without(NodeUpgradeStatus status, HostTask task) => status with
    {
        Working = status.Working?.Where(host => host.Name != task.Metadata.Name).ToArray() is [_, ..] others ? others : null,
    };
}
