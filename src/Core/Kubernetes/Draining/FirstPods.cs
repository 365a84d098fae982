using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Kubernetes.Draining;

/// <summary>The pods that a node had when its drain began.</summary>
/// <remarks>
/// A pod that names its node, or tolerates the cordon, is replaced on the same node. Evicting these successors would never end, so they
/// stay, as with <c>kubectl drain</c>.
/// </remarks>
internal sealed class FirstPods(IReadOnlyList<PlacedPod> first)
{
    private readonly HashSet<string> _pods = [.. first.Select(pod => pod.Metadata.Uid)];
    private readonly HashSet<string?> _controllers = [.. first.Select(DrainedPods.Owner).OfType<OwnerReference>().Select(one => one.Uid)];

    public IReadOnlyList<PlacedPod> WithoutSuccessors(IEnumerable<PlacedPod> pods) =>
        [.. pods.Where(pod => _pods.Contains(pod.Metadata.Uid) || !_controllers.Contains(DrainedPods.Owner(pod)?.Uid))];
}
