using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.Fencing;

/// <summary>A fenced Node, and what is still on it.</summary>
/// <param name="Volumes">The names of its VolumeAttachments.</param>
public sealed record FencedNode(Node Node, IReadOnlyList<PlacedPod> Pods, IReadOnlyList<string> Volumes)
{
    /// <summary>The pods that would run elsewhere, if they did not tolerate the fence.</summary>
    public IReadOnlyList<PlacedPod> Staying => [.. Movable.Where(FenceTaints.IsToleratedBy)];

    /// <summary>The pods that are deleted and marked as failed, and that a finalizer keeps. A StatefulSet waits for their names.</summary>
    public IReadOnlyList<PlacedPod> Kept => [.. Pods.Except(Movable).Where(pod => DrainedPods.Finalizers(pod) is not null)];

    /// <summary>What Kubernetes has yet to take away, in words; null when nothing is left.</summary>
    public string? Remains
    {
        get
        {
            if (Movable.Where(pod => !FenceTaints.IsToleratedBy(pod)).ToArray() is [_, ..] leaving)
            {
                return DrainedPods.Waiting(leaving);
            }

            return Volumes is [var first, ..] ? $"the VolumeAttachment {first}" : null;
        }
    }

    private IEnumerable<PlacedPod> Movable => Pods.Where(DrainedPods.MustLeave);

    public static async Task<FencedNode> Read(KubernetesClient client, Node node, CancellationToken ct) =>
        new(node, await DrainedPods.On(client, node.Metadata.Name, ct), await AttachedVolumes.On(client, node.Metadata.Name, ct));
}
