using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;

namespace Daytwo.Operator.Fencing;

/// <summary>The taints of a Node whose machine is proven to be off.</summary>
/// <remarks>
/// With <see cref="OutOfService"/>, Kubernetes deletes its pods by force and detaches their volumes. A second taint says that Daytwo set
/// the first, and during which boot. That is no annotation, because a kubelet may change those of its Node.
/// </remarks>
public static class FenceTaints
{
    private const string Mark = "daytwo.dev/fenced";

    public static Taint OutOfService { get; } = new() { Key = "node.kubernetes.io/out-of-service", Value = "nodeshutdown", Effect = "NoExecute" };

    /// <summary>By Daytwo or anyone else.</summary>
    public static bool IsFenced(Node node) => Of(node).Any(IsOutOfService);

    public static bool IsOurs(Node node) => Of(node).Any(taint => taint.Key == Mark);

    public static bool HasBootedSince(Node node) => Of(node).Any(taint => taint.Key == Mark && taint.Value != BootOf(node));

    /// <summary>Whether Kubernetes leaves a pod on a fenced Node.</summary>
    public static bool IsToleratedBy(PlacedPod pod) =>
        pod.Metadata.DeletionTimestamp is null && pod.Spec?.Tolerations?.Any(toleration => toleration.Covers(OutOfService)) == true;

    /// <summary>Replaces an earlier fence. It fails if the Node has changed since it was read, because the machine may be back.</summary>
    public static JsonPatchOperation[] Adding(Node node)
    {
        JsonNode[] added = [Json(OutOfService), Json(new Taint { Key = Mark, Value = BootOf(node), Effect = "NoSchedule" })];
        return Of(node).Count == 0
            ? [IsUnchanged(node), JsonPatchOperation.Add("/spec/taints", new JsonArray(added))]
            : [.. Removing(node), .. added.Select(taint => JsonPatchOperation.Add("/spec/taints/-", taint))];
    }

    public static JsonPatchOperation[] Removing(Node node)
    {
        var lastFirst = Of(node).Index().Where(taint => IsOutOfService(taint.Item) || taint.Item.Key == Mark).Reverse();
        return [IsUnchanged(node), .. lastFirst.Select(taint => JsonPatchOperation.Remove($"/spec/taints/{taint.Index}"))];
    }

    private static IReadOnlyList<Taint> Of(Node node) => node.Spec?.Taints ?? [];

    private static bool IsOutOfService(Taint taint) => taint.Key == OutOfService.Key && taint.Effect == OutOfService.Effect;

    private static JsonPatchOperation IsUnchanged(Node node) => JsonPatchOperation.Test("/metadata/resourceVersion", node.Metadata.ResourceVersion);

    /// <summary>A digest, because the kubelet chooses the text, and a taint takes only some.</summary>
    private static string BootOf(Node node) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(node.Status?.NodeInfo?.BootId ?? "")), 0, 8);

    private static JsonObject Json(Taint taint) => new() { ["key"] = taint.Key, ["value"] = taint.Value, ["effect"] = taint.Effect };
}
