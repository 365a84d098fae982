using System.Net;

namespace Daytwo.Cloud;

/// <summary>The route tables of a VPC, by which packets for pods reach workers in other subnets.</summary>
/// <remarks>All methods throw a <see cref="CloudException"/> when the cloud refuses or does not answer.</remarks>
public interface ICloudRoutes
{
    /// <summary>The code of the refusal when a table has as many routes as its quota allows.</summary>
    const string TableFull = "RouteLimitExceeded";

    /// <summary>All IPv4 routes of these tables.</summary>
    Task<IReadOnlyList<CloudRoute>> InTables(IReadOnlyList<string> tables, CancellationToken ct);

    /// <summary>The routes to an instance, in any table.</summary>
    Task<IReadOnlyList<CloudRoute>> ToInstance(string instanceId, CancellationToken ct);

    /// <returns>The id of the instance at each of the addresses that has one.</returns>
    Task<IReadOnlyDictionary<string, string>> InstancesAt(string networkId, IReadOnlyCollection<string> addresses, CancellationToken ct);

    /// <summary>Adds a route to a running instance. Never replaces one (<c>RouteAlreadyExists</c>).</summary>
    Task Add(CloudRoute route, CancellationToken ct);

    /// <summary>Does nothing when it is gone.</summary>
    Task Remove(CloudRoute route, CancellationToken ct);
}

/// <param name="InstanceId">Null when it leads to something else, or its instance is terminated.</param>
public sealed record CloudRoute(string Table, IPNetwork Range, string? InstanceId)
{
    /// <summary>Whether its target is stopped or gone.</summary>
    public bool IsBlackhole { get; init; }
}
