using Daytwo.Cloud.Placement;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Bench.Placement;

/// <summary>
/// The input of Karpenter's own benchmark: 400 types of machines from 1 to 400 cores, and pods of which a fifth each is plain, spread over
/// zones, spread over machines, near others of its zone, and apart from others of its machine. Sizes and labels are drawn as there.
/// </summary>
internal static class DiversePods
{
    private const string Zone = "topology.kubernetes.io/zone";
    private const string Hostname = "kubernetes.io/hostname";
    private const double Gibibyte = 1L << 30;

    private static readonly (string Capacity, string Zone)[] Markets =
        [("spot", "zone-1"), ("spot", "zone-2"), ("on-demand", "zone-1"), ("on-demand", "zone-2"), ("on-demand", "zone-3")];

    public static PlacementRequest Request(int pods, int nodes = 0)
    {
        var random = new Random(42);
        return new PlacementRequest
        {
            Waiting = [.. Enumerable.Range(0, pods).Select(i => PodOf(i, Math.Min(i / Math.Max(pods / 5, 1), 5), random))],
            Nodes = [.. Enumerable.Range(0, nodes).Select(NodeOf)],
            Pools = [new Pool("general") { Offerings = [.. Enumerable.Range(1, 400).SelectMany(Offerings)] }],
        };
    }

    private static IEnumerable<Offering> Offerings(int cores) => Markets.Select(market =>
        new Offering($"type-{cores}", market.Zone, market.Capacity, (decimal)((0.1 * cores) + (0.1 * cores * 2 * Gibibyte / 1e9)))
        {
            Total = new Dictionary<string, double> { ["cpu"] = cores, ["memory"] = cores * 2 * Gibibyte, ["pods"] = cores * 10 },
            Allocatable = new Dictionary<string, double>
            {
                ["cpu"] = cores - 0.1,
                ["memory"] = (cores * 2 * Gibibyte) - (10 << 20),
                ["pods"] = cores * 10,
            },
            Labels = new Dictionary<string, string>
            {
                [Zone] = market.Zone,
                ["node.kubernetes.io/instance-type"] = $"type-{cores}",
                ["karpenter.sh/capacity-type"] = market.Capacity,
            },
        });

    private static Node NodeOf(int number) => new()
    {
        Metadata = new ObjectMeta
        {
            Name = $"node-{number}",
            Labels = new Dictionary<string, string> { [Zone] = $"zone-{(number % 3) + 1}", [Hostname] = $"node-{number}" },
        },
        Status = new NodeStatus
        {
            Ready = true,
            Allocatable = new Dictionary<string, string> { ["cpu"] = "3900m", ["memory"] = "7990Mi", ["pods"] = "40" },
        },
    };

    /// <param name="share">Which fifth the pod is in; what is left over is plain.</param>
    private static PlacedPod PodOf(int number, int share, Random random)
    {
        var labels = share switch
        {
            3 => new Dictionary<string, string> { ["my-affinity"] = Letter(random) },
            4 => new Dictionary<string, string> { ["app"] = "nginx" },
            _ => new Dictionary<string, string> { ["my-label"] = Letter(random) },
        };
        PodAffinityTerm Like(string key) => new() { TopologyKey = key, LabelSelector = new LabelSelector { MatchLabels = labels } };
        TopologySpreadConstraint Spread(string key) => new()
        {
            MaxSkew = 1,
            TopologyKey = key,
            WhenUnsatisfiable = "DoNotSchedule",
            LabelSelector = new LabelSelector { MatchLabels = new Dictionary<string, string> { ["my-label"] = Letter(random) } },
        };
        return new PlacedPod
        {
            Metadata = new ObjectMeta { Name = $"pod-{number}", Namespace = "default", Uid = $"pod-{number}", Labels = labels },
            Spec = new PlacedPodSpec
            {
                TopologySpreadConstraints = share switch { 1 => [Spread(Zone)], 2 => [Spread(Hostname)], _ => null },
                Affinity = share switch
                {
                    3 => new Affinity { PodAffinity = new PodAffinity { Required = [Like(Zone)] } },
                    4 => new Affinity { PodAntiAffinity = new PodAffinity { Required = [Like(Hostname)] } },
                    _ => null,
                },
                Containers =
                [
                    new PodContainer
                    {
                        Resources = new PodResources
                        {
                            Requests = new Dictionary<string, string>
                            {
                                ["cpu"] = Any(random, "100m", "250m", "500m", "1000m", "1500m"),
                                ["memory"] = Any(random, "100Mi", "256Mi", "512Mi", "1024Mi", "2048Mi", "4096Mi"),
                            },
                        },
                    },
                ],
            },
        };
    }

    private static string Letter(Random random) => Any(random, "a", "b", "c", "d", "e", "f", "g");

    private static string Any(Random random, params ReadOnlySpan<string> values) => values[random.Next(values.Length)];
}
