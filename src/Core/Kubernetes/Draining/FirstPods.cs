using System.Collections.Concurrent;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Kubernetes.Draining;

/// <summary>The pods that each controller had on a node when the drain first saw one of them.</summary>
/// <remarks>
/// A pod that names its node, or tolerates the cordon, is replaced on the same node. Evicting these successors would never end, so they
/// stay, as with <c>kubectl drain</c>.
/// </remarks>
public sealed class FirstPods
{
    /// <summary>The UIDs of pods, by that of their controller.</summary>
    private readonly ConcurrentDictionary<string, HashSet<string>> _first = new();

    public FirstPods(IReadOnlyList<PlacedPod> present) => Note(present);

    public IReadOnlyList<PlacedPod> WithoutSuccessors(IReadOnlyList<PlacedPod> pods)
    {
        Note(pods);
        return [.. pods.Where(pod => DrainedPods.Owner(pod)?.Uid is not { } owner || _first[owner].Contains(pod.Metadata.Uid))];
    }

    private void Note(IReadOnlyList<PlacedPod> pods)
    {
        foreach (var owned in pods.GroupBy(pod => DrainedPods.Owner(pod)?.Uid).Where(owned => owned.Key is not null))
        {
            _first.TryAdd(owned.Key!, [.. owned.Select(pod => pod.Metadata.Uid)]);
        }
    }
}
