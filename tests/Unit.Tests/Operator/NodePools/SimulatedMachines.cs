using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Draining;
using Daytwo.Operator.NodePools.Claims;
using Daytwo.Operator.NodePools.Clouds;

namespace Daytwo.Unit.Tests.Operator.NodePools;

/// <summary>
/// Machines of an EC2 that fails in every way, and an operator that forgets everything whenever it dies: between any two steps, and between
/// an effect and its answer.
/// </summary>
internal sealed class SimulatedMachines
{
    private readonly Random _random;
    private readonly ICloud _cloud;
    private readonly FakeTimeProvider _clock;
    private readonly Func<Task<IReadOnlyList<Instance>>> _instances;
    private readonly Leftovers _leftovers = new();
    private readonly List<Machine> _machines = [];
    private readonly double _deaths;
    private IReadOnlyList<Instance> _truth = [];

    /// <param name="deaths">How often the operator dies at a point where it can, from 0 to 1.</param>
    /// <param name="cloud">EC2 as the operator sees it.</param>
    /// <param name="instances">All instances that there are, whatever the operator sees.</param>
    public SimulatedMachines(
        int seed, int count, double deaths, ICloud cloud, FakeTimeProvider clock, Func<Task<IReadOnlyList<Instance>>> instances)
    {
        (_random, _deaths, _cloud, _clock, _instances) = (new Random(seed), deaths, cloud, clock, instances);
        _machines.AddRange(Enumerable.Range(0, count).Select(index => new Machine(Claim(index), _random.NextDouble() < 0.03)));
    }

    /// <summary>How far each step advances the clock.</summary>
    public required TimeSpan Tick { get; init; }

    public TimeSpan Passed => _clock.GetUtcNow() - _clock.Start;

    /// <summary>What went wrong, in sentences.</summary>
    public List<string> Wrongs { get; } = [];

    public int Joined => _machines.Count(machine => machine.HasJoined);

    public int Left => _machines.Count(machine => !machine.IsGone);

    public IEnumerable<Instance> Running => _truth.Where(IsAlive);

    /// <summary>Those that are not gone yet.</summary>
    public IEnumerable<NodeClaim> Claims => _machines.Where(machine => !machine.IsGone).Select(machine => machine.Claim);

    /// <summary>A machine that a pool has decided on.</summary>
    public void Add(NodeClaim claim) => _machines.Add(new Machine(claim, isBroken: false));

    public void Release(string name) => _machines.Single(machine => machine.Claim.Metadata.Name == name).IsReleased = true;

    /// <param name="lifetime">How long machines are wanted, at most; null when a pool releases them.</param>
    public async Task Run(TimeSpan duration, TimeSpan? lifetime)
    {
        while (Passed < duration)
        {
            _clock.Advance(Tick);
            _truth = await _instances();
            foreach (var machine in _machines.Where(machine => !machine.IsGone))
            {
                Live(machine, lifetime);
                while (!machine.IsGone && machine.WakeAt <= _clock.GetUtcNow())
                {
                    await Reconcile(machine);
                }
            }

            if (Passed.Ticks % TimeSpan.FromMinutes(1).Ticks == 0)
            {
                await Sweep();
            }

            _truth = await _instances();
            Check();
        }
    }

    private static async Task<LaunchAnswer> Launch(ICloud cloud, NodeClaim claim, InstanceAttempt attempt, DateTimeOffset now)
    {
        var launch = new InstanceLaunch
        {
            Token = attempt.Token,
            Type = attempt.Offering.Type,
            SubnetId = attempt.Offering.Subnet,
            ImageId = "ami-1",
            Capacity = attempt.Offering.Capacity == CapacityType.Spot ? Capacity.Spot : Capacity.OnDemand,
            Tags = new Dictionary<string, string> { [InstanceTags.Claim] = claim.Metadata.Uid, [InstanceTags.Cluster] = "cluster" },
        };
        try
        {
            return new LaunchAnswer(attempt.Number, await cloud.Launch(launch, default), null, now);
        }
        catch (CloudException e)
        {
            return LaunchAnswer.Of(attempt, e, now);
        }
    }

