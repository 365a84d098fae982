using Daytwo.Agent.Machines.Routes;

namespace Daytwo.Agent.Routes;

/// <summary>
/// Decides what the kernel lacks of the network of pods. Firewalls begin by removing all rules. systemd-networkd takes the address of the
/// machine away when it restarts and gives it back, and the kernel forgets every route via another machine.
/// </summary>
/// <remarks>No setting of systemd-networkd prevents that, whatever <c>ManageForeignRoutes=</c> promises.</remarks>
internal static class PodNetworkDecisions
{
    /// <summary>Sets the rules for Services when it starts, and does not notice when they are gone.</summary>
    public const string Proxy = "kube-proxy.service";

    /// <summary>The table with its rules.</summary>
    public const string ProxyTable = "kube-proxy";

    /// <returns>Nothing when all is there.</returns>
    public static IReadOnlyList<MissingPart> Decide(PodNetworkSeen seen) =>
    [
        .. seen.Wanted.Except(seen.Routes).Select(route => new MissingPart($"the route to {route.Range} through {route.Address}", RouteFile.Service)),
        .. seen.Settings.Where(setting => setting.Value != "1").Select(setting => new MissingPart($"{setting.Key} = 1", RouteFile.Service)),
        .. seen.Tables is { } tables && !tables.Contains(RouteFile.Table)
            ? [new MissingPart("the address translation of pods", RouteFile.Service)]
            : Array.Empty<MissingPart>(),
        .. seen.HasLostProxyRules
            ? [new MissingPart("the rules for Services", Proxy)]
            : Array.Empty<MissingPart>(),
    ];
}

/// <summary>What the kernel of a machine has of the network of pods, and what it should have.</summary>
/// <param name="Wanted">The routes in the machine's file.</param>
/// <param name="Routes">The kernel's.</param>
internal sealed record PodNetworkSeen(IReadOnlyCollection<PodRoute> Wanted, IReadOnlyCollection<PodRoute> Routes)
{
    /// <summary>Settings of the kernel that must be 1, by name; null for one that the kernel does not know.</summary>
    public IReadOnlyDictionary<string, string?> Settings { get => field ?? new Dictionary<string, string?>(); init; }

    /// <summary>The tables of nftables; null on machines without pods.</summary>
    public IReadOnlyCollection<string>? Tables { get; init; }

    /// <summary>Whether kube-proxy runs, and its rules were there a moment ago. Before it has reached the API it has none.</summary>
    public bool HasLostProxyRules { get; init; }
}

/// <param name="Name">As a part of a sentence.</param>
/// <param name="Service">Sets it when it restarts.</param>
internal sealed record MissingPart(string Name, string Service);
