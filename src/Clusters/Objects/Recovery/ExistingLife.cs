using System.Text.Json.Nodes;

namespace Daytwo.Objects.Recovery;

/// <summary>Lets an object that is replaced keep what the API never changes.</summary>
internal static class ExistingLife
{
    public static void Continue(ObjectDraft draft, JsonObject exists)
    {
        var (was, now) = (draft.Former.Map("spec"), exists.Map("spec"));
        foreach (var field in Lasting(draft.Body).Where(field => now?[field] is not null))
        {
            draft.Spec?[field] = now![field]!.DeepClone();
            // A Job's selector and template have its uid, so they always differ from those of another life.
            var isOfJob = draft.Body.Kind() is ("batch", "Job") && field is "selector" or "template";
            if (!isOfJob && !JsonNode.DeepEquals(was?[field], now![field]))
            {
                draft.Say("it keeps what the API does not let anybody change", "spec." + field);
            }
        }
    }

    private static string[] Lasting(JsonObject json) => json.Kind() switch
    {
        ("", "Service") => ["clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy", "healthCheckNodePort"],
        ("", "PersistentVolumeClaim") => ["volumeName", "storageClassName", "accessModes", "volumeMode"],
        ("", "Pod") => ["nodeName", "ephemeralContainers", "affinity", "topologySpreadConstraints", .. FormerLife.OfClasses, "priorityClassName"],
        ("batch", "Job") => ["selector", "template", "completionMode"],
        _ => [],
    };
}
