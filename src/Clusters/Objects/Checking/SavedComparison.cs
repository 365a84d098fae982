using System.Text.Json.Nodes;
using Daytwo.Objects.Comparison;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Checking;

/// <summary>Compares an object of the cluster with the saved one. It knows nothing of how the object was recovered.</summary>
/// <remarks>It passes over only what differs in every new life of an object. docs/reference/objects.md lists the same.</remarks>
internal static class SavedComparison
{
    private const string ManagersField = "metadata.managedFields";

    private static readonly string[] OfOneLife =
    [
        "name", "namespace", "uid", "resourceVersion", "generation", "selfLink", "creationTimestamp", "deletionTimestamp",
        "deletionGracePeriodSeconds", "managedFields",
    ];

    private static readonly string[] OfBinding =
    [
        "pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller", "pv.kubernetes.io/migrated-to",
        "volume.kubernetes.io/selected-node", "volume.kubernetes.io/storage-provisioner", "volume.beta.kubernetes.io/storage-provisioner",
    ];

    /// <summary>What the API fills in from the cluster's defaults where an object leaves it out.</summary>
    private static readonly Dictionary<(string Group, string Kind), string[]> Defaults = new()
    {
        [("", "Pod")] =
        [
            "spec.priorityClassName", "spec.containers[*].resources", "spec.initContainers[*].resources",
            "metadata.annotations[kubernetes.io/limit-ranger]",
        ],
        [("", "PersistentVolumeClaim")] = ["spec.storageClassName"],
        [("networking.k8s.io", "Ingress")] = ["spec.ingressClassName"],
    };

    /// <param name="saved">Can be read.</param>
    /// <param name="uids">The uids that owners have now, by those that they had. Others are not compared.</param>
    public static IReadOnlyList<FieldChange> Differences(
        SavedObject saved, JsonObject found, IReadOnlyDictionary<string, string>? uids = null)
    {
        var isBuiltIn = SavedCluster.IsBuiltIn(saved.Key);
        var (expected, actual) = (Lasting(saved.Json!, isBuiltIn), Lasting(found, isBuiltIn));
        foreach (var owner in expected.Map("metadata").Items("ownerReferences"))
        {
            var present = actual.Map("metadata").Items("ownerReferences")
                .FirstOrDefault(other => (other.Text("kind"), other.Text("name")) == (owner.Text("kind"), owner.Text("name")));
            owner["uid"] = uids?.GetValueOrDefault(owner.Text("uid")) ?? (present ?? owner).Text("uid");
        }

        var defaults = Defaults.GetValueOrDefault(expected.Kind(), []);
        return [.. FieldChanges.Exactly(expected, actual).Where(change => !IsLaterDefault(change))];

        bool IsLaterDefault(FieldChange change) => change.Before is null && defaults.Any(field => FieldPath.IsBelow(change.Path, field));
    }

    /// <summary>Whether those who had applied the object still own the same fields, and the recovery owns none.</summary>
    /// <returns>Null when that is so.</returns>
    public static FieldChange? OfManagers(JsonObject saved, JsonObject found)
    {
        var (before, after) = (Appliers(saved), Appliers(found));
        var isSame = before.All(manager => JsonNode.DeepEquals(manager.Value, after.GetValueOrDefault(manager.Key)));
        return isSame && !FieldManagers.IsUnfinished(found) ? null : new FieldChange(ManagersField, Names(saved), Names(found));

        static JsonNode Names(JsonObject json) =>
            string.Join(", ", json.Map("metadata").Items("managedFields").Select(entry => entry.Text("manager")).Distinct());
    }

    private static Dictionary<string, JsonNode?> Appliers(JsonObject json)
    {
        var appliers = new Dictionary<string, JsonNode?>(StringComparer.Ordinal);
        foreach (var entry in json.Map("metadata").Items("managedFields"))
        {
            if (entry.Text("operation") == "Apply" && entry.Text("subresource").Length == 0)
            {
                // Owners are named by their uids.
                var fields = appliers[entry.Text("manager")] = entry["fieldsV1"]?.DeepClone();
                fields.Map("f:metadata").Drop("f:ownerReferences");
            }
        }

        return appliers;
    }

    private static JsonObject Lasting(JsonObject json, bool isBuiltIn)
    {
        var lasting = (JsonObject)json.DeepClone();
        var (metadata, spec) = (lasting.Map("metadata"), lasting.Map("spec"));
        metadata.Drop(OfOneLife);
        (metadata?["finalizers"] as JsonArray)?.RemoveAll(finalizer => finalizer?.ToString() is "foregroundDeletion" or "orphan");
        if (isBuiltIn)
        {
            lasting.Drop("status");
        }

        lasting.Map("status").Drop("observedGeneration");
        switch (lasting.Kind())
        {
            case ("", "Namespace"):
                metadata.Map("labels").Drop("kubernetes.io/metadata.name");
                metadata.Map("annotations").Drop(RecoveryMark.Annotation, CopyTarget.Annotation);
                break;
            case ("", "Pod"):
                // They follow from its classes.
                spec.Drop("priority", "preemptionPolicy", "overhead");
                break;
            case ("", "PersistentVolumeClaim"):
                metadata.Map("annotations").Drop(OfBinding);
                break;
            case ("", "PersistentVolume"):
                metadata.Map("annotations").Drop(OfBinding);
                spec.Map("claimRef").Drop("uid", "resourceVersion");
                break;
            case ("batch", "Job"):
                foreach (var labels in new[] { metadata.Map("labels"), spec.Map("selector").Map("matchLabels"), TemplateLabels(spec) })
                {
                    labels.Drop("controller-uid", "batch.kubernetes.io/controller-uid");
                }

                break;
            case ("apps", "Deployment" or "DaemonSet"):
                // They count rollouts, and going back to a saved state is one more.
                metadata.Map("annotations").Drop("deployment.kubernetes.io/revision", "deprecated.daemonset.template.generation");
                break;
            case ("rbac.authorization.k8s.io", "ClusterRole") when lasting.Map("aggregationRule") is not null:
                // A controller collects them from other roles.
                lasting.Drop("rules");
                break;
            case ("apps", "StatefulSet"):
                // The API adds them only when it is asked.
                spec.Items("volumeClaimTemplates").ToList().ForEach(template => template.Drop("apiVersion", "kind"));
                break;
        }

        var empty = (metadata ?? []).Where(field => field.Value is JsonObject { Count: 0 } or JsonArray { Count: 0 });
        metadata.Drop([.. empty.Select(field => field.Key)]);
        return lasting;

        static JsonObject? TemplateLabels(JsonObject? spec) => spec.Map("template").Map("metadata").Map("labels");
    }
}
