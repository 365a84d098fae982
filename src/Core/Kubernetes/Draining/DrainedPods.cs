using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;

namespace Daytwo.Kubernetes.Draining;

/// <summary>Pods whose node is drained.</summary>
public static class DrainedPods
{
    /// <summary>From cluster-autoscaler. With <c>true</c>, the owner of a pod consents to the loss of its local data.</summary>
    public const string SafeToEvict = "cluster-autoscaler.kubernetes.io/safe-to-evict";

    /// <summary>All pods of a node, read now.</summary>
    public static async Task<IReadOnlyList<PlacedPod>> On(KubernetesClient client, string node, CancellationToken ct) =>
        (await client.List(PlacedPod.Resource, new ListRequest { FieldSelector = "spec.nodeName=" + node }, ct).ConfigureAwait(false)).Required().RequireAll();

    /// <summary>Asks a pod to leave.</summary>
    /// <returns>Why it stays for now, such as its budget; null when it leaves or is gone.</returns>
    public static async Task<string?> Evict(KubernetesClient client, PlacedPod pod, CancellationToken ct) =>
        Refusal(await client.Evict(pod.Metadata.Namespace!, pod.Metadata.Name, pod.Metadata.Uid, ct).ConfigureAwait(false));

    /// <summary>Lets a pod go whatever its budget says. It has the time to end that it asks for.</summary>
    /// <returns>Why it stays; null when it leaves or is gone.</returns>
    public static async Task<string?> Delete(KubernetesClient client, PlacedPod pod, CancellationToken ct)
    {
        var (exactly, type) = (new Precondition(pod.Metadata.Uid, null), PlacedPod.Resource.Type);
        return Refusal(await client.Delete(type, pod.Metadata.Namespace, pod.Metadata.Name, exactly, ct).ConfigureAwait(false));
    }

    /// <summary>What starts a pod again elsewhere, such as <c>Deployment web</c>; null when nothing does.</summary>
    public static string? Starter(PlacedPod pod) => Owner(pod) switch
    {
        null => null,
        // A Deployment names its ReplicaSets after itself and the version of its pods.
        { Kind: "ReplicaSet" } set when pod.Metadata.Labels?.GetValueOrDefault("pod-template-hash") is { } hash
            && set.Name.EndsWith("-" + hash, StringComparison.Ordinal) => "Deployment " + set.Name[..^(hash.Length + 1)],
        var owner => $"{owner.Kind} {owner.Name}",
    };

    /// <summary>Namespace and name, for people.</summary>
    public static string Name(PlacedPod pod) => $"{pod.Metadata.Namespace}/{pod.Metadata.Name}";

    /// <summary>The names of some pods: the first few, and how many more there are.</summary>
    public static string Names(IReadOnlyCollection<PlacedPod> pods) => List(pods, Name);

    /// <summary>The names of pods that a drain waits for, with the finalizers that keep those that were deleted.</summary>
    public static string Waiting(IReadOnlyCollection<PlacedPod> pods) =>
        List(pods, pod => Name(pod) + (Finalizers(pod) is { } held ? $" (deleted, and kept by {held})" : ""));

    internal static string List<T>(IReadOnlyCollection<T> all, Func<T, string> describe) =>
        string.Join(", ", all.Take(3).Select(describe)) + (all.Count > 3 ? $" and {all.Count - 3} more" : "");

    /// <summary>What keeps a pod that was deleted; null when nothing does.</summary>
    public static string? Finalizers(PlacedPod pod) =>
        pod.Metadata is { DeletionTimestamp: not null, Finalizers: [_, ..] finalizers }
            ? $"the finalizer{(finalizers.Count == 1 ? "" : "s")} {string.Join(", ", finalizers)}"
            : null;

    /// <summary>
    /// As <c>kubectl drain</c> decides: DaemonSets' pods and the node's own stay, and those that have ended do not count.
    /// </summary>
    public static bool MustLeave(PlacedPod pod) =>
        Owner(pod)?.Kind is not ("DaemonSet" or "Node") && pod.Status?.Phase is not ("Succeeded" or "Failed");

    /// <summary>A DaemonSet's pod whose local data counts when the node's disk is given up.</summary>
    internal static bool GuardsDisk(PlacedPod pod) => Owner(pod)?.Kind == "DaemonSet"
        && (pod.Metadata.Annotations?.GetValueOrDefault(SafeToEvict) == "false" || (NeedsConsent(pod) && LostDisk.WritesOwnFolder(pod)));

    public static bool IsAlone(PlacedPod pod) => Owner(pod) is null;

    /// <summary>The label alone travels with every manifest that somebody copies.</summary>
    internal static bool IsDaytwos(PlacedPod pod) =>
        pod.Metadata.Namespace == "daytwo-system" && pod.Metadata.Labels?.GetValueOrDefault("app.kubernetes.io/name") == "daytwo";

    /// <summary>Whether an eviction would delete data that somebody may miss. Nobody expects what is in memory to last.</summary>
    public static bool HasLocalData(PlacedPod pod) =>
        pod.Spec?.Volumes?.Any(volume => volume.EmptyDir is { Medium: null or "" }) == true && NeedsConsent(pod);

    internal static bool NeedsConsent(PlacedPod pod) => !IsSafeToEvict(pod.Metadata) && !IsDaytwos(pod);

    internal static bool IsSafeToEvict(ObjectMeta meta) => meta.Annotations?.GetValueOrDefault(SafeToEvict) == "true";

    /// <summary>Why pods with local data stay, and what lets them go.</summary>
    /// <param name="consent">How to accept the loss for all pods, such as <c>add --delete-emptydir-data</c>.</param>
    public static string LocalDataObjection(string pods, string consent, string volumes = "emptyDir") =>
        $"{pods} would lose the data in {volumes} volumes: {consent}, or annotate pods that need none of it with {SafeToEvict}=true";

    internal static OwnerReference? Owner(PlacedPod pod) => pod.Metadata.OwnerReferences?.FirstOrDefault(owner => owner.Controller == true);

    private static string? Refusal(ApiResult<DeleteOutcome> answer) =>
        answer.Error is { Kind: not (ApiErrorKind.NotFound or ApiErrorKind.Conflict) } error ? error.Message : null;
}
