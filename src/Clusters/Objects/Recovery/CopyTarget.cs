using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Recovery;

/// <summary>
/// The namespace that takes a copy. In one that is in use, the copy's Services and NetworkPolicies would act on other pods, its
/// RoleBindings would open other Secrets, and the copy could not be removed by deleting the namespace.
/// </summary>
public static class CopyTarget
{
    /// <summary>On the namespace of a copy. Its value is the name of the original.</summary>
    public const string Annotation = "daytwo.dev/copy-of";

    private static readonly ResourceType[] SignsOfUse =
    [
        Secret.Resource.Type,
        ConfigMap.Resource.Type,
        Pod.Resource.Type,
        new("", "v1", "services", "Service", Namespaced: true),
        new("", "v1", "persistentvolumeclaims", "PersistentVolumeClaim", Namespaced: true),
        new("apps", "v1", "deployments", "Deployment", Namespaced: true),
        new("apps", "v1", "statefulsets", "StatefulSet", Namespaced: true),
        new("apps", "v1", "daemonsets", "DaemonSet", Namespaced: true),
        new("batch", "v1", "cronjobs", "CronJob", Namespaced: true),
    ];

    /// <returns>What shows that it may be in use; null when it is absent, being deleted, empty, or a copy of the same original.</returns>
    public static async Task<string?> Use(KubernetesClient client, string name, string original, CancellationToken ct)
    {
        var meta = (await client.Get(Namespace.Resource, null, name, ct)).OrNull()?.Metadata;
        if (meta is not { DeletionTimestamp: null } || meta.Annotations?.GetValueOrDefault(Annotation) == original)
        {
            return null;
        }

        var lookup = new LiveLookup(client);
        foreach (var type in SignsOfUse)
        {
            if (await lookup.List(type, name, ct) is not { } objects)
            {
                return $"you may not list its {type.Plural}";
            }

            // Kubernetes puts this ConfigMap into every namespace.
            if (objects.Find(one => one.Metadata.Name != "kube-root-ca.crt") is { } found)
            {
                return $"has {type.Plural}/{found.Metadata.Name}";
            }
        }

        return null;
    }
}
