using Daytwo.Agent.Machines.Routes;
using Daytwo.AgentApi.Facts;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Rendering;

/// <summary>The addresses of each worker's pods. A worker keeps its range when others come and go.</summary>
internal static class PodRanges
{
    public static IReadOnlyDictionary<string, string> None { get; } = new Dictionary<string, string>();

    /// <param name="facts">Of each machine, by name; a worker that is off has none.</param>
    /// <param name="routes">What the control plane knows of the ranges of workers that are off.</param>
    /// <returns>A /24 for each worker, by name; none when another pod network chooses the addresses.</returns>
    public static IReadOnlyDictionary<string, string> Of(
        ClusterSpec spec, IReadOnlyDictionary<string, HostFacts> facts, IReadOnlyList<PodRoute>? routes = null)
    {
        if (spec.Network.Plugin != PodNetwork.Bridge)
        {
            return None;
        }

        var addresses = new ClusterAddresses(spec);
        var ranges = spec.Workers
            .Where(worker => facts.GetValueOrDefault(worker.Name)?.Profile?.Pods is not null)
            .ToDictionary(worker => worker.Name, worker => facts[worker.Name].Profile!.Pods!, StringComparer.Ordinal);
        // A worker that is off comes back with its range, so no new worker gets one that is routed to another machine.
        var answering = spec.Workers.Where(worker => facts.ContainsKey(worker.Name)).Select(worker => worker.Address).ToHashSet();
        var routed = (routes ?? [])
            .Select(route => (Range: route.Range.ToString(), Address: route.Address.ToString()))
            .Where(route => !answering.Contains(route.Address) && !ranges.ContainsValue(route.Range))
            .ToArray();
        foreach (var worker in spec.Workers)
        {
            if (routed.FirstOrDefault(route => route.Address == worker.Address).Range is { } range)
            {
                ranges[worker.Name] = range;
            }
        }

        var taken = ranges.Values.Concat(routed.Select(route => route.Range)).ToHashSet();
        var free = new Queue<string>(Enumerable.Range(0, spec.Workers.Count + taken.Count).Select(addresses.PodsOf).Except(taken));
        foreach (var worker in spec.Workers.Where(worker => !ranges.ContainsKey(worker.Name)).ToArray())
        {
            ranges[worker.Name] = free.Dequeue();
        }

        return ranges;
    }
}
