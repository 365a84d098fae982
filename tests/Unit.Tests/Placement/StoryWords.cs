using System.Globalization;
using Daytwo.Cloud.Placement;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Unit.Tests.Placement;

/// <summary>The lines of stories. Words are <c>KEY=VALUE</c>; of several with one key, all count.</summary>
internal static class StoryWords
{
    private static readonly (string Word, string Name)[] Resources =
        [("cpu", "cpu"), ("memory", "memory"), ("pods", "pods"), ("gpu", "nvidia.com/gpu"), ("disk", "ephemeral-storage")];

    public static PlacementRequest Add(PlacementRequest request, string[] words)
    {
        var (name, rest) = (words[1], words[2..]);
        return words[0] switch
        {
            "pool" => request with { Pools = [.. request.Pools.Where(pool => pool.Name != name), PoolOf(name, rest)] },
            "offer" => request with { Pools = [.. request.Pools.SkipLast(1), With(request.Pools[^1], name, rest)] },
            "node" => request with { Nodes = [.. request.Nodes, NodeOf(name, rest)] },
            "coming" => request with { Coming = [.. request.Coming, Coming(request, name, rest)] },
            "daemonset" => request with
            {
                DaemonSets =
                [
                    .. request.DaemonSets,
                    new DaemonSet { Metadata = Meta(name), Spec = new DaemonSetSpec { Template = new PodTemplate { Spec = Spec(rest) } } },
                ],
            },
            "volume" => request with
            {
                Volumes = new Dictionary<string, NodeSelector>(request.Volumes) { [$"default/{name}"] = Selector(rest) },
            },
            "pod" => request with { Waiting = [.. request.Waiting, .. Pods(name, rest)] },
            "running" => request with { Running = [.. request.Running, .. Pods(name, rest)] },
            _ => throw new FormatException($"No story line: {string.Join(' ', words)}"),
        };
    }

    public static PlacedPodSpec Spec(string[] words)
    {
        var apart = Terms(words, "apart");
        var near = Terms(words, "near");
        return new PlacedPodSpec
        {
            NodeName = One(words, "on"),
            Priority = One(words, "priority") is { } priority ? int.Parse(priority, CultureInfo.InvariantCulture) : null,
            NodeSelector = Pairs(words, "select"),
            Affinity = new Affinity
            {
                NodeAffinity = words.Any(word => word.StartsWith("where=", StringComparison.Ordinal)) ? new() { Required = Selector(words) } : null,
                PodAffinity = near is null ? null : new PodAffinity { Required = near },
                PodAntiAffinity = apart is null ? null : new PodAffinity { Required = apart },
            },
            Tolerations = [.. All(words, "tolerates").Select(key => new Toleration { Key = key, Operator = "Exists" })],
            TopologySpreadConstraints =
            [
                .. All(words, "spread").Select(text => text.Split('@')).Select(parts => new TopologySpreadConstraint
                {
                    MaxSkew = parts.Length > 2 ? int.Parse(parts[2], CultureInfo.InvariantCulture) : 1,
                    TopologyKey = Key(parts[1]),
                    WhenUnsatisfiable = "DoNotSchedule",
                    LabelSelector = App(parts[0]),
                    MinDomains = parts.Length > 3 ? int.Parse(parts[3], CultureInfo.InvariantCulture) : null,
                    MatchLabelKeys = ["track"],
                }),
            ],
            Containers =
            [
                new PodContainer
                {
                    Resources = new PodResources { Requests = Amounts(words) },
                    Ports = [.. All(words, "port").Select(port => new ContainerPort { HostPort = int.Parse(port, CultureInfo.InvariantCulture) })],
                },
            ],
            Volumes = [.. All(words, "claim").Select(claim => new PodVolume { PersistentVolumeClaim = new ClaimedVolume { ClaimName = claim } })],
        };
    }

    private static Pool PoolOf(string name, string[] words) => new(name)
    {
        Weight = int.Parse(One(words, "weight") ?? "0", CultureInfo.InvariantCulture),
        Labels = Pairs(words, "label"),
        Taints = TaintsOf(words),
        Room = new PoolRoom
        {
            Machines = One(words, "machines") is { } machines ? int.Parse(machines, CultureInfo.InvariantCulture) : null,
            Cpu = One(words, "cpu") is { } cpu ? ResourceQuantity.ToDouble(cpu) : null,
            Memory = One(words, "memory") is { } memory ? ResourceQuantity.ToDouble(memory) : null,
            PricePerHour = One(words, "price") is { } price ? decimal.Parse(price, CultureInfo.InvariantCulture) : null,
        },
    };

