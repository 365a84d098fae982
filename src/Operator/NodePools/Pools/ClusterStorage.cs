using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>What volumes mean for where pods can run, as the scheduler sees it.</summary>
public sealed class ClusterStorage
{
    /// <summary>Names the volumes that a node can attach, as if they were one of its resources.</summary>
    private const string Attachable = "attachable-volumes-";

    private const string Ebs = "ebs.csi.aws.com";
    private const string Zone = "topology.kubernetes.io/zone";

    /// <summary>
    /// Other names for the label with the zone. The driver's own comes to a Node with the driver, and older volumes name the last one,
    /// which the scheduler takes for the first.
    /// </summary>
    private static readonly string[] ZoneLabels = [Zone, "topology.ebs.csi.aws.com/zone", "failure-domain.beta.kubernetes.io/zone"];

    private readonly Dictionary<string, PersistentVolumeClaim> _claims;
    private readonly Dictionary<string, PersistentVolume> _volumes = new(StringComparer.Ordinal);
    private readonly Dictionary<string, StorageClass> _classes;
    private readonly StorageClass? _usualClass;
    private readonly Dictionary<string, CsiNode> _nodes;

    public ClusterStorage(
        IReadOnlyList<PersistentVolumeClaim> claims,
        IReadOnlyList<PersistentVolume> volumes,
        IReadOnlyList<StorageClass> classes,
        IReadOnlyList<CsiNode> nodes)
    {
        Volumes = volumes;
        _claims = claims.ToDictionary(claim => $"{claim.Metadata.Namespace}/{claim.Metadata.Name}", StringComparer.Ordinal);
        _classes = classes.ToDictionary(one => one.Metadata.Name, StringComparer.Ordinal);
        _usualClass = classes.FirstOrDefault(one => one.Metadata.Annotations?.GetValueOrDefault("storageclass.kubernetes.io/is-default-class") == "true");
        _nodes = nodes.ToDictionary(node => node.Metadata.Name, StringComparer.Ordinal);
        // A volume that was kept still names the claim that it was for, beside the one of the claim's successor.
        foreach (var volume in volumes.Where(volume => volume.Spec?.ClaimRef is not null))
        {
            var name = $"{volume.Spec!.ClaimRef!.Namespace}/{volume.Spec.ClaimRef.Name}";
            if (_claims.GetValueOrDefault(name) is not { Spec.VolumeName: { Length: > 0 } own } || own == volume.Metadata.Name)
            {
                _volumes[name] = volume;
            }
        }

        Nodes = _claims.Keys.Union(_volumes.Keys)
            .Select(claim => (Claim: claim, Nodes: NodesOf(claim)))
            .Concat(classes.Select(one => (Claim: one.Metadata.Name, Nodes: NodesOf(one))))
            .Where(claim => claim.Nodes is not null)
            .ToDictionary(claim => claim.Claim, claim => claim.Nodes!, StringComparer.Ordinal);
    }

    /// <summary>The nodes that can use the volumes of claims, by <c>NAMESPACE/CLAIM</c>, and new volumes, by StorageClass.</summary>
    public IReadOnlyDictionary<string, NodeSelector> Nodes { get; }

    internal IReadOnlyList<PersistentVolume> Volumes { get; }

    /// <summary>How many volumes a new machine can attach: what EC2 allows, less network cards and disks of its own.</summary>
    public static IReadOnlyDictionary<string, double> OfNewMachine { get; } = new Dictionary<string, double> { [Attachable + Ebs] = 25 };

    /// <exception cref="ApiErrorException">The API refuses a list.</exception>
    internal static async Task<ClusterStorage> Read(KubernetesClient client, CancellationToken ct)
    {
        var (volumes, claims) = (await All(PersistentVolume.Resource), await All(PersistentVolumeClaim.Resource));
        return new ClusterStorage(claims, volumes, await All(StorageClass.Resource), await All(CsiNode.Resource));

        // 404 means that this API has no such kind.
        async Task<IReadOnlyList<T>> All<T>(Resource<T> resource) where T : class, IObject =>
            (await client.List(resource, new ListRequest(), ct)).OrNull()?.RequireAll() ?? [];
    }

