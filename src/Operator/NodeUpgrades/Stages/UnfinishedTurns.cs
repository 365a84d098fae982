using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>The stage that takes machines through <see cref="TurnStages"/>. The stages after it only choose whose turn begins.</summary>
internal static class UnfinishedTurns
{
    /// <summary>A machine that was changed and has not passed its test goes before all others, even before a canary.</summary>
    public static StageStep Next(StageView view)
    {
        Host[] untested = [.. view.Turns.Waiting.Where(host => view.Turns.IsUntested(host.Metadata.Name))];
        return untested.Length > 0 ? view.Turns.Begin(untested) : new StageStep.Done();
    }

    public static void Continue(StageView view, bool isReached)
    {
        var work = view.Work;
        foreach (var host in work.Idle)
        {
            if (view.Plan.Unchanged(host) is { } part)
            {
                work.LimitAttempts(host, part);
            }
            else if (work.Failure is null && MachineVisit.HasBegun(host) && view.Seen.Nodes.All(node => node.Metadata.Name != host.Name))
            {
                ContinueWithoutNode(view, host);
            }
        }

        foreach (var node in view.Seen.Cordoned.Where(node => !work.Has(node.Metadata.Name)))
        {
            // One that has stayed cordoned after a failure waits for what comes before all workers.
            var isAtWork = view.Status.Working?.Any(host => host.Name == node.Metadata.Name) == true;
            if (work.Failure is { } failure)
            {
                GiveUp(view, node, failure);
            }
            else if (isAtWork || isReached)
            {
                ContinueCordoned(view, node);
            }
        }
    }

    private static void ContinueWithoutNode(StageView view, UpgradingHost host)
    {
        if (TurnStages.Next(Visit(view, host.Name), view.Wall) is { } step)
        {
            view.Work.Take(host, step);
        }
    }

    private static void ContinueCordoned(StageView view, Node node)
    {
        var (name, seen, plan) = (node.Metadata.Name, view.Seen, view.Plan);
        // An edit may give a worker that is at work a release that the control plane does not have yet, or that is refused.
        var next = plan.Workers.GetValueOrDefault(name);
        if (next is not null && (plan.ControlPlane.Count > 0 || plan.Refusal is not null))
        {
            return;
        }

        var drain = seen.Drains[name] with { Pods = PodDestinations.Movable(name, seen.Drains[name].Pods, seen.Nodes) };
        var visit = Visit(view, name) with { Node = node, Drain = drain, NextProgram = next };
        var step = TurnStages.Next(visit, view.Wall)!;
        if (step.Fault is { } fault)
        {
            view.Work.Fail(name, fault);
        }

        view.Work.Take(step.Effect is MachineEffect.Order && next is not null ? WithWayBack(visit.Progress, next) : visit.Progress, step);
    }

    private static UpgradingHost WithWayBack(UpgradingHost progress, Outdated next)
    {
        var previous = progress.Previous?.ToDictionary() ?? [];
        previous.TryAdd(next.Program, $"v{next.Running}");
        return progress with { Previous = previous };
    }

    /// <summary>Programs are rolled back. Packages are not, so a worker that has not passed its test gets no pods.</summary>
    private static void GiveUp(StageView view, Node node, UpgradeFailure failure)
    {
        var name = node.Metadata.Name;
        if (failure.Host == name && view.Plan.GoingBack(name, Visit(view, name).Progress.Previous) is { } back)
        {
            var order = new MachineEffect.Order(back.Host, back.Order);
            view.Work.Take(name, new WorkerStep(order, $"rolling back {back.Program} to v{back.Target}"));
        }
        else if (!view.Turns.IsUntested(name))
        {
            view.Work.Take(name, new WorkerStep(new UpgradeEffect.Uncordon(node), "uncordoned"));
        }
    }

    /// <summary>A Node may outlive its Host.</summary>
    private static MachineVisit Visit(StageView view, string name) =>
        MachineVisit.Of(view.Seen, view.Seen.HostNamed(name) ?? new Host(), MachineWork.Entry(view.Status, name, view.Wall));
}
