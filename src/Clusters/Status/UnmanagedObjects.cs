using Daytwo.AgentApi.Upgrades;
using Daytwo.Crds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Status;

/// <summary>Objects that the operator's <c>--kinds</c> leaves out. They keep their last conditions, and nothing else shows it.</summary>
public static class UnmanagedObjects
{
    public static IEnumerable<Concern> Of(ClusterObjects seen)
    {
        (ResourceType Type, bool HasWork)[] all =
        [
            (Kinds.EtcdBackups.Type, seen.EtcdBackups.Items.Any(backup => backup.Spec is { Schedule: not null, Suspend: false })),
            (Kinds.CertRotations.Type, seen.CertRotations.Items.Any(rotation => !rotation.Spec.Paused)),
            (Kinds.NodeUpgrades.Type, !seen.NodeUpgrades.Items.All(UpgradeCompletion.IsComplete)),
            (Kinds.NodePools.Type, seen.NodePools.Items.Any(pool => !pool.Spec.Paused)),
        ];
        foreach (var (type, hasWork) in all)
        {
            if (hasWork && Problem(seen, type) is { } problem)
            {
                yield return new Concern(Concern.Cluster, type.Plural, problem, $"kubectl get {type.Plural}.{type.Group}")
                {
                    Reason = ConcernReasons.NotManaged,
                };
            }
        }
    }

    /// <returns>Null when the operator manages the custom resource, or when that is unknown.</returns>
    public static string? Problem(ClusterObjects seen, ResourceType type) => seen.Deployments.Items.Any(one => !one.Manages(type))
        ? $"the operator does not manage {type.Kind}s, so they do nothing: add {type.Kind} to 'daytwo install --kinds' or to the chart's kinds"
        : null;
}