    /// <summary>What a pod waits for before any node can take it, continuing a sentence about the pod; null when nothing.</summary>
    public string? ObstacleOf(PlacedPod pod)
    {
        if (pod.Spec?.ResourceClaims is { Count: > 0 })
        {
            return "claims devices (spec.resourceClaims), and no pool knows which machines have them";
        }

        return Claims(pod).Select(ObstacleOf).FirstOrDefault(obstacle => obstacle is not null);
    }

    /// <summary>The names of the volumes that a pod's claims have by now; null when it has no claims.</summary>
    public string? VolumesOf(PlacedPod pod) =>
        Claims(pod).Select(claim => _volumes.GetValueOrDefault(claim.Key)?.Metadata.Name ?? "-").ToArray() is { Length: > 0 } names
            ? string.Join(' ', names)
            : null;

    /// <summary>A pod that also requests the volumes that its node has to attach, with its ephemeral volumes resolved.</summary>
    public PlacedPod Counted(PlacedPod pod)
    {
        if (pod.Spec?.Volumes is { } volumes && volumes.Any(volume => volume.Ephemeral is not null))
        {
            pod = pod with { Spec = pod.Spec with { Volumes = [.. volumes.Select(volume => Resolved(pod, volume))] } };
        }

        var drivers = Claims(pod).Select(DriverOf).OfType<string>().CountBy(driver => driver).ToArray();
        return drivers.Length == 0 ? pod : pod with
        {
            Spec = pod.Spec! with
            {
                Overhead = new Dictionary<string, string>(
                    [.. pod.Spec.Overhead ?? new Dictionary<string, string>(), .. drivers.Select(driver => KeyValuePair.Create(Attachable + driver.Key, $"{driver.Value}"))]),
            },
        };
    }

    /// <summary>A Node that also offers the volumes that it can attach.</summary>
    public Node Counted(Node node)
    {
        var drivers = _nodes.GetValueOrDefault(node.Metadata.Name)?.Spec?.Drivers ?? [];
        var limits = drivers.Where(driver => driver.Allocatable?.Count is not null).ToArray();
        return limits.Length == 0 || node.Status?.Allocatable is null ? node : node with
        {
            Status = node.Status with
            {
                Allocatable = new Dictionary<string, string>(
                    [.. node.Status.Allocatable, .. limits.Select(driver => KeyValuePair.Create(Attachable + driver.Name, $"{driver.Allocatable!.Count}"))]),
            },
        };
    }

    private IEnumerable<UsedClaim> Claims(PlacedPod pod) =>
        (pod.Spec?.Volumes ?? []).Select(volume => ClaimOf(pod, volume)).OfType<UsedClaim>().DistinctBy(claim => claim.Name);

    private UsedClaim? ClaimOf(PlacedPod pod, PodVolume volume)
    {
        var name = volume.Ephemeral is null ? volume.PersistentVolumeClaim?.ClaimName : $"{pod.Metadata.Name}-{volume.Name}";
        if (name is null)
        {
            return null;
        }

        var key = $"{pod.Metadata.Namespace}/{name}";
        return new UsedClaim(name, key, _claims.GetValueOrDefault(key) ?? volume.ClaimTemplate());
    }

