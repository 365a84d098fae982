using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Stages;
using Daytwo.Operator.NodeUpgrades.Trials;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Goes on with the machines that an upgrade has begun with.</summary>
internal sealed class StartedMachines
{
    private const int MostAttempts = 2;

    private readonly UpgradeSeen _seen;
    private readonly UpgradePlan _plan;
    private readonly DateTimeOffset _wall;
    private bool? _hasReachedMachines;

    private StartedMachines(UpgradeSeen seen, UpgradePlan plan, DateTimeOffset wall) => (_seen, _plan, _wall) = (seen, plan, wall);

    /// <summary>What happens on them, by name.</summary>
    public Dictionary<string, UpgradingHost> Working { get; } = new(StringComparer.Ordinal);

    /// <summary>What each does next.</summary>
    public List<MachineEffect> Effects { get; } = [];

    public DateTimeOffset? WakeAt { get; private set; }

    /// <summary>What stops the upgrade; null when nothing does.</summary>
    public UpgradeFailure? Stop { get; private set; }

    private NodeUpgradeStatus Status => _seen.Upgrade.Status;

    /// <summary>A missing description lets nothing begin, but must not keep a worker cordoned.</summary>
    private bool HasReachedMachines =>
        _hasReachedMachines ??= UpgradeProgress.HasReachedMachines(new StageView(_seen with { ClusterUnknown = null }, _plan, [], _wall));

    public static StartedMachines Continue(UpgradeSeen seen, UpgradePlan plan, DateTimeOffset wall)
    {
        var known = StandingFailure(seen);
        var faults = TrialCourse.GoesBack(seen.Upgrade.Status.Trial) ? null : UpgradeReport.TooManyFaults(seen);
        var started = new StartedMachines(seen, plan, wall) { Stop = known ?? faults };
        foreach (var task in seen.Tasks)
        {
            started.Follow(task);
        }

        foreach (var host in (started.Status.Working ?? []).Where(host => !started.Working.ContainsKey(host.Name)))
        {
            started.AfterTask(host);
        }

        foreach (var node in seen.Cordoned.Where(node => !started.Working.ContainsKey(node.Metadata.Name)))
        {
            started.ContinueWorker(node);
        }

        started.WakeAt = started.Stop == known ? started.WakeAt : wall;
        return started;
    }

    /// <summary>What is known of a machine; a new entry when it begins.</summary>
    public static UpgradingHost Entry(NodeUpgradeStatus status, string name, DateTimeOffset wall) =>
        status.Working?.FirstOrDefault(host => host.Name == name) ?? new UpgradingHost { Name = name, StartedAt = ApiTime.Of(wall) };

    public static UpgradeFailure Failure(UpgradeSeen seen, string host, string message) =>
        new() { Host = host, Message = message, Generation = seen.Upgrade.Metadata.Generation };

    /// <summary>A failure stands until its machine is replaced, or a new spec asks for another try. A paused spec asks for none.</summary>
    private static UpgradeFailure? StandingFailure(UpgradeSeen seen)
    {
        var status = seen.Upgrade.Status;
        var isRetry = status.Failure?.Generation != seen.Upgrade.Metadata.Generation && !seen.Upgrade.Spec.Paused;
        if (status.Failure is not { } failure || isRetry)
        {
            return null;
        }

        // The package that has cost this machine would cost the next one, too.
        if (seen.Upgrade.Spec.System is not null)
        {
            return failure;
        }

        var ready = status.Conditions?.FirstOrDefault(condition => condition is { Type: ConditionTypes.Ready, Reason: "MachineFailed" });
        return TaskFollower.IsReplaced(failure.Host, ready?.LastTransitionTime, seen.Hosts) ? null : failure;
    }

    private static bool IsSettled(UpgradeSeen seen, UpgradePlan plan, UpgradingHost host, TimeSpan settling, DateTimeOffset wall)
    {
        if (host.UpdatedAt is not { } updated || seen.Hosts.FirstOrDefault(found => found.Metadata.Name == host.Name) is not { } found)
        {
            return true;
        }

        // Times are whole seconds, so a report from the task's last second may be older than its result.
        if (found.Status.ReportedAt == updated && plan.Unchanged(host) is not null)
        {
            return false;
        }

        return found.Status.ReportedAt >= updated && updated + settling <= wall;
    }

    private void Follow(HostTask task)
    {
        var (name, followed) = (task.Metadata.Name, TaskFollower.Follow(task, _seen.Hosts, _seen.HasTurn, _wall));
        if (task.Status.State is null && HoldsUpUndo(name))
        {
            Take(name, new WorkerStep(new MachineEffect.Clear(task), "does not answer, so the others go first"));
            return;
        }

        Take(name, new WorkerStep(followed.Effect, task.Status.Message ?? "waits for its agent", followed.WakeAt));
        var deadline = MachineVisit.RebootDeadline(task, _seen.Upgrade.Spec);
        if (deadline <= _wall)
        {
            Stop ??= Failure(_seen, name, "it has not come back from its reboot in time (spec.rebootTimeout); look at its console");
        }
        else
        {
            WakeAt = Moments.Earliest(WakeAt, deadline);
        }
    }

