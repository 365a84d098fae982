using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;

namespace Daytwo.Kubernetes.Draining;

/// <summary>The disk of a node that leaves for good. It has data that a reboot would keep.</summary>
/// <param name="Volumes">All of the cluster.</param>
public sealed record LostDisk(string Node, IReadOnlyList<PersistentVolume> Volumes)
{
    /// <summary>What is below these does not outlast a reboot either.</summary>
    private static readonly string[] Volatile = ["/dev/", "/proc/", "/run/", "/sys/", "/var/run/"];

    /// <summary>Where pod networks, drivers and log shippers set up a node or keep notes about it. A new node gets its own.</summary>
    private static readonly string[] OfTheNode =
    [
        "/etc/", "/lib/", "/opt/cni/", "/tmp/", "/usr/", "/var/log/", "/var/lib/calico/", "/var/lib/cilium/", "/var/lib/cni/",
        "/var/lib/containerd/", "/var/lib/containers/", "/var/lib/docker/", "/var/lib/kubelet/", "/var/lib/weave/",
    ];

    /// <summary>404 means that this API has no such kind.</summary>
    public static async Task<IReadOnlyList<PersistentVolume>> ReadVolumes(KubernetesClient client, CancellationToken ct) =>
        (await client.List(PersistentVolume.Resource, new ListRequest(), ct).ConfigureAwait(false)).OrNull()?.RequireAll() ?? [];

    public static bool WritesHostPath(PlacedPod pod) => WrittenPaths(pod).Any();

    /// <summary>As a storage daemon does. A pod that mounts the whole root looks after the node.</summary>
    public static bool WritesOwnFolder(PlacedPod pod) => WrittenPaths(pod).Any(path => path != "/" && !IsBelow(path, OfTheNode));

    public static bool Uses(PlacedPod pod, PersistentVolume volume) => Owns(pod, volume)
        || pod.Spec?.Volumes?.Any(used => IsClaimed(volume, pod, used.PersistentVolumeClaim?.ClaimName)) == true;

    /// <summary>The volumes here that are or were bound to a claim, also those that no pod uses just now.</summary>
    /// <param name="pods">All pods of the node.</param>
    public IReadOnlyList<PersistentVolume> VolumesWithData(IReadOnlyList<PlacedPod> pods) =>
    [
        .. from volume in Volumes
           where volume is { Spec.ClaimRef.Uid: not null, Metadata.DeletionTimestamp: null }
               && !DrainedPods.IsSafeToEvict(volume.Metadata)
           where IsTiedHere(volume.Spec!) || ((volume.Spec!.HostPath ?? volume.Spec.Local) is not null && IsUsed(volume, pods))
           where !pods.Any(pod => Owns(pod, volume) && !(Counts(pod) && DrainedPods.NeedsConsent(pod)))
           select volume,
    ];

    /// <summary>Why volumes keep the node, and what lets it go.</summary>
    public string Objection(IReadOnlyList<PersistentVolume> volumes, string consent)
    {
        var names = DrainedPods.List(volumes, one => $"{one.Metadata.Name} of {one.Spec!.ClaimRef!.Namespace}/{one.Spec.ClaimRef.Name}");
        return $"the cluster would lose the PersistentVolume {names} with the disk of {Node}: {consent}, "
            + $"or annotate volumes that nobody needs with {DrainedPods.SafeToEvict}=true";
    }

    /// <summary>The paths of the machine at which a pod may keep data, each with a final slash.</summary>
    private static IEnumerable<string> WrittenPaths(PlacedPod pod) =>
        from volume in pod.Spec?.Volumes ?? []
        where volume.HostPath is not null
        let path = volume.HostPath!.GetValueOrDefault("path")?.TrimEnd('/') + "/"
        where HoldsData(path, volume.HostPath!.GetValueOrDefault("type"))
        where (pod.Spec!.Containers ?? []).Concat(pod.Spec.InitContainers ?? []).Any(container => container.Writes(volume.Name))
        select path;

    private static bool HoldsData(string path, string? type) =>
        type == "BlockDevice" || (type is not ("Socket" or "CharDevice") && !IsBelow(path, Volatile));

    private static bool IsBelow(string path, string[] folders) => folders.Any(folder => path.StartsWith(folder, StringComparison.Ordinal));

    private static bool IsUsed(PersistentVolume volume, IEnumerable<PlacedPod> pods) =>
        pods.Any(pod => Counts(pod) && Uses(pod, volume));

    private static bool Counts(PlacedPod pod) => DrainedPods.MustLeave(pod) || DrainedPods.GuardsDisk(pod);

    /// <summary>An ephemeral volume ends with its pod, so the pod decides whether it counts.</summary>
    private static bool Owns(PlacedPod pod, PersistentVolume volume) =>
        pod.Spec?.Volumes?.Any(used => used.Ephemeral is not null && IsClaimed(volume, pod, $"{pod.Metadata.Name}-{used.Name}")) == true;

    private static bool IsClaimed(PersistentVolume volume, PlacedPod pod, string? claim) =>
        volume.Spec?.ClaimRef is { } owner && owner.Name == claim && owner.Namespace == pod.Metadata.Namespace;

    /// <summary>By any key: drivers such as TopoLVM have a label of their own with the name of the node.</summary>
    private bool IsTiedHere(PersistentVolumeSpec volume) => volume.NodeAffinity?.Required?.NodeSelectorTerms is [_, ..] terms
        && terms.All(term => (term.MatchExpressions ?? []).Concat(term.MatchFields ?? [])
            .Any(wanted => wanted is { Operator: "In", Values: [var only] } && only == Node));
}
