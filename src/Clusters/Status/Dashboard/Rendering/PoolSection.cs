using System.Globalization;
using Daytwo.Crds;
using Daytwo.Display;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>Node pools, and what they cost.</summary>
internal static class PoolSection
{
    public static Html Of(ClusterView view, int most)
    {
        var pools = view.Objects.NodePools;
        var html = Parts.Lack(pools, "node pools", "Create a NodePool to add EC2 workers when pods wait:", "kubectl explain nodepool.spec") ?? new Html();
        if (pools.Items.Count > 1)
        {
            var price = pools.Items.Sum(
                pool => decimal.TryParse(pool.Status.PricePerHour, CultureInfo.InvariantCulture, out var cost) ? cost : 0);
            html.Append(Parts.Calm($"Together they cost ${price.ToString("0.00", CultureInfo.InvariantCulture)} per hour."));
        }

        foreach (var pool in pools.Items.OrderBy(pool => pool.Metadata.Name, StringComparer.Ordinal).Take(most))
        {
            html.Card(view, nameof(NodePool), pool.Metadata.Name, State(view, pool), Facts(pool));
        }

        return html.More(pools.Items.Count - most, "kubectl get nodepools");
    }

    public static Html State(ClusterView view, NodePool pool) =>
        ObjectParts.State(view, nameof(NodePool), pool, pool.Status.Conditions, pool.Spec.Paused);

    public static Html? Facts(NodePool pool) => Parts.Facts(
        ("Workers", pool.Status.Workers is { } workers ? $"{pool.Status.Ready ?? 0} of {workers} ready" : null),
        ("Allowed", $"{pool.Spec.Min} to {pool.Spec.Max}"),
        ("Cost", Price(pool.Status.PricePerHour)),
        ("Instance types", Show.List(pool.Spec.Instances.Types)),
        ("Sold out", Show.List(pool.Status.SoldOut?.Select(offering => offering.Type ?? "all types").Distinct())));

    public static string? Price(string? dollars) => dollars is null ? null : $"${dollars} per hour";
}
