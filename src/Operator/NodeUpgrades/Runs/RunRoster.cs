using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.NodeUpgrades.Runs;

/// <summary>Begins runs, and keeps the list of their machines current.</summary>
internal static class RunRoster
{
    /// <summary>The status with which the next run of a repeating upgrade begins.</summary>
    public static NodeUpgradeStatus NextRun(NodeUpgradeStatus last) => new()
    {
        ObservedGeneration = last.ObservedGeneration,
        Conditions = [.. (last.Conditions ?? []).Where(condition => condition.Type != ConditionTypes.Complete)],
        Phase = UpgradePhase.Checking,
        PreviousCompletedAt = last.CompletedAt ?? last.PreviousCompletedAt,
        Held = last.Held,
        Retrying = last.Retrying,
    };

    /// <summary>Whether a run that cannot complete makes way for the next one, so that the other machines get their updates.</summary>
    public static bool IsSuperseded(UpgradeSeen seen, DateTimeOffset wall)
    {
        var (spec, status) = (seen.Upgrade.Spec, seen.Upgrade.Status);
        var isIdle = status is { Working: null, Failure: null } && seen.Tasks.Count == 0 && !seen.Cordoned.Any();
        var areAllTested = status.Run?.Machines.Any(machine => machine.Untested) != true;
        return isIdle && areAllTested && RunSchedule.RunAfter(spec, status.OthersDoneAt) <= wall;
    }

    /// <summary>The status to decide from. A new spec is checked anew, but reboots no machine a second time.</summary>
    public static NodeUpgradeStatus Refresh(UpgradeSeen seen, DateTimeOffset wall)
    {
        var (spec, status) = (seen.Upgrade.Spec, Reopened(seen.Upgrade, wall));
        if (!RunScope.HasRun(spec))
        {
            return status with { Run = null };
        }

        if (seen.ClusterUnknown is not null)
        {
            return status;
        }

        var run = WithoutReplaced(status.Run ?? new UpgradeRun(), seen.Hosts);
        var isStale = run.Generation != seen.Upgrade.Metadata.Generation || run.RetryAt <= wall;
        var restarts = isStale && (!RunScope.IsTested(spec) || (seen.Tasks.Count == 0 && status.Working is null));
        if (restarts)
        {
            run = new UpgradeRun
            {
                Generation = seen.Upgrade.Metadata.Generation,
                Machines = [.. run.Machines.Select(machine => machine with { Checked = false, Outdated = false })],
            };
        }

        // Pools start machines all the time. Those that come late wait for the next run, because the canary has not tried their updates.
        var admits = restarts || status.StartedAt is null;
        return status with { Run = run with { Machines = [.. Machines(seen, status, run, admits)] } };
    }

    /// <summary>What is known of a machine says nothing about its successor, least of all that of a canary.</summary>
    private static UpgradeRun WithoutReplaced(UpgradeRun run, IReadOnlyList<Host> hosts)
    {
        var present = hosts.ToDictionary(host => host.Metadata.Name, host => (string?)host.Metadata.Uid, StringComparer.Ordinal);
        RunMachine[] same = [.. run.Machines.Where(machine => present.GetValueOrDefault(machine.Name, machine.Uid) == machine.Uid)];
        return same.Length == run.Machines.Count ? run : run with { Generation = null, Machines = same };
    }

    /// <summary>A complete upgrade whose spec has changed.</summary>
    private static NodeUpgradeStatus Reopened(NodeUpgrade upgrade, DateTimeOffset wall)
    {
        var (spec, status) = (upgrade.Spec, upgrade.Status);
        if (status.CompletedAt is null || !RunScope.IsTested(spec))
        {
            return status;
        }

        var isSameRun = spec.Repeat != true || (WindowState.Of(spec.Window, wall).IsOpen && RunSchedule.NextRunAt(spec, status) > wall);
        return NextRun(status) with { Run = isSameRun ? status.Run : null };
    }

    private static IEnumerable<RunMachine> Machines(UpgradeSeen seen, NodeUpgradeStatus status, UpgradeRun run, bool admits)
    {
        var spec = seen.Upgrade.Spec;
        var known = run.Machines.ToDictionary(machine => machine.Name, StringComparer.Ordinal);
        var covered = RunScope.Covered(spec, seen.Hosts).Select(host => host.Metadata.Name).ToHashSet(StringComparer.Ordinal);
        foreach (var host in seen.Hosts.OrderBy(host => host.Metadata.Name, StringComparer.Ordinal))
        {
            var name = host.Metadata.Name;
            // An untested worker that spec.hosts no longer names must not get pods for that.
            if (known.TryGetValue(name, out var machine) && (covered.Contains(name) || machine.Untested))
            {
                var progress = status.Working?.FirstOrDefault(working => working.Name == name);
                var isBack = !machine.Untested && MachineVisit.HasRebooted(host, progress);
                yield return machine with { Rebooted = machine.Rebooted || isBack };
            }
            else if (admits && covered.Contains(name))
            {
                yield return new RunMachine { Name = name, Uid = host.Metadata.Uid };
            }
        }
    }
}
