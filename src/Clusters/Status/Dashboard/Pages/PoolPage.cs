using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Display;
using Daytwo.Status.Dashboard.Rendering;

namespace Daytwo.Status.Dashboard.Pages;

/// <summary>One NodePool: its workers, and why they came and went.</summary>
internal static class PoolPage
{
    public static Html Of(ClusterView view, NodePool pool)
    {
        var (name, spec) = (pool.Metadata.Name, pool.Spec);
        var stuck = new Table("stuck", "Pod", "Message");
        foreach (var pod in pool.Status.StuckPods ?? [])
        {
            stuck.Row(true, pod.Name, pod.Message);
        }

        var settings = Parts.Facts(
            ("Region", spec.Ec2.Region),
            ("Image", spec.Ec2.Image),
            ("Instance families", Show.List(spec.Instances.Families)),
            ("Cost limit", PoolSection.Price(spec.Limits?.PricePerHour)),
            ("Idle timeout", Show.Duration(spec.IdleTimeout)),
            ("Workers expire after", Show.Duration(spec.ExpireAfter)),
            ("Maintenance window", Show.Window(spec.Window, view.Now) ?? "any time"));
        return ObjectParts.Top(view, nameof(NodePool), pool, PoolSection.State(view, pool), PoolSection.Facts(pool))
            .Section("workers", "Workers", Parts.Unread(view.Objects.NodeClaims, "NodeClaims") ?? Workers(view, name))
            .Section("stuck", "Stuck pods", stuck.ToHtml())
            .Section("recent", "Recent changes", Changes(view, pool.Status))
            .Section("settings", "Settings", settings)
            .ConditionsAndEvents(view, nameof(NodePool), name, pool.Status.Conditions)
            .Commands(("List the instances of all pools", "kubectl get nodeclaims"), ("Change or pause it", $"kubectl edit nodepool {name}"));
    }

    private static Html Workers(ClusterView view, string pool)
    {
        var table = new Table("workers", "Worker", "State", "Type", "Zone", "Cost", "Launched");
        var claims = view.Objects.NodeClaims.Items.Where(claim => claim.Spec.Pool == pool);
        foreach (var claim in claims.OrderBy(claim => claim.Metadata.Name, StringComparer.Ordinal))
        {
            var (name, offering) = (claim.Metadata.Name, claim.Status.Attempt?.Offering);
            var isBad = view.NeedsAttention(nameof(Host), name);
            var state = claim switch
            {
                { Metadata.DeletionTimestamp: not null } => Show.Neutral("Leaving"),
                _ when isBad => Show.Bad("Needs attention"),
                { Status.ReadyAt: null } => Show.Busy("Starting"),
                _ => Show.Good("Joined"),
            };
            table.Row(
                isBad,
                view.MachineLink(name),
                state,
                offering?.Type + (offering?.Capacity == CapacityType.Spot ? " (spot)" : ""),
                offering?.Zone,
                PoolSection.Price(offering?.PricePerHour),
                Show.Relative(claim.Status.LaunchedAt));
        }

        return table.ToHtml() ?? Parts.Empty("There are none. The pool starts workers when pods wait, or when you raise spec.min.");
    }

    private static Html? Changes(ClusterView view, NodePoolStatus status)
    {
        var table = new Table("recent", "Worker", "Change", "When", "Reason");
        foreach (var failure in (status.Failures ?? []).Reverse())
        {
            table.Row(true, failure.Name, Show.Bad("Failed"), Show.Relative(failure.At), failure.Message);
        }

        foreach (var change in (status.Recent ?? []).Reverse())
        {
            table.Row(false, view.MachineLink(change.Name), change.Type.ToString(), Show.Relative(change.At), change.Reason);
        }

        return table.ToHtml();
    }
}
