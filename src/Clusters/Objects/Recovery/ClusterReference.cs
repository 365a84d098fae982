using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Objects.Layout;

namespace Daytwo.Objects.Recovery;

/// <summary>A cluster-scoped object that another names. Mostly the API accepts the other without it, and that then does not work.</summary>
/// <param name="Consequence">What happens while it is absent.</param>
internal sealed record ClusterReference(ResourceType Type, string Name, string Consequence)
{
    private static readonly ResourceType Priorities = ClusterScoped("scheduling.k8s.io", "priorityclasses", "PriorityClass");
    private static readonly ResourceType Runtimes = ClusterScoped("node.k8s.io", "runtimeclasses", "RuntimeClass");
    private static readonly ResourceType IngressClasses = ClusterScoped("networking.k8s.io", "ingressclasses", "IngressClass");
    private static readonly ResourceType Roles = ClusterScoped("rbac.authorization.k8s.io", "clusterroles", "ClusterRole");

    public static ResourceType StorageClasses { get; } = ClusterScoped("storage.k8s.io", "storageclasses", "StorageClass");

    public ObjectKey Key => ObjectKey.Of(Type, null, Name);

    public static IEnumerable<ClusterReference> In(JsonObject json) => Candidates(json).Where(reference => reference.Name.Length > 0);

    /// <summary>Says which of them the cluster lacks.</summary>
    public static void Warn(ObjectDraft draft, LiveState live)
    {
        // A claim that names its volume needs no provisioner.
        if (draft.Spec.Text("volumeName").Length > 0)
        {
            return;
        }

        foreach (var (type, name, consequence) in In(draft.Body).Where(reference => live.AbsentReferences.Contains(reference.Key)))
        {
            draft.Say($"the cluster has no {type.Kind} {name}, so {consequence}: create it, or recover {type.Plural}/{name}");
        }
    }

    private static ClusterReference[] Candidates(JsonObject json)
    {
        if (json.PodSpec() is { } pod)
        {
            const string Refused = "the API refuses pods that name it";
            return [new(Priorities, pod.Text("priorityClassName"), Refused), new(Runtimes, pod.Text("runtimeClassName"), Refused)];
        }

        var (spec, role) = (json.Map("spec"), json.Map("roleRef"));
        return json.Kind() switch
        {
            ("", "PersistentVolumeClaim") => [new(StorageClasses, spec.Text("storageClassName"), "no volume is provisioned")],
            ("networking.k8s.io", "Ingress") => [new(IngressClasses, spec.Text("ingressClassName"), "controllers may ignore the Ingress")],
            ("rbac.authorization.k8s.io", _) when role.Text("kind") == Roles.Kind =>
                [new(Roles, role.Text("name"), "the binding grants nothing")],
            _ => [],
        };
    }

    private static ResourceType ClusterScoped(string group, string plural, string kind) =>
        new(group, "v1", plural, kind, Namespaced: false);
}
