using Daytwo.Embedded.Store;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Services;
using View = System.Func<string, Daytwo.Embedded.Store.StoredObject[]>;

namespace Daytwo.Simulation.Judges;

/// <summary>Judges each task, cordon and claim of the operator when it is written, by what its author could have read.</summary>
/// <remarks>Agents refuse many wrong orders, so a judge of the harm alone would not see a mistake of the operator.</remarks>
internal sealed class OrderJudge
{
    /// <summary>The fields of a HostTask that stop a service.</summary>
    private static readonly string[] Disruptive = ["restart", "swap", "upgrade", "renew", "authority", "key", "reboot", "defragment"];

    private static readonly TimeSpan LongestAccident = TimeSpan.FromMinutes(15);

    private readonly World _world;
    private readonly Truth _truth;

    /// <summary>The machines that have been paused since before their last task.</summary>
    private readonly HashSet<string> _orderedWhilePaused = [];

    public OrderJudge(World world, Truth truth)
    {
        (_world, _truth) = (world, truth);
        world.Changed += Follow;
        world.Safety.Disturbing += CheckAgent;
    }

    private static bool IsDrained(JsonNode? node) =>
        node.Is("spec.unschedulable") && node.At("metadata.annotations")?["daytwo.dev/nodeupgrade"] is not null;

    private static bool Disrupts(JsonNode task) =>
        Disruptive.Any(field => task.At("spec." + field) is not null)
        || task.Text("spec.system.step") == "Update" || task.Text("spec.trial.step") is "Begin" or "Commit";

    private static bool IsPaused(View view, string machine) =>
        view(Collections.Hosts).Any(host => host.Name == machine && host.Value.Is("spec.paused"));

    private void Follow(Change change)
    {
        var (name, value) = (change.Object.Name, change.Object.Value);
        var isNewTask = change is { Collection: Collections.Tasks, Type: ChangeType.Added };
        if (isNewTask || change.Collection == Collections.Hosts)
        {
            NotePause(name, isNewTask);
        }

        if (_world.Writer is not { } author || !OperatorContainer.Runs(author))
        {
            return;
        }

        if (isNewTask && Disrupts(value) && _world.Computers.LastOrDefault(one => one.Name == name) is { } machine)
        {
            CheckTask(author, machine, value);
        }
        else if (change.Collection == "nodes" && value.Has("Ready") && IsDrained(value) && !IsDrained(change.Previous?.Value))
        {
            CheckUnavailable(author, name);
        }
        else if (change is { Collection: Collections.Claims, Type: ChangeType.Added })
        {
            CheckPoolSize(author, name);
        }
    }

    private void NotePause(string machine, bool isNewTask)
    {
        if (_world.Cluster is not { } cluster || !IsPaused(cluster.All, machine))
        {
            _orderedWhilePaused.Remove(machine);
        }
        else if (isNewTask)
        {
            _orderedWhilePaused.Add(machine);
        }
    }

    private bool Knows(Process author, Func<View, bool> fact) =>
        _world.ViewsOf(author).Select(fact).DefaultIfEmpty(false).All(holds => holds);

    private void CheckAgent(Process by, Computer machine)
    {
        if (AgentDaemon.Runs(by))
        {
            _world.Check(
                Rule.PausedMachineIsLeftAlone,
                _orderedWhilePaused.Contains(machine.Name) && Knows(by, view => IsPaused(view, machine.Name)),
                $"{by} stops a service of {machine}, for a task from after the pause");
        }
    }

    private void CheckTask(Process author, Computer machine, JsonNode task)
    {
        var order = $"{author} orders {task["spec"]!.ToJsonString()} of {machine}";
        _world.Check(Rule.PausedHostGetsNoOrder, Knows(author, view => IsPaused(view, machine.Name)), $"{order}, which is paused");
        var others = _world.Members.Where(one => one.Role == Role.Controller && one != machine).ToArray();
        if (machine.Role != Role.Controller || others.Length == 0)
        {
            return;
        }

        _truth.Refresh();
        var busy = others.FirstOrDefault(other => Knows(author, view => IsAtWork(view, other)));
        _world.Check(
            Rule.ControllersTakeTurns,
            busy is not null,
            $"{order}, while {busy} works on its task",
            new Excuse("an accident has cost the other its turn", busy?.WasHitWithin(LongestAccident) == true));
        if (task.At("metadata.labels")?["daytwo.dev/nodeupgrade"] is not null)
        {
            // Reports are a moment ahead of the condition, so it counts only while it is true.
            var broken = others.FirstOrDefault(other => IsBroken(other) && Knows(author, view => IsNotReady(view, other)));
            _world.Check(
                Rule.UpgradeNeedsSoundControlPlane,
                broken is not null,
                $"{order}, although {broken} is not Ready",
                new Excuse("the work may cure its machine", IsBroken(machine)));
        }

        static bool IsAtWork(View view, Computer other) => view(Collections.Tasks)
            .Any(one => one.Name == other.Name && Disrupts(one.Value) && one.Value.Text("status.state") == "Running");

        static bool IsNotReady(View view, Computer other) =>
            view(Collections.Hosts).Any(host => host.Name == other.Name && !host.Value.Has("Ready"));
    }

    private bool IsBroken(Computer machine) => _truth.Faults.Keys.Any(fault => fault.Machine == machine && fault.MustShow);

    private void CheckUnavailable(Process author, string drained)
    {
        _world.Check(Rule.MaxUnavailableHolds, Knows(author, IsExceeded), $"{author} cordons {drained}, while too many others are away");

        bool IsExceeded(View view) =>
            view("nodes").Count(node => node.Name != drained && IsAway(node))
            >= (view(Collections.Upgrades).Max(upgrade => upgrade.Value.Number("spec.maxUnavailable")) ?? 1);

        bool IsAway(StoredObject node) =>
            _world.Members.Any(one => one.Name == node.Name) && (IsDrained(node.Value) || !node.Value.Has("Ready"));
    }

    private void CheckPoolSize(Process author, string claimed)
    {
        _world.Check(Rule.PoolMaxHolds, Knows(author, IsFull), $"{author} creates {claimed}, although the pool is full");

        bool IsFull(View view) =>
            view(Collections.Pools) is [var pool] && view(Collections.Claims).Count(Stays) >= pool.Value.Number("spec.max");

        // A worker that is about to be lost may get its successor early.
        bool Stays(StoredObject claim) => claim.Name != claimed && !claim.Value.IsDeleted()
            && _world.Computers.Any(one => one.Name == claim.Name && one is { Service: Service.Member, IsOn: true });
    }
}
