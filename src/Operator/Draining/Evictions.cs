using System.Collections.Concurrent;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.Draining;

/// <summary>Lets pods leave nodes, and remembers what kept them. An operator that has forgotten asks once more.</summary>
internal sealed class Evictions(KubernetesClient client, TimeProvider time)
{
    private readonly ConcurrentDictionary<string, Drain> _asked = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, FirstPods> _first = new(StringComparer.Ordinal);

    /// <summary>
    /// How far a node is. Once its pods were asked to leave, they are listed only every <see cref="DrainStep.PollInterval"/>: with many
    /// nodes under way, every change of one would list the pods of all.
    /// </summary>
    public async Task<Drain> Read(string node, CancellationToken ct)
    {
        var now = time.GetUtcNow();
        if (!_asked.TryGetValue(node, out var known))
        {
            var pods = await DrainedPods.On(client, node, ct);
            _first[node] = new FirstPods(pods);
            return new Drain(pods, null, []);
        }

        if (known.ReadAt <= now && now < known.ReadAt + DrainStep.PollInterval)
        {
            return known;
        }

        var present = await DrainedPods.On(client, node, ct);
        return _asked[node] = known with { Pods = _first.GetOrAdd(node, new FirstPods(present)).WithoutSuccessors(present), ReadAt = now };
    }

    /// <summary>Asks pods to leave, as far as their budgets allow.</summary>
    public Task Evict(string node, IReadOnlyList<PlacedPod> pods, CancellationToken ct) => Ask(node, pods, DrainedPods.Evict, ct);

    /// <summary>Lets pods go, whatever their budgets say.</summary>
    public Task Delete(string node, IReadOnlyList<PlacedPod> pods, CancellationToken ct) => Ask(node, pods, DrainedPods.Delete, ct);

    /// <summary>Called when a node begins anew, or is done.</summary>
    public void Forget(string node)
    {
        _asked.TryRemove(node, out _);
        _first.TryRemove(node, out _);
    }

    private async Task Ask(
        string node,
        IReadOnlyList<PlacedPod> pods,
        Func<KubernetesClient, PlacedPod, CancellationToken, Task<string?>> leave,
        CancellationToken ct)
    {
        var refusals = await Task.WhenAll(pods.Select(async pod =>
            await leave(client, pod, ct) is { } refusal ? $"{DrainedPods.Name(pod)} ({refusal})" : null));
        _asked[node] = new Drain(pods, time.GetUtcNow(), [.. refusals.OfType<string>()]);
    }
}