    private static bool IsAlive(Instance instance) => instance.State is InstanceState.Pending or InstanceState.Running;

    private static NodeClaim Claim(int index) => new()
    {
        Metadata = new ObjectMeta { Name = $"general-{index}", Uid = $"uid-{index}", Generation = 1 },
        Spec = new NodeClaimSpec
        {
            Pool = "general",
            JoinTimeout = TimeSpan.FromMinutes(15),
            Offerings =
            [
                Offering("m7i.large", "a", CapacityType.Spot), Offering("m7i.large", "b", CapacityType.Spot),
                Offering("m7i.large", "a", CapacityType.OnDemand), Offering("m7i.large", "b", CapacityType.OnDemand),
            ],
        },
    };

    private static ClaimedOffering Offering(string type, string zone, CapacityType capacity) =>
        new() { Type = type, Zone = zone, Subnet = "subnet-" + zone, Capacity = capacity, PricePerHour = "0.1", Cpu = 2, Memory = 8L << 30 };

    /// <summary>What happens without the operator: kubelets register, owners delete machines, pools replace those that failed.</summary>
    private void Live(Machine machine, TimeSpan? lifetime)
    {
        var now = _clock.GetUtcNow();
        var instance = _truth.FirstOrDefault(found => found.Id == machine.Claim.Status.InstanceID);
        if (instance is { State: InstanceState.Running } && instance.Launched + TimeSpan.FromSeconds(40) < now
            && machine is { IsBroken: false, HasJoined: false, Node: null })
        {
            machine.Node = new Node
            {
                Metadata = new ObjectMeta { Name = machine.Claim.Metadata.Name, Uid = "node", Labels = machine.Claim.Spec.Labels },
                Spec = new NodeSpec { Taints = [new Taint { Key = ClaimJoin.Taint, Effect = "NoSchedule" }] },
                Status = new NodeStatus { Ready = true },
            };
            machine.WakeAt = now;
        }

        if (machine.Node is { Status.Ready: true } node && instance is null or { State: not InstanceState.Running })
        {
            machine.Node = machine.Node is null ? null : machine.Node with { Status = new NodeStatus() };
            machine.WakeAt = now;
        }

        var isOver = lifetime is { } most
            ? ClaimDecisions.HasFailed(machine.Claim) || machine.LivesFor(_random, most) < Passed
            : machine.IsReleased;
        if (isOver && machine.Claim.Metadata.DeletionTimestamp is null)
        {
            machine.Claim = machine.Claim with { Metadata = machine.Claim.Metadata with { DeletionTimestamp = now } };
            machine.WakeAt = now;
        }
    }

    private async Task Reconcile(Machine machine)
    {
        var now = _clock.GetUtcNow();
        var decision = ClaimDecisions.Decide(await Observe(machine), now);
        machine.Claim = machine.Claim with { Status = decision.Status };
        machine.WakeAt = decision.Effect is not null ? now : decision.WakeAt ?? DateTimeOffset.MaxValue;
        if (decision.Effect is null || Dies(machine))
        {
            return;
        }

        try
        {
            await Act(machine, decision.Effect);
        }
        catch (CloudException)
        {
            machine.WakeAt = now + Tick;
        }

        Dies(machine);
    }

    private async Task<ClaimSeen> Observe(Machine machine)
    {
        var (status, isEnding) = (machine.Claim.Status, machine.Claim.Metadata.DeletionTimestamp is not null);
        var seen = new ClaimSeen(machine.Claim, machine.Node)
        {
            Answer = machine.Answer?.Attempt == status.Attempt?.Number ? machine.Answer : null,
            Console = machine.Console,
            EndedAt = machine.EndedAt,
            Drain = machine.Node is null ? null : new Drain(machine.Pods, null, []),
        };
        if (status.InstanceID is null && !isEnding)
        {
            return seen;
        }

        try
        {
            var all = await _cloud.List(InstanceTags.Claim, machine.Claim.Metadata.Uid, default);
            return seen with { Instance = all.FirstOrDefault(instance => status.InstanceID is null || instance.Id == status.InstanceID) };
        }
        catch (CloudException e)
        {
            return seen with { Fault = e.Message };
        }
    }

