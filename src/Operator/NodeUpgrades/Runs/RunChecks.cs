using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades.Stages;

namespace Daytwo.Operator.NodeUpgrades.Runs;

/// <summary>Settles what a run installs, and that every machine passes its test as it is, before the first one changes.</summary>
/// <remarks>
/// Guarantee: each machine has been checked with all versions of the run, so one whose mirror lags is not taken for up to date. And a
/// canary that an update has broken stops every later run, too, although it has nothing left to install.
/// </remarks>
internal static class RunChecks
{
    private const int MostAtOnce = 10;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(15);

    public static bool IsCheck(HostTaskSpec task) => task is { FindPatch: not null } or { System.Step: SystemStep.Check };

    public static bool AreDone(NodeUpgrade upgrade) => !RunScope.IsTested(upgrade.Spec)
        || (upgrade.Status.Run is { Obstacle: null } run
            && run.Generation == upgrade.Metadata.Generation
            && !LacksPatch(upgrade.Spec, run)
            && run.Machines.All(machine => machine.Checked));

    public static StageStep Next(StageView view)
    {
        if (AreDone(view.Seen.Upgrade))
        {
            return new StageStep.Done();
        }

        // Without a plan there is no run, and no machine to ask.
        var hold = UpgradeGate.PlanHold(view);
        if (hold is not null || view.Status.Run is not { } run)
        {
            return new StageStep.Wait(hold);
        }

        var (seen, wall, spec) = (view.Seen, view.Wall, view.Spec);
        if (run.Generation != seen.Upgrade.Metadata.Generation)
        {
            return StageStep.WaitFor("all machines are checked anew when those at work are done", wall + OperationGate.PollInterval);
        }

        if (run.Obstacle is { } obstacle)
        {
            var retry = $"The check is tried again at {run.RetryAt:yyyy-MM-dd'T'HH:mm:ss'Z'}, or when the spec changes";
            return StageStep.WaitFor($"{obstacle.TrimEnd('.')}. {retry}", run.RetryAt > wall ? run.RetryAt : wall + OperationGate.PollInterval);
        }

        if (seen.Tasks.Count > 0)
        {
            return new StageStep.Wait();
        }

        var orders = LacksPatch(spec, run) ? [FindPatch(seen)] : Batch(seen, run).Select(host => Check(host, seen, run)).ToArray();
        var trouble = orders.Select(order => MachineVisit.Obstacle(order.Host, run, wall)).OfType<string>().FirstOrDefault();
        return trouble is null ? new StageStep.Act(orders) : StageStep.WaitFor(trouble);
    }

    public static UpgradeRun Record(UpgradeRun run, HostTask task, TaskEnd end, DateTimeOffset wall)
    {
        var (name, found) = (task.Metadata.Name, task.Status.System);
        if (end.Kind != TaskEnding.Succeeded)
        {
            return Fail(end.Message);
        }

        if (task.Spec.FindPatch is not null)
        {
            return run with { Version = task.Status.Release ?? "" };
        }

        var packages = new SortedDictionary<string, string>(run.Packages?.ToDictionary() ?? [], StringComparer.Ordinal);
        foreach (var (package, version) in found?.Packages ?? new Dictionary<string, string>())
        {
            if (packages.TryAdd(package, version) || packages[package] == version)
            {
                continue;
            }

            // A machine that was checked beside the other one did not know its version, and is asked again with it.
            return task.Spec.System!.Packages?.ContainsKey(package) == true
                ? Fail($"would get {package} {version}, and another machine {packages[package]}. If that stays so, compare their sources")
                : run;
        }

        // The status must stay well below the 1.5 MiB that etcd takes, whatever a machine reports.
        if (packages.Count > SystemOrder.MaxPackages || packages.Sum(package => package.Key.Length + package.Value.Length) > 400_000)
        {
            return Fail($"reports more updates than fit into one run, which takes {SystemOrder.MaxPackages}: install some by hand");
        }

        var hasGrown = packages.Count > (run.Packages?.Count ?? 0);
        var knowsAll = !packages.Keys.Except(task.Spec.System!.Packages?.Keys ?? []).Except(found?.Packages?.Keys ?? []).Any();
        run = run with
        {
            Packages = packages.Count == 0 ? null : packages,
            Machines = hasGrown ? [.. run.Machines.Select(machine => machine with { Checked = false })] : run.Machines,
        };
        return run.With(name, machine => machine with { Checked = knowsAll, Outdated = found?.Outdated == true, Note = found?.Note });

        UpgradeRun Fail(string message) => TryAgainLater(run, name, message, wall);
    }

    /// <summary>No further machine begins until all have been checked anew.</summary>
    public static UpgradeRun TryAgainLater(UpgradeRun run, string machine, string obstacle, DateTimeOffset wall) =>
        run with { Obstacle = $"{machine}: {obstacle}", RetryAt = ApiTime.Of(wall + RetryDelay) };

    private static bool LacksPatch(NodeUpgradeSpec spec, UpgradeRun run) => RunScope.Minor(spec) is not null && run.Version is null;

    /// <summary>Only a control plane machine is believed about releases. The plan refuses a cluster without an apiserver.</summary>
    private static MachineEffect.Order FindPatch(UpgradeSeen seen)
    {
        var (host, running) = seen.Hosts
            .Select(host => (Host: host, Running: RunScope.Parse("v" + host.Program("kube-apiserver")?.Version)))
            .Where(server => server.Running is not null)
            .MinBy(server => (server.Running, server.Host.Metadata.Name));
        var search = new FindPatchOrder { From = $"v{running}", MinAge = seen.Upgrade.Spec.MinReleaseAge };
        return new MachineEffect.Order(host, new HostTaskSpec { FindPatch = search });
    }

    /// <summary>A machine that needs the control plane's Lease goes alone.</summary>
    private static IEnumerable<Host> Batch(UpgradeSeen seen, UpgradeRun run)
    {
        var waiting = seen.Hosts
            .IntersectBy(run.Machines.Where(machine => !machine.Checked).Select(machine => machine.Name), host => host.Metadata.Name)
            .OrderBy(host => host.Metadata.Name, StringComparer.Ordinal)
            .GroupBy(HostOrders.NeedsTurn)
            .MinBy(group => group.Key)!;
        return waiting.Take(waiting.Key ? 1 : MostAtOnce);
    }

    private static MachineEffect.Order Check(Host host, UpgradeSeen seen, UpgradeRun run)
    {
        var spec = seen.Upgrade.Spec;
        var order = new SystemOrder
        {
            Step = SystemStep.Check,
            Updates = spec.System?.Updates,
            Reboots = spec.Reboot != UpgradeReboot.Never,
            Packages = run.Packages,
            // The next update may be its cure. It is tested after that, before any other machine begins.
            Test = run.Machine(host.Metadata.Name)!.Untested ? null : NetworkTest.Of(host, seen),
        };
        return new MachineEffect.Order(host, new HostTaskSpec { System = order });
    }
}