    /// <summary>
    /// An ephemeral volume that exists ties a waiting pod to its place. The successor of a running pod gets a new one, so only the
    /// StorageClass counts there.
    /// </summary>
    private PodVolume Resolved(PlacedPod pod, PodVolume volume)
    {
        if (volume.Ephemeral is null || ClaimOf(pod, volume) is not { } claim)
        {
            return volume;
        }

        if (string.IsNullOrEmpty(pod.Spec?.NodeName) && _volumes.ContainsKey(claim.Key))
        {
            return new PodVolume { PersistentVolumeClaim = new ClaimedVolume { ClaimName = claim.Name } };
        }

        var spec = new PersistentVolumeClaimSpec { StorageClassName = ClassOf(claim.Found?.Spec)?.Metadata.Name ?? "" };
        return volume.WithClaimTemplate(new PersistentVolumeClaim { Spec = spec });
    }

    private string? ObstacleOf(UsedClaim used)
    {
        var (claim, key, found) = used;
        if (_volumes.ContainsKey(key))
        {
            return null;
        }

        if (found is null)
        {
            return $"waits for the claim {claim}, which does not exist";
        }

        return ClassOf(found.Spec) switch
        {
            null => $"waits for a volume for its claim {claim}: {(string.IsNullOrEmpty(found.Spec?.StorageClassName) ? "it has no StorageClass" : $"there is no StorageClass {found.Spec.StorageClassName}")}",
            { VolumeBindingMode: "WaitForFirstConsumer" } => null,
            _ => $"waits for the volume of its claim {claim}: only then it is known where that can be used",
        };
    }

    private StorageClass? ClassOf(PersistentVolumeClaimSpec? claim) =>
        claim?.StorageClassName is { } name ? _classes.GetValueOrDefault(name) : _usualClass;

    private string? DriverOf(UsedClaim claim)
    {
        if (_volumes.TryGetValue(claim.Key, out var volume))
        {
            return volume.Spec!.Csi?.Driver;
        }

        return claim.Found is { } found ? ClassOf(found.Spec)?.Provisioner : null;
    }

    private NodeSelector? NodesOf(string claim)
    {
        if (_volumes.TryGetValue(claim, out var volume))
        {
            return volume.Spec!.NodeAffinity?.Required is { } required ? Plain(required) : InZone(volume);
        }

        return NodesOf(ClassOf(_claims[claim].Spec));
    }

    private static NodeSelector? NodesOf(StorageClass? storageClass) => storageClass?.AllowedTopologies is { Count: > 0 } terms
        ? Plain(Selector(terms.Select(term => (term.MatchLabelExpressions ?? []).Select(wanted => (wanted.Key, wanted.Values)))))
        : null;

    private static NodeSelector? InZone(PersistentVolume volume)
    {
        var zones = ZoneLabels.Select(label => volume.Metadata.Labels?.GetValueOrDefault(label))
            .FirstOrDefault(zones => !string.IsNullOrEmpty(zones));
        return zones is null ? null : Selector([[(Zone, zones.Split("__"))]]);
    }

    /// <summary>The same with the usual label for the zone.</summary>
    private static NodeSelector Plain(NodeSelector selector) => selector with
    {
        NodeSelectorTerms =
        [
            .. (selector.NodeSelectorTerms ?? [])
                .Select(term => term with { MatchExpressions = [.. (term.MatchExpressions ?? []).Select(Plain)] }),
        ],
    };

    private static NodeSelectorRequirement Plain(NodeSelectorRequirement wanted) =>
        ZoneLabels.Contains(wanted.Key) ? wanted with { Key = Zone } : wanted;

    private static NodeSelector Selector(IEnumerable<IEnumerable<(string Key, IReadOnlyList<string> Values)>> terms) => new()
    {
        NodeSelectorTerms =
        [
            .. terms.Select(term => new NodeSelectorTerm
            {
                MatchExpressions = [.. term.Select(wanted => new NodeSelectorRequirement { Key = wanted.Key, Operator = "In", Values = wanted.Values })],
            }),
        ],
    };

    /// <param name="Key"><c>NAMESPACE/CLAIM</c>.</param>
    /// <param name="Found">The claim, or the template that it is about to be made from; null when there is neither.</param>
    private sealed record UsedClaim(string Name, string Key, PersistentVolumeClaim? Found);
}
