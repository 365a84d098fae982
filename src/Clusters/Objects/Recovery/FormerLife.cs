using System.Text.Json.Nodes;
using Daytwo.Objects.Comparison;

namespace Daytwo.Objects.Recovery;

/// <summary>Takes from an object what belonged to its former life, and would be refused or be wrong in a new one.</summary>
internal static class FormerLife
{
    /// <summary>The API copies them to a pod from its classes, and refuses a pod that has other values than these have now.</summary>
    public static readonly string[] OfClasses = ["priority", "preemptionPolicy", "overhead"];

    private static readonly string[] JobLabels = ["controller-uid", "batch.kubernetes.io/controller-uid"];

    /// <summary>The API copies them from the node to a pod.</summary>
    private static readonly string[] NodeLabels = ["topology.kubernetes.io/zone", "topology.kubernetes.io/region"];

    public static void End(ObjectDraft draft)
    {
        Metadata(draft.Metadata);
        switch (draft.Body.Kind())
        {
            case ("", "Namespace"):
                draft.Metadata.Map("annotations").Drop(RecoveryMark.Annotation);
                draft.Spec.Drop("finalizers");
                break;
            case ("", "Pod"):
                Pod(draft);
                break;
            case ("", "PersistentVolume"):
                draft.Spec.Map("claimRef").Drop("uid", "resourceVersion");
                break;
            case ("", "Secret") when draft.Body.Text("type") == "kubernetes.io/service-account-token":
                Token(draft);
                break;
            case ("batch", "Job"):
                Job(draft);
                break;
        }
    }

    /// <summary>The labels in which a Job had its own uid. The API puts the new one only into its selector and template.</summary>
    public static IEnumerable<string> UidLabels(JsonObject saved)
    {
        var metadata = saved.Map("metadata");
        var isGenerated = saved.Kind() is ("batch", "Job") && !saved.Map("spec").Flag("manualSelector");
        return JobLabels.Where(label => isGenerated && metadata.Map("labels")?[label]?.ToString() == metadata.Text("uid"));
    }

    private static void Metadata(JsonObject? metadata)
    {
        metadata.Drop("uid", "resourceVersion", "creationTimestamp", "generation", "selfLink", "managedFields");
        metadata.Drop("deletionTimestamp", "deletionGracePeriodSeconds");
        // These ask the garbage collector to finish a deletion.
        var finalizers = metadata?["finalizers"] as JsonArray;
        finalizers?.RemoveAll(finalizer => finalizer?.ToString() is "foregroundDeletion" or "orphan");
        if (finalizers is { Count: 0 })
        {
            metadata.Drop("finalizers");
        }
    }

    private static void Pod(ObjectDraft draft)
    {
        draft.Spec.Drop(OfClasses);

        // A scheduler's choice has no manager.
        var isPinned = draft.Former.Map("metadata").Items("managedFields")
            .Any(entry => entry.Map("fieldsV1").Map("f:spec")?["f:nodeName"] is not null);
        if (!isPinned)
        {
            draft.Spec.Drop("nodeName");
            draft.Say("it is scheduled again", NodeLabels.Select(label => FieldPath.Of("metadata.labels", label)).Append("spec.nodeName"));
        }

        if (draft.Spec.Drop("ephemeralContainers"))
        {
            draft.Say("its ephemeral containers are not started again", "spec.ephemeralContainers");
        }

        foreach (var affinity in ((string[])["podAffinity", "podAntiAffinity"]).Select(name => draft.Spec.Map("affinity").Map(name)))
        {
            var preferred = affinity.Items("preferredDuringSchedulingIgnoredDuringExecution").Select(term => term.Map("podAffinityTerm"));
            foreach (var term in affinity.Items("requiredDuringSchedulingIgnoredDuringExecution").Concat(preferred))
            {
                DropMergedLabelKeys(term);
            }
        }

        foreach (var constraint in draft.Spec.Items("topologySpreadConstraints"))
        {
            DropMergedLabelKeys(constraint);
        }
    }

    /// <summary>The API adds these keys to the selector of a new pod, and refuses one that has them twice.</summary>
    private static void DropMergedLabelKeys(JsonObject? term)
    {
        string[] keys = [.. term.Texts("matchLabelKeys"), .. term.Texts("mismatchLabelKeys")];
        (term.Map("labelSelector")?["matchExpressions"] as JsonArray)?.RemoveAll(expression => keys.Contains(expression.Text("key")));
    }

    private static void Token(ObjectDraft draft)
    {
        const string Account = "kubernetes.io/service-account.uid";
        draft.Metadata.Map("annotations").Drop(Account);
        string[] filledIn = ["token", "ca.crt", "namespace"];
        draft.Body.Map("data").Drop(filledIn);
        draft.Say(
            "it gets a new token", filledIn.Select(key => FieldPath.Of("data", key)).Append(FieldPath.Of("metadata.annotations", Account)));
    }

    private static void Job(ObjectDraft draft)
    {
        // The API gives Jobs a selector with their uid, unless they bring their own.
        if (!draft.Spec.Flag("manualSelector"))
        {
            draft.Metadata.Map("labels").Drop(JobLabels);
            draft.Spec.Map("template").Map("metadata").Map("labels").Drop(JobLabels);
            draft.Spec.Drop("selector");
        }
    }
}
