using System.Globalization;
using System.Net;
using System.Numerics;

namespace Daytwo.Agent.Machines.Routes;

/// <summary>The routes via other machines that the kernel has, as <c>/proc/net/route</c> lists them.</summary>
internal static class KernelRoutes
{
    public const string Path = "/proc/net/route";

    /// <param name="table">A heading, and a line for each route: interface, target, gateway, flags, three counts, mask.</param>
    public static IEnumerable<PodRoute> Read(string table) => All(table).Where(route => !route.Address.Equals(IPAddress.Any));

    /// <summary>Where the kernel sends packets for an address: to a router, or to the address itself if it is a neighbour.</summary>
    public static IPAddress NextHop(string table, IPAddress address) =>
        All(table).Where(route => route.Range.Contains(address)).MaxBy(route => route.Range.PrefixLength) is { } best
        && !best.Address.Equals(IPAddress.Any)
            ? best.Address
            : address;

    private static IEnumerable<PodRoute> All(string table) => table.Split('\n').Skip(1)
        .Select(line => line.Split('\t', StringSplitOptions.TrimEntries))
        .Where(fields => fields.Length > 7)
        .Select(fields => (Target: Number(fields[1]), Gateway: Number(fields[2]), Mask: Number(fields[7])))
        .Select(route => new PodRoute(
            new IPNetwork(new IPAddress(route.Target), BitOperations.PopCount(route.Mask)), new IPAddress(route.Gateway)));

    /// <summary>An address in the order of the machine's bytes, which <see cref="IPAddress"/> expects, too.</summary>
    private static uint Number(string text) => uint.Parse(text, NumberStyles.HexNumber, CultureInfo.InvariantCulture);
}