    private static Pool With(Pool pool, string type, string[] words)
    {
        var has = Amounts(words).ToDictionary(amount => amount.Key, amount => ResourceQuantity.ToDouble(amount.Value));
        has.TryAdd("pods", 110);
        return pool with
        {
            Offerings =
            [
                .. pool.Offerings,
                .. One(words, "zones")!.Split(',').Select(zone =>
                    new Offering(type, zone, "on-demand", decimal.Parse(One(words, "price")!, CultureInfo.InvariantCulture))
                    {
                        Total = has,
                        Allocatable = has,
                        Labels = new Dictionary<string, string>(Pairs(words, "label")) { [Key("zone")] = zone },
                    }),
            ],
        };
    }

    private static Node NodeOf(string name, string[] words)
    {
        var labels = new Dictionary<string, string>(Pairs(words, "label")) { [Key("host")] = name, [Key("zone")] = One(words, "zone") ?? "a" };
        return new Node
        {
            Metadata = Meta(name, labels),
            Spec = new NodeSpec { Taints = TaintsOf(words), Unschedulable = words.Contains("cordoned") },
            Status = new NodeStatus
            {
                Ready = !words.Contains("unready"),
                Allocatable = new Dictionary<string, string>(Amounts(words)) { ["pods"] = One(words, "pods") ?? "110" },
            },
        };
    }

    private static ComingMachine Coming(PlacementRequest request, string name, string[] words)
    {
        var pool = request.Pools.Single(pool => pool.Name == One(words, "pool"));
        return new ComingMachine(name, pool, pool.Offerings.Single(o => o.Type == One(words, "type") && o.Zone == One(words, "zone")));
    }

    private static IEnumerable<PlacedPod> Pods(string name, string[] words)
    {
        var count = words is [['x', .. var times], ..] ? int.Parse(times, CultureInfo.InvariantCulture) : 0;
        var labels = new[] { "app", "track" }.Where(key => One(words, key) is not null).ToDictionary(key => key, key => One(words, key)!);
        var owner = One(words, "of") is { } set ? new[] { new OwnerReference { Kind = "DaemonSet", Name = set } } : null;
        var pod = new PlacedPod { Metadata = Meta(name, labels) with { OwnerReferences = owner }, Spec = Spec(words) };
        return count == 0
            ? [pod]
            : Enumerable.Range(1, count).Select(i => pod with { Metadata = pod.Metadata with { Name = $"{name}-{i}" } });
    }

    private static ObjectMeta Meta(string name, IReadOnlyDictionary<string, string>? labels = null) =>
        new() { Name = name, Namespace = "default", Labels = labels };

    private static Dictionary<string, string> Amounts(string[] words) =>
        Resources.Where(resource => One(words, resource.Word) is not null).ToDictionary(r => r.Name, r => One(words, r.Word)!);

    /// <summary>As <c>where=zone:In:a,b</c>.</summary>
    private static NodeSelector Selector(string[] words) => new()
    {
        NodeSelectorTerms =
        [
            new NodeSelectorTerm
            {
                MatchExpressions =
                [
                    .. All(words, "where").Select(text => text.Split(':')).Select(parts => new NodeSelectorRequirement
                    {
                        Key = Key(parts[0]),
                        Operator = parts[1],
                        Values = parts.Length > 2 ? parts[2].Split(',') : null,
                    }),
                ],
            },
        ],
    };

    /// <summary>As <c>near=web@zone</c>.</summary>
    private static PodAffinityTerm[]? Terms(string[] words, string key)
    {
        var terms =
            from text in All(words, key)
            let parts = text.Split('@')
            select new PodAffinityTerm { TopologyKey = Key(parts[1]), LabelSelector = App(parts[0]) };
        return terms.Any() ? [.. terms] : null;
    }

    private static LabelSelector App(string app) => new() { MatchLabels = new Dictionary<string, string> { ["app"] = app } };

    private static Taint[] TaintsOf(string[] words) => [.. All(words, "taint").Select(key => new Taint { Key = key, Effect = "NoSchedule" })];

    /// <summary>As <c>label=arch:arm64</c>.</summary>
    private static Dictionary<string, string> Pairs(string[] words, string key) =>
        All(words, key).Select(text => text.Split(':')).ToDictionary(parts => Key(parts[0]), parts => parts[1]);

    private static string Key(string name) => name switch
    {
        "zone" => "topology.kubernetes.io/zone",
        "host" => "kubernetes.io/hostname",
        "arch" => "kubernetes.io/arch",
        _ => name,
    };

    private static string? One(string[] words, string key) => All(words, key).SingleOrDefault();

    private static IEnumerable<string> All(string[] words, string key) =>
        words.Where(word => word.StartsWith(key + "=", StringComparison.Ordinal)).Select(word => word[(key.Length + 1)..]);
}
