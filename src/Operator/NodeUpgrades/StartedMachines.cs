using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Goes on with the machines that an upgrade has begun with.</summary>
internal static class StartedMachines
{
    private const int MostAttempts = 2;

    /// <param name="working">Gets what happens on them.</param>
    /// <returns>What each does next; when to look again; what stops the upgrade.</returns>
    public static (List<MachineEffect> Effects, DateTimeOffset? WakeAt, UpgradeFailure? Failure) Continue(
        UpgradeSeen seen, UpgradePlan plan, Dictionary<string, UpgradingHost> working, DateTimeOffset wall)
    {
        var upgrade = seen.Upgrade;
        var known = StandingFailure(seen);
        var failure = known ?? UpgradeReport.TooManyFaults(seen);
        var effects = new List<MachineEffect>();
        DateTimeOffset? wakeAt = null;
        foreach (var task in seen.Tasks)
        {
            Note(task.Metadata.Name, task.Status.Message ?? "waits for its agent");
            var followed = TaskFollower.Follow(task, seen.Hosts, seen.HasTurn, wall);
            wakeAt = Moments.Earliest(wakeAt, followed.WakeAt);
            effects.AddRange(followed.Effect is null ? [] : [followed.Effect]);
        }

        // What a machine did is in its report a moment later; until then it would do it again.
        foreach (var host in (upgrade.Status.Working ?? []).Where(host => !working.ContainsKey(host.Name)))
        {
            if (TaskFollower.IsReplaced(host.Name, host.StartedAt, seen.Hosts))
            {
                continue;
            }

            var settling = plan.ControlPlane is [var upcoming, ..] ? BalancerPause.Between(host, upcoming, seen.Hosts) : TimeSpan.Zero;
            if (!IsSettled(seen, plan, host, settling, wall))
            {
                Note(host.Name, host.Message ?? "");
                var settled = host.UpdatedAt + settling;
                wakeAt = Moments.Earliest(wakeAt, settled > wall ? settled : wall + HostOrders.ReportTimeout);
            }
            else if (plan.Unchanged(host) is { } part)
            {
                // Its report may have been under way; but a program that never reports the release would be upgraded forever.
                failure ??= host.Done!.Count(unit => unit == Outdated.UnitOf(part.Order)) < MostAttempts ? null
                    : Failure(seen, host.Name, $"{part.Program} was upgraded to v{part.Target}, and still reports v{part.Running}");
                if (failure is null && plan.ControlPlane.Contains(part))
                {
                    Note(host.Name, $"upgrades {part.Program} again");
                    effects.Add(new MachineEffect.Order(part.Host, part.Order));
                }
            }
        }

        foreach (var node in seen.Cordoned.Where(node => !working.ContainsKey(node.Metadata.Name)))
        {
            var name = node.Metadata.Name;
            var progress = Entry(upgrade.Status, name, wall);
            if (failure is not null)
            {
                var back = failure.Host == name ? plan.GoingBack(name, progress.Previous) : null;
                Note(name, back is null ? "uncordoned" : $"rolling back {back.Program} to v{back.Target}");
                effects.Add(back is null ? new UpgradeEffect.Uncordon(node) : new MachineEffect.Order(back.Host, back.Order));
                continue;
            }

            var drain = seen.Drains[name] with { Pods = PodDestinations.Movable(name, seen.Drains[name].Pods, seen.Nodes) };
            var next = plan.Workers.GetValueOrDefault(name);
            var machine = seen.Hosts.FirstOrDefault(host => host.Metadata.Name == name);
            var step = WorkerStep.Of(node, machine, drain, next, upgrade.Spec, progress, wall);
            failure = step.Fault is { } fault ? Failure(seen, name, fault) : null;
            Note(name, step.Message);
            if (step.Effect is MachineEffect.Order && next is not null)
            {
                var previous = new Dictionary<string, string>(progress.Previous ?? new Dictionary<string, string>());
                previous.TryAdd(next.Program, $"v{next.Running}");
                working[name] = working[name] with { Previous = previous };
            }

            effects.AddRange(step.Effect is null ? [] : [step.Effect]);
            wakeAt = Moments.Earliest(wakeAt, step.WakeAt);
        }

        return (effects, failure == known ? wakeAt : wall, failure);

        void Note(string name, string message)
        {
            var entry = Entry(upgrade.Status, name, wall);
            var boot = entry.BootID ?? seen.Hosts.FirstOrDefault(host => host.Metadata.Name == name)?.Status.BootID;
            working[name] = entry with { Message = message, BootID = boot };
        }
    }

    /// <summary>What is known of a machine; a new entry when it begins.</summary>
    public static UpgradingHost Entry(NodeUpgradeStatus status, string name, DateTimeOffset wall) =>
        status.Working?.FirstOrDefault(host => host.Name == name) ?? new UpgradingHost { Name = name, StartedAt = ApiTime.Of(wall) };

    public static UpgradeFailure Failure(UpgradeSeen seen, string host, string message) =>
        new() { Host = host, Message = message, Generation = seen.Upgrade.Metadata.Generation };

    /// <summary>A failure stops the upgrade only while it is about the same spec and the same machine.</summary>
    private static UpgradeFailure? StandingFailure(UpgradeSeen seen)
    {
        var status = seen.Upgrade.Status;
        if (status.Failure is not { } failure || failure.Generation != seen.Upgrade.Metadata.Generation)
        {
            return null;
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
}
