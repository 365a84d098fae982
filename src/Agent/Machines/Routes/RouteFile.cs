using System.Net;
using Daytwo.AgentApi.Routes;

namespace Daytwo.Agent.Machines.Routes;

/// <summary>
/// The routes from a machine to the pods of others. A service sets them whenever the machine boots, also without the API.
/// </summary>
/// <remarks>
/// Guarantee: root runs the lines as commands, so they are written from parsed addresses only. No text from elsewhere gets into the file,
/// and what is no such route does not stay in it.
/// </remarks>
public static class RouteFile
{
    public const string Service = "daytwo-pod-routes.service";

    /// <summary>Lines that <c>ip -batch</c> reads.</summary>
    public const string Path = "/etc/kubernetes/pod-routes";

    /// <summary>
    /// What nftables reads on workers, and the table in it: pods that leave the cluster get the address of their node.
    /// </summary>
    public const string Translation = "/etc/kubernetes/pod-network.nft";

    /// <summary>The name of that table.</summary>
    public const string Table = "daytwo-pods";

    private const string Start = "route replace ";
    private const string Middle = " via ";

    /// <param name="range">The addresses of the pods, such as <c>10.200.1.0/24</c>.</param>
    /// <param name="address">The machine that they run on.</param>
    public static string Line(IPNetwork range, IPAddress address) => $"{Start}{range}{Middle}{address}\n";

    /// <summary>The routes in a file. Lines that are none are left out.</summary>
    public static IEnumerable<PodRoute> Read(string text) => text.Split('\n').Select(Parse).OfType<PodRoute>();

    /// <summary>The file with a route, in place of another one to the same pods.</summary>
    public static string With(string text, IPNetwork range, IPAddress address) =>
        string.Concat(Read(text)
            .Where(route => !route.Range.Equals(range))
            .Append(new PodRoute(range, address))
            .Select(route => Line(route.Range, route.Address))
            .Order(StringComparer.Ordinal));

    /// <exception cref="FormatException">The texts are not a range and an address of IPv4.</exception>
    public static string Line(string range, string address) => With("", range, address);

    /// <inheritdoc cref="Line(string, string)"/>
    public static string With(string text, string range, string address) => Parse(Start + range + Middle + address) is { } route
        ? With(text, route.Range, route.Address)
        : throw new FormatException("a route needs a range such as 10.200.1.0/24 and an address such as 10.240.0.20");

    private static PodRoute? Parse(string line) =>
        line.StartsWith(Start, StringComparison.Ordinal)
        && line[Start.Length..].Split(Middle) is [var range, var address]
        && Ipv4Text.Range(range) is { } pods
        && Ipv4Text.Address(address) is { } machine
            ? new PodRoute(pods, machine)
            : null;
}

/// <summary>A route to the pods of a machine.</summary>
/// <param name="Range">The addresses of the pods.</param>
/// <param name="Address">The machine that they run on.</param>
public sealed record PodRoute(IPNetwork Range, IPAddress Address);
