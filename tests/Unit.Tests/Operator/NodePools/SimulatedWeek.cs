using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.NodePools.Pools;

namespace Daytwo.Unit.Tests.Operator.NodePools;

/// <summary>
/// A pool under a load that rises by day and falls by night, in a cloud that sells out and takes back. Scheduler and machines are as simple
/// as they can be: pods go where there is room, and machines are Ready after a minute.
/// </summary>
/// <param name="machines">Machines of an EC2, in place of the simple ones.</param>
internal sealed class SimulatedWeek(int seed, NodePool pool, SimulatedMachines? machines = null)
{
    /// <summary>A pod that the scheduler never places, for a reason that the pool cannot know.</summary>
    public const string Stubborn = "stubborn";

    private const double Reserved = 0.2;

    public static readonly DateTimeOffset Start = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);
    public static readonly TimeSpan Tick = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Boot = TimeSpan.FromMinutes(1);

    private readonly Random _random = new(seed);
    private readonly List<Load> _pods = [];
    private readonly List<Worker> _workers = [];
    private readonly LoadHistory _history = new();
    private NodePool _pool = pool;
    private DateTimeOffset _now = Start;
    private int _made;

    /// <summary>How many there have been.</summary>
    public int Pods => _made;

    /// <summary>Workers that were started.</summary>
    public int Started { get; private set; }

    /// <summary>Workers that ended because they were idle, and never had a pod.</summary>
    public int Useless { get; private set; }

    /// <summary>Pods that lost their node though nobody took it back.</summary>
    public int Disturbed { get; private set; }

    public int MostWorkers { get; private set; }

    public decimal HighestPrice { get; private set; }

    /// <summary>In dollars.</summary>
    public decimal Cost { get; private set; }

    /// <summary>The longest time that a pod waited.</summary>
    public TimeSpan LongestWait { get; private set; }

    /// <summary>The images of the workers that there are.</summary>
    public IEnumerable<string> Images => _workers.Select(worker => worker.Claim.Spec.Ec2.Image).Distinct();

    /// <summary>The owner writes another spec.</summary>
    public void Change(Func<NodePoolSpec, NodePoolSpec> change) => _pool = _pool with { Spec = change(_pool.Spec) };

    public void AddStubbornPod() => _pods.Add(new Load(Stubborn, 3.7, _now, DateTimeOffset.MaxValue));

    public void Run(TimeSpan duration)
    {
        for (var end = _now + duration; _now < end; _now += Tick)
        {
            _pods.RemoveAll(pod => pod.EndsAt <= _now);
            Arrive();
            Live();
            Schedule();
            Decide();
            MostWorkers = Math.Max(MostWorkers, _workers.Count);
            var price = _workers.Sum(worker => PoolPlacement.Price(worker.Claim));
            HighestPrice = Math.Max(HighestPrice, price);
            Cost += price * (decimal)Tick.TotalHours;
        }
    }

    private void Arrive()
    {
        var wanted = 20 + (15 * Math.Sin((_now - Start).TotalDays * 2 * Math.PI));
        while (_pods.Count < wanted && _random.NextDouble() < 0.5)
        {
            _pods.Add(new Load($"pod-{_made++}", 0.25 * _random.Next(1, 8), _now, _now + TimeSpan.FromMinutes(10 + (350 * _random.NextDouble()))));
        }
    }

    private void Live()
    {
        foreach (var worker in _workers.ToArray())
        {
            if (machines is not null)
            {
                Follow(worker, machines.Claims.FirstOrDefault(claim => claim.Metadata.Name == worker.Claim.Metadata.Name));
            }
            else if (worker.EndsAt <= _now)
            {
                _workers.Remove(worker);
            }
            else if (worker.EndsAt is null && worker.Claim.Status.ReadyAt is null && worker.StartedAt + Boot <= _now && !worker.IsSoldOut)
            {
                var status = worker.Claim.Status with { InstanceID = worker.Claim.Metadata.Name };
                worker.Become(worker.Claim.Spec.Ec2.Image == "broken" ? "Failed" : "Ready", worker.Claim.Spec.Ec2.Image == "broken" ? status : status with { ReadyAt = _now });
            }
            else if (worker.EndsAt is null && _random.NextDouble() < 0.00005)
            {
                // Taken back by the cloud.
                End(worker);
            }
        }
    }

    private void Follow(Worker worker, NodeClaim? claim)
    {
        if (claim is null)
        {
            _workers.Remove(worker);
        }
        else
        {
            worker.Claim = claim;
        }
    }

    private void Schedule()
    {
        foreach (var pod in _pods.Where(pod => pod is { Node: null, Name: not Stubborn }))
        {
            pod.Node = _workers.FirstOrDefault(worker => worker.IsReady && Free(worker) >= pod.Cpu);
            pod.Node?.HasWorked = true;
            LongestWait = pod.Node is null && _now - pod.Since > LongestWait ? _now - pod.Since : LongestWait;
        }
    }

    private double Free(Worker worker) =>
        PoolPlacement.Offering(worker.Claim).Cpu - Reserved - _pods.Where(pod => pod.Node == worker).Sum(pod => pod.Cpu);

    private void Decide()
    {
        var nodes = _workers.Where(worker => worker.IsReady).Select(NodeOf).ToArray();
        PlacedPod[] running = [.. _pods.Where(pod => pod.Node is not null).Select(PodOf)];
        var percent = _pool.Spec.UnderusedPercent ?? PoolSavings.UsualPercent;
        _history.Add(nodes.Select(node => node.Metadata.Name), nodes, running, percent, _now);
        var seen = new PoolSeen(_pool, [_pool], [.. _workers.Select(worker => worker.Claim)], nodes)
        {
            Waiting = [.. _pods.Where(pod => pod.Node is null).Select(PodOf)],
            Load = PoolLoad.None with { Running = running },
            IdleSince = _history.IdleSince,
            UnderusedSince = _history.UnderusedSince,
            Subnets = new Dictionary<string, IReadOnlyList<Subnet>> { [_pool.Metadata.Name] = [new("a", "a", 100), new("b", "b", 100)] },
        };
        var decision = PoolDecisions.Decide(seen, _now);
        _pool = _pool with { Status = decision.Status };
        if (decision.Effect is not null)
        {
            Act(decision.Effect);
        }
    }

    private void Act(PoolEffect effect)
    {
        switch (effect)
        {
            case PoolEffect.Several several:
                several.Effects.ToList().ForEach(Act);
                break;
            case PoolEffect.Claim claim:
                Started++;
                var metadata = new ObjectMeta { Name = claim.Name, Uid = claim.Name, CreationTimestamp = _now };
                var made = new NodeClaim { Metadata = metadata, Spec = claim.Spec };
                var worker = new Worker(made, _now, machines is null && _random.NextDouble() < 0.05);
                machines?.Add(made);
                _workers.Add(worker);
                if (worker.IsSoldOut)
                {
                    var best = claim.Spec.Offerings[0];
                    var none = new SoldOutOffering { Type = best.Type, Zone = best.Zone, Until = _now.AddMinutes(3) };
                    worker.Become("Failed", new NodeClaimStatus { SoldOut = [none] });
                }

                break;
            case PoolEffect.Release release:
                var ending = _workers.Single(one => one.Claim.Metadata.Name == release.Machine.Metadata.Name);
                Disturbed += _pods.Count(pod => pod.Node == ending);
                Useless += ending is { HasWorked: false, IsSoldOut: false } ? 1 : 0;
                machines?.Release(ending.Claim.Metadata.Name);
                End(ending);
                break;
        }
    }

    private void End(Worker worker)
    {
        worker.EndsAt = _now + Boot;
        worker.Claim = worker.Claim with { Metadata = worker.Claim.Metadata with { DeletionTimestamp = _now } };
        foreach (var pod in _pods.Where(pod => pod.Node == worker))
        {
            (pod.Node, pod.Since) = (null, _now);
        }
    }

    private static Node NodeOf(Worker worker) => new()
    {
        Metadata = worker.Claim.Metadata with { Labels = worker.Claim.Spec.Labels },
        Status = new NodeStatus
        {
            Ready = true,
            Allocatable = new Dictionary<string, string> { ["cpu"] = $"{(PoolPlacement.Offering(worker.Claim).Cpu * 1000) - 200}m", ["memory"] = "4Gi", ["pods"] = "110" },
        },
    };

    private static PlacedPod PodOf(Load pod) => new()
    {
        Metadata = new ObjectMeta { Name = pod.Name, Namespace = "default", Uid = pod.Name, OwnerReferences = [new OwnerReference { Kind = "ReplicaSet", Name = "load", Controller = true }] },
        Spec = new PlacedPodSpec
        {
            NodeName = pod.Node?.Claim.Metadata.Name,
            Containers = [new PodContainer { Resources = new PodResources { Requests = new Dictionary<string, string> { ["cpu"] = $"{pod.Cpu * 1000}m" } } }],
        },
    };

    private sealed class Load(string name, double cpu, DateTimeOffset since, DateTimeOffset endsAt)
    {
        public string Name => name;

        public double Cpu => cpu;

        /// <summary>When it began to wait.</summary>
        public DateTimeOffset Since { get; set; } = since;

        public DateTimeOffset EndsAt => endsAt;

        public Worker? Node { get; set; }
    }

    private sealed class Worker(NodeClaim claim, DateTimeOffset startedAt, bool isSoldOut)
    {
        public NodeClaim Claim { get; set; } = claim;

        public DateTimeOffset StartedAt => startedAt;

        public bool IsSoldOut => isSoldOut;

        public DateTimeOffset? EndsAt { get; set; }

        public bool HasWorked { get; set; }

        public bool IsReady => EndsAt is null && Claim.Status.ReadyAt is not null;

        public void Become(string condition, NodeClaimStatus status) =>
            Claim = Claim with { Status = status with { Conditions = [new Condition { Type = condition, Status = "True" }] } };
    }
}