    /// <summary>What a machine did is in its report a moment later; until then it would do it again.</summary>
    private void AfterTask(UpgradingHost host)
    {
        if (TaskFollower.IsReplaced(host.Name, host.StartedAt, _seen.Hosts) || HoldsUpUndo(host.Name))
        {
            return;
        }

        var settling = PauseAfter(host);
        if (!IsSettled(_seen, _plan, host, settling, _wall))
        {
            var settled = host.UpdatedAt + settling;
            Take(host.Name, new WorkerStep(null, host.Message ?? "", settled > _wall ? settled : _wall + HostOrders.ReportTimeout));
        }
        else if (_plan.Unchanged(host) is { } part)
        {
            UpgradeAgain(host, part);
        }
        else if (Stop is null && MachineVisit.HasBegun(host) && _seen.Nodes.All(node => node.Metadata.Name != host.Name))
        {
            if (TurnStages.Next(Visit(host.Name), _wall) is { } step)
            {
                Take(host.Name, step);
            }
        }
    }

    /// <summary>Its last report keeps the trial open, so it gets its tasks again when it is back.</summary>
    private bool HoldsUpUndo(string name) => Status.Trial?.Stage == TrialStage.Undoing
        && Visit(name).Host is { Status.Trial.Programs: [_, ..] } host && host.Health(_wall).IsSilent;

    private TimeSpan PauseAfter(UpgradingHost host)
    {
        if (TrialCourse.IsOpen(Status.Trial))
        {
            var next = TrialSteps.Next(_seen, _wall);
            return next is null ? TimeSpan.Zero : BalancerPause.Before(next.Spec.Trial!.Program, next.Host, _seen.Hosts);
        }

        return _plan.ControlPlane is [var upcoming, ..] ? BalancerPause.Between(host, upcoming, _seen.Hosts) : TimeSpan.Zero;
    }

    /// <summary>Its report may have been under way; but a program that never reports the release would be upgraded forever.</summary>
    private void UpgradeAgain(UpgradingHost host, Outdated part)
    {
        if (host.Done!.Count(unit => unit == Outdated.UnitOf(part.Order)) >= MostAttempts)
        {
            Stop ??= Failure(_seen, host.Name, $"{part.Program} was upgraded to v{part.Target}, and still reports v{part.Running}");
        }

        if (Stop is null && _plan.ControlPlane.Contains(part))
        {
            Take(host.Name, new WorkerStep(new MachineEffect.Order(part.Host, part.Order), $"upgrades {part.Program} again"));
        }
    }

    private void ContinueWorker(Node node)
    {
        var name = node.Metadata.Name;
        var visit = Visit(name);
        if (Stop is not null)
        {
            GiveUp(node, visit.Progress);
            return;
        }

        // One that has stayed cordoned after a failure waits for what comes before all workers.
        var isAtWork = Status.Working?.Any(host => host.Name == name) == true;
        if (!isAtWork && !HasReachedMachines)
        {
            return;
        }

        // An edit may give a worker that is at work a release that the control plane does not have yet, or that is refused.
        var next = _plan.Workers.GetValueOrDefault(name);
        if (next is not null && (_plan.ControlPlane.Count > 0 || _plan.Refusal is not null))
        {
            return;
        }

        var drain = _seen.Drains[name] with { Pods = PodDestinations.Movable(name, _seen.Drains[name].Pods, _seen.Nodes) };
        var step = TurnStages.Next(visit with { Node = node, Drain = drain, NextProgram = next }, _wall)!;
        Stop = step.Fault is { } fault ? Failure(_seen, name, fault) : null;
        Take(name, step);
        if (step.Effect is MachineEffect.Order && next is not null)
        {
            var previous = new Dictionary<string, string>(visit.Progress.Previous ?? new Dictionary<string, string>());
            previous.TryAdd(next.Program, $"v{next.Running}");
            Working[name] = Working[name] with { Previous = previous };
        }
    }

    /// <summary>Programs are rolled back. Packages are not, so a worker that has not passed its test gets no pods.</summary>
    private void GiveUp(Node node, UpgradingHost progress)
    {
        var name = node.Metadata.Name;
        if (Stop!.Host == name && _plan.GoingBack(name, progress.Previous) is { } back)
        {
            Take(name, new WorkerStep(new MachineEffect.Order(back.Host, back.Order), $"rolling back {back.Program} to v{back.Target}"));
        }
        else if (Status.Run.Machine(name) is not { Untested: true })
        {
            Take(name, new WorkerStep(new UpgradeEffect.Uncordon(node), "uncordoned"));
        }
    }

    /// <summary>A Node may outlive its Host.</summary>
    private MachineVisit Visit(string name) =>
        MachineVisit.Of(_seen, _seen.Hosts.FirstOrDefault(host => host.Metadata.Name == name) ?? new Host(), Entry(Status, name, _wall));

    private void Take(string name, WorkerStep step)
    {
        var (_, host, entry, _) = Visit(name);
        Working[name] = entry with { Message = step.Message, BootID = entry.BootID ?? host.Status.BootID };
        Effects.AddRange(step.Effect is null ? [] : [step.Effect]);
        WakeAt = Moments.Earliest(WakeAt, step.WakeAt);
    }
}
