using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.People;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Judges;

/// <summary>Sees what drains, reboots and terminations do to the applications.</summary>
internal sealed class PodJudge
{
    /// <summary>Kubernetes counts the pods of a lost machine as healthy for 50 seconds.</summary>
    private static readonly TimeSpan ToSeePod = TimeSpan.FromSeconds(90);

    private readonly World _world;
    private readonly Truth _truth;

    /// <summary>For each run of a pod, the data that etcd had at its start.</summary>
    private readonly Dictionary<Process, ApiObjects?> _placedBy = [];

    private readonly List<(Process By, TimeSpan At)> _pinnedEvictions = [];

    public PodJudge(World world, Truth truth)
    {
        (_world, _truth) = (world, truth);
        foreach (var pod in world.Computers.SelectMany(computer => computer.Pods))
        {
            _placedBy[pod.Process] = world.Cluster;
        }

        world.Safety.Rebooted += CheckReboot;
        world.Safety.Terminated += CheckTermination;
        world.Safety.EndingPod += CheckEnd;
        world.Safety.StartedPod += CheckStart;
    }

    private void CheckReboot(Process by, Computer machine)
    {
        if (machine.Role != Role.Worker)
        {
            return;
        }

        var isBroken = new Excuse("the machine is broken", _truth.Faults.Keys.Any(fault => fault.Machine == machine));
        CheckBudget($"{by} reboots {machine}", pod => pod.Process.Computer == machine, isBroken);
        // Other drains of the same worker may have begun later.
        if (machine.Instance is null && !_world.CordonedByPeople.Contains(machine.Name))
        {
            var ending = machine.Pods.Find(pod => pod is { Namespace: "default", IsEnding: true });
            // A kubelet that has just come back ends pods whose grace period was over long ago.
            var isBack = machine.WasHitWithin(ToSeePod) || _truth.FreeOf(fault => fault.Machine == machine) < ToSeePod;
            _world.Check(
                Rule.PodsShutDown,
                ending is not null,
                $"{by} reboots {machine}, while {ending?.Name} is ending",
                isBroken,
                new("the machine was just broken", isBack));
        }
    }

    /// <summary>A pool has to drain a worker that works before it ends its instance.</summary>
    private void CheckTermination(Process by, Computer machine)
    {
        if (machine is { IsReclaimed: false, IsOn: true, IsCutOff: false }
            && _world.Cluster?.Find("nodes", null, machine.Name)?.Value.Has("Ready") == true)
        {
            CheckBudget($"{by} terminates {machine}", pod => pod.Process.Computer == machine);
        }
    }

    private void CheckEnd(Process by, string name, bool isEviction)
    {
        if (isEviction)
        {
            CheckSuccessors(by, name);
            return;
        }

        var isAllowed = OperatorContainer.Runs(by) && _world.ViewsOf(by)
            .Any(view => view(Collections.Upgrades).Any(upgrade => upgrade.Value.Text("spec.drain.onTimeout") == "Delete"));
        CheckBudget($"{by} deletes {name}", pod => pod.Name == name, new Excuse("its NodeUpgrade may delete pods", isAllowed));
    }

    private void CheckSuccessors(Process by, string name)
    {
        if (_world.Cluster?.Find("pods", "default", name)?.Value.Text("metadata.labels.app") != Installation.Pinned)
        {
            return;
        }

        _pinnedEvictions.Add((by, _world.Scheduler.Now));
        var recent = _pinnedEvictions.Count(one => one.By == by && _world.Scheduler.Now - one.At < TimeSpan.FromMinutes(1));
        _world.Check(Rule.SuccessorsAreNotChased, recent > 3, $"{by} has evicted four pods of {Installation.Pinned} within a minute");
    }

    private void CheckStart(RunningPod pod)
    {
        if (pod.App != Installation.Ledger || _world.Cluster is not { } cluster)
        {
            return;
        }

        // A restore brings back where pods were, and its plan says so.
        _placedBy[pod.Process] = cluster;
        var copies = _world.Computers
            .Where(computer => computer.Pods.Any(one => one.Name == pod.Name && _placedBy.GetValueOrDefault(one.Process) == cluster))
            .ToArray();
        _world.Check(Rule.PodRunsOnce, copies.Length > 1, $"{pod.Name} runs on {string.Join(" and ", copies.AsEnumerable())}");
    }

    private void CheckBudget(string act, Func<RunningPod, bool> isEnded, params Excuse[] excuses)
    {
        var workers = _world.Computers.Where(computer => computer is { Role: Role.Worker, Service: not Service.Retired, IsBlank: false })
            .ToArray();
        var serving = workers.Where(worker => !worker.IsCutOff).SelectMany(worker => worker.Pods)
            .Where(pod => pod is { App: Installation.Shop, IsEnding: false }).ToArray();
        // Whoever cordons all other workers leaves a cluster with one, where pods stay as documented.
        var open = workers.Count(
            worker => !_world.CordonedByPeople.Contains(worker.Name) || serving.Any(pod => isEnded(pod) && pod.Process.Computer == worker));
        if (open > 1 && serving.Length > 0)
        {
            _world.Check(
                Rule.BudgetHolds,
                serving.All(isEnded),
                $"{act}, and no pod of {Installation.Shop} is left",
                [.. excuses, new("the machine of one of its pods was just hit", ShopMachines().Any(one => one.WasHitWithin(ToSeePod)))]);
        }
    }

    private IEnumerable<Computer> ShopMachines() =>
        from pod in _world.Cluster?.All("pods") ?? []
        where pod.Value.Text("metadata.labels.app") == Installation.Shop
        join machine in _world.Computers on pod.Value.Text("spec.nodeName") equals machine.Name
        select machine;
}
