using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>Whichever stage gave a task, its machine is at work until the task has ended and the machine has reported.</summary>
internal static class RunningTasks
{
    public static void Follow(StageView view)
    {
        foreach (var task in view.Seen.Tasks)
        {
            Follow(view, task);
        }

        // What a machine did is in its report a moment later; until then it would do it again.
        foreach (var host in view.Work.Idle.Where(host => !HasReported(view, host)))
        {
            var wakeAt = host.UpdatedAt > view.Wall ? host.UpdatedAt : view.Wall + HostOrders.ReportTimeout;
            view.Work.Take(host, new WorkerStep(null, host.Message ?? "", wakeAt));
        }
    }

    private static void Follow(StageView view, HostTask task)
    {
        var (name, followed) = (task.Metadata.Name, TaskFollower.Follow(task, view.Seen.Hosts, view.Seen.HasTurn, view.Wall));
        var deadline = MachineVisit.RebootDeadline(task, view.Spec);
        if (deadline <= view.Wall)
        {
            view.Work.Fail(name, "it has not come back from its reboot in time (spec.rebootTimeout); look at its console");
        }

        var wakeAt = deadline > view.Wall ? Moments.Earliest(followed.WakeAt, deadline) : followed.WakeAt;
        view.Work.Take(name, new WorkerStep(followed.Effect, task.Status.Message ?? "waits for its agent", wakeAt));
    }

    private static bool HasReported(StageView view, UpgradingHost host)
    {
        if (host.UpdatedAt is not { } updated)
        {
            return true;
        }

        // Times are whole seconds, so a report from the task's last second may be older than its result.
        var reported = view.Seen.HostNamed(host.Name)!.Status.ReportedAt;
        var mayBeOlder = reported == updated && view.Plan.Unchanged(host) is not null;
        return reported >= updated && updated <= view.Wall && !mayBeOlder;
    }
}
