using System.Net;
using Daytwo.AgentApi.Routes;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>The addresses of the pods of new machines.</summary>
internal static class PodRanges
{
    /// <summary>Ranges that nobody has, the lowest first.</summary>
    /// <param name="network">Such as <c>10.200.0.0/16</c>; each machine gets a /24 of it.</param>
    /// <param name="taken">The ranges of all nodes and machines.</param>
    public static IEnumerable<string> Free(string network, IEnumerable<string> taken)
    {
        var used = taken.ToHashSet(StringComparer.Ordinal);
        return Enumerable.Range(0, 1 << Math.Max(0, 24 - IPNetwork.Parse(network).PrefixLength))
            .Select(index => AddressRange.Pods(network, index))
            .Where(range => !used.Contains(range));
    }
}
