using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Display;

namespace Daytwo.Status;

/// <summary>
/// The critical gaps that machines of an adopted cluster still report. They are notices, since the cluster has worked with them.
/// </summary>
internal static class GapNotices
{
    private const int Most = 10;

    /// <summary>A gap that several machines have is one notice.</summary>
    public static IEnumerable<Concern> Of(ClusterObjects seen)
    {
        var gaps =
            from host in seen.Hosts.Items
            orderby host.Status.Role == HostRole.Worker, host.Metadata.Name
            from gap in host.Status.Gaps ?? []
            group host.Metadata.Name by gap into same
            let others = same.Count() > 1 ? $" (also on {Human.Count(same.Count() - 1, "other machine")})" : ""
            select new Concern(Kinds.Hosts.Type.Kind, same.First(), $"has a critical gap{others}: {same.Key}", $"kubectl describe host {same.First()}");
        return gaps.Take(Most);
    }
}
