using Daytwo.Cloud.Catalog;
using Daytwo.Crds.Pools;

namespace Daytwo.Operator.NodePools.Clouds;

/// <summary>What instances cost in a region, in dollars per hour.</summary>
public sealed record RegionPrices
{
    /// <summary>Those of the table that comes with Daytwo.</summary>
    public static RegionPrices Estimates { get; } = new();

    /// <summary>By type; null when unknown.</summary>
    public IReadOnlyDictionary<string, decimal>? OnDemand { get; init; }

    /// <summary>Null when unknown.</summary>
    public IReadOnlyDictionary<(string Type, string Zone), decimal>? Spot { get; init; }

    /// <summary>Why AWS has not said its prices; null when it has, or was not asked yet.</summary>
    public string? Fault { get; init; }

    /// <returns>Null when nobody knows.</returns>
    public decimal? Of(string type, string region, string zone, CapacityType capacity) => capacity == CapacityType.Spot
        ? Spot is not null && Spot.TryGetValue((type, zone), out var now) ? now : InstanceCatalog.EstimateSpotPrice(type, region)
        : OnDemand is not null && OnDemand.TryGetValue(type, out var listed) ? listed : InstanceCatalog.Price(type, region);
}
