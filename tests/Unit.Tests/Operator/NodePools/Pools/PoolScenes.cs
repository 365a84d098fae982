using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.NodePools.Pools;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Operator.NodePools.Pools;

/// <summary>The pool <see cref="General"/> with its workers and pods, and what it decides.</summary>
internal static class PoolScenes
{
    public static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    public static readonly NodePool General = new()
    {
        Metadata = new ObjectMeta { Name = "general", Uid = "1", Generation = 1 },
        Spec = new NodePoolSpec
        {
            Max = 3,
            Instances = new InstanceChoice { Types = ["m7i.large", "m7i.xlarge"] },
            Ec2 = new Ec2Spec { Region = "us-east-1", Subnets = ["subnet-a"], Image = "ami-1" },
            Labels = new Dictionary<string, string> { ["team"] = "web" },
        },
    };

    public static IReadOnlyList<PoolEffect.Claim> Bought(PoolSeen seen, DateTimeOffset? wall = null) =>
        PoolDecisions.Decide(seen, wall ?? Now).Effect switch
        {
            null => [],
            PoolEffect.Several several => [.. several.Effects.OfType<PoolEffect.Claim>()],
            var one => [(PoolEffect.Claim)one],
        };

    public static PoolSeen Seen(NodePool pool, params NodeClaim[] claims) =>
        new(pool, [pool], claims, [.. claims.Where(claim => claim.Status.ReadyAt is not null).Select(NodeOf)])
        {
            PodNetwork = "10.200.0.0/16",
            Subnets = new Dictionary<string, IReadOnlyList<Subnet>> { ["general"] = [new Subnet("subnet-a", "us-east-1a", 100)] },
        };

    /// <summary>The worker a with one pod, and the worker b.</summary>
    /// <param name="other">The cores that are free on b.</param>
    public static PoolSeen Underused(string type, string other)
    {
        var worker = Worker("a");
        var offering = worker.Spec.Offerings[0] with { Type = type, PricePerHour = type == "m7i.large" ? "0.1008" : "0.2016" };
        var seen = Seen(General, worker with { Spec = worker.Spec with { Offerings = [offering] } }, Worker("b"));
        var pod = Pod("web", "0.5");
        return seen with
        {
            Nodes = [NodeOf(worker), NodeOf(Worker("b")) with { Status = Room(other) }],
            Load = PoolLoad.None with
            {
                Running =
                [
                    pod with
                    {
                        Metadata = pod.Metadata with { OwnerReferences = [new() { Kind = "ReplicaSet", Controller = true }] },
                        Spec = pod.Spec! with { NodeName = "a" },
                    },
                ],
            },
            UnderusedSince = new Dictionary<string, DateTimeOffset> { ["a"] = Now.AddMinutes(-11) },
        };
    }

    public static NodeStatus Room(string cpu) =>
        new() { Ready = true, Allocatable = new Dictionary<string, string> { ["cpu"] = cpu, ["memory"] = "4Gi", ["pods"] = "110" } };

    /// <summary>A worker that is Ready, and full.</summary>
    public static NodeClaim Worker(string name) => new()
    {
        Metadata = new ObjectMeta { Name = name, Uid = name },
        Spec = PoolDecisions.SpecOf(General) with
        {
            Offerings = [new() { Type = "m7i.large", Zone = "us-east-1a", PricePerHour = "0.1", Cpu = 2, Memory = 8L << 30 }],
        },
        Status = new NodeClaimStatus { ReadyAt = Now.AddHours(-1), Conditions = [new Condition { Type = "Ready", Status = "True" }] },
    };

    public static Node NodeOf(NodeClaim claim) => new()
    {
        Metadata = claim.Metadata,
        Status = new NodeStatus { Ready = true, Allocatable = Map("cpu=0 memory=0 pods=0") },
    };

    public static PlacedPod Pod(string name, string cpu) => new()
    {
        Metadata = new ObjectMeta { Name = name, Namespace = "default", Uid = name },
        Spec = new PlacedPodSpec
        {
            Containers = [new PodContainer { Resources = new PodResources { Requests = Map($"cpu={cpu}") } }],
        },
    };

    public static FailedWorker Failure(int minutes) =>
        new() { Name = "x" + minutes, At = Now.AddMinutes(minutes), Message = "has not joined" };

    /// <param name="entries">Such as <c>a=1 b=2</c>.</param>
    public static Dictionary<string, string> Map(string entries) =>
        entries.Split(' ').Select(entry => entry.Split('=')).ToDictionary(entry => entry[0], entry => entry[1]);

    public static Dictionary<string, DateTimeOffset> Since(int seconds, params string[] workers) =>
        workers.ToDictionary(name => name, _ => Now.AddSeconds(-seconds));

    public static NodePool Other(NodePoolSpec spec) => new() { Metadata = new() { Name = "other" }, Spec = spec };

    /// <summary>A worker in a state such as "other pool's draining". Any other word leaves it Ready.</summary>
    public static NodeClaim Worker(string name, string state)
    {
        var (worker, words) = (Worker(name), state.Split(' '));
        var notReady = new Condition { Type = "Ready", Status = "False", Reason = words[^1] == "held" ? "DrainBlocked" : "Other" };
        return worker with
        {
            Metadata = worker.Metadata with { DeletionTimestamp = words[^1] is "draining" or "held" ? Now : null },
            Spec = worker.Spec with { Pool = words[0] == "other" ? "other" : "general" },
            Status = words[^1] switch
            {
                "starting" => new(),
                "failed" => new() { InstanceID = "i-1", Conditions = [new() { Type = "Failed", Status = "True", Message = "late" }] },
                "NotReady" or "held" => worker.Status with { Conditions = [notReady] },
                _ => worker.Status,
            },
        };
    }

    extension(PoolSeen seen)
    {
        public Decision<NodePoolStatus, PoolEffect> Decision => PoolDecisions.Decide(seen, Now);

        public IReadOnlyList<PoolEffect> Effects =>
            seen.Decision.Effect switch { null => [], PoolEffect.Several several => several.Effects, var one => [one] };

        /// <summary>The names of the workers that end.</summary>
        public string Ends => string.Join(' ', seen.Effects.OfType<PoolEffect.Release>().Select(one => one.Machine.Metadata.Name));

        public int Starts => seen.Effects.OfType<PoolEffect.Claim>().Count();

        public string? Reason => seen.Says("Ready")?.Reason;

        public Condition? Says(string type) => seen.Decision.Status.Conditions!.SingleOrDefault(condition => condition.Type == type);

        public PoolSeen With(Func<NodePoolSpec, NodePoolSpec> change) =>
            seen with { Pool = seen.Pool with { Spec = change(seen.Pool.Spec) } };

        public PoolSeen With(NodePoolStatus status) => seen with { Pool = seen.Pool with { Status = status } };
    }
}
