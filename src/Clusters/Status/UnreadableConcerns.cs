using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Status;

/// <summary>Objects with a value that Daytwo cannot read. Whatever decides about one of them waits.</summary>
internal static class UnreadableConcerns
{
    public static IEnumerable<Concern> Of(ClusterObjects seen) =>
    [
        .. Of(Kinds.Hosts, seen.Hosts),
        .. Of(Kinds.HostTasks, seen.HostTasks),
        .. Of(Node.Resource, seen.Nodes),
        .. Of(Kinds.NodeClaims, seen.NodeClaims),
        .. Of(Kinds.NodePools, seen.NodePools),
        .. Of(Kinds.NodeUpgrades, seen.NodeUpgrades),
        .. Of(Kinds.CertRotations, seen.CertRotations),
        .. Of(Kinds.EtcdBackups, seen.EtcdBackups),
        .. Of(Kinds.AdmissionRules, seen.AdmissionRules),
    ];

    private static IEnumerable<Concern> Of<T>(Resource<T> kind, Listed<T> objects) where T : class, IObject =>
        from meta in objects.Items.Select(item => item.Metadata)
        where meta.Unreadable is not null
        let problem = $"{meta.Unreadable}, so work on it waits. {UnreadableObjects.Remedy}"
        select Concern.Described(kind.Type.Kind, meta.Name, problem) with { Reason = ConcernReasons.Unreadable };
}