    private async Task Act(Machine machine, ClaimEffect effect)
    {
        var (claim, now) = (machine.Claim, _clock.GetUtcNow());
        switch (effect)
        {
            case ClaimEffect.Launch { Attempt: var attempt }:
                machine.Answer = await Launch(_cloud, claim, attempt, now);
                break;
            case ClaimEffect.SetUp setUp:
                machine.Node = machine.Node! with { Spec = machine.Node.Spec! with { ProviderId = setUp.ProviderId } };
                break;
            case ClaimEffect.Admit:
                machine.Node = machine.Node! with { Spec = machine.Node.Spec! with { Taints = [] } };
                (machine.HasJoined, machine.Pods) = (true, [new PlacedPod { Metadata = new ObjectMeta { Name = "web", Namespace = "default" } }]);
                break;
            case ClaimEffect.ReadConsole:
                machine.Console = await _cloud.ConsoleOutput(claim.Status.InstanceID!, default) ?? "";
                break;
            case ClaimEffect.Cordon:
                machine.Node = machine.Node! with { Spec = machine.Node.Spec! with { Unschedulable = true } };
                break;
            case ClaimEffect.Evict or ClaimEffect.Delete or ClaimEffect.Fence:
                machine.Pods = [];
                break;
            case ClaimEffect.Terminate:
                if (machine.Pods.Count > 0 && machine.Node?.Status?.Ready == true)
                {
                    Wrongs.Add($"{claim.Metadata.Name} ended while it ran pods");
                }

                await _cloud.Terminate(claim.Status.InstanceID!, default);
                machine.EndedAt = now;
                break;
            case ClaimEffect.Forget:
                machine.IsGone = true;
                break;
            case ClaimEffect.Release:
                machine.Claim = claim with { Metadata = claim.Metadata with { DeletionTimestamp = now } };
                break;
        }
    }

    /// <summary>The next one knows only what is in the API.</summary>
    private bool Dies(Machine machine)
    {
        if (_random.NextDouble() >= _deaths)
        {
            return false;
        }

        (machine.Answer, machine.Console, machine.EndedAt) = (null, null, null);
        return true;
    }

    private async Task Sweep()
    {
        try
        {
            var all = await _cloud.List(InstanceTags.Cluster, "cluster", default);
            foreach (var instance in _leftovers.Find(all, [.. Claims], [], _clock.GetUtcNow()))
            {
                await _cloud.Terminate(instance.Id, default);
            }
        }
        catch (CloudException)
        {
            // The next time.
        }
    }

    private void Check() => Wrongs.AddRange(Running
        .GroupBy(instance => instance.Tags[InstanceTags.Claim])
        .Where(group => group.Count() > 1)
        .Select(group => $"{group.Key} has {group.Count()} instances: {string.Join(", ", group.Select(instance => instance.Id))}"));

    private sealed class Machine(NodeClaim claim, bool isBroken)
    {
        private TimeSpan? _lifetime;

        public NodeClaim Claim { get; set; } = claim;

        /// <summary>Its kubelet never starts.</summary>
        public bool IsBroken => isBroken;

        public Node? Node { get; set; }

        public IReadOnlyList<PlacedPod> Pods { get; set; } = [];

        public LaunchAnswer? Answer { get; set; }

        public string? Console { get; set; }

        public DateTimeOffset? EndedAt { get; set; }

        public DateTimeOffset WakeAt { get; set; }

        public bool HasJoined { get; set; }

        public bool IsReleased { get; set; }

        public bool IsGone { get; set; }

        public TimeSpan LivesFor(Random random, TimeSpan most) => _lifetime ??= most * random.NextDouble();
    }
}
