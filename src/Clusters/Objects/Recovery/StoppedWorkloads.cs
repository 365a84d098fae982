using System.Text.Json.Nodes;
using Daytwo.Objects.Comparison;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Recovery;

/// <summary>Keeps a copy from running pods: they have the original's logins, and would work on its databases and queues.</summary>
internal sealed class StoppedWorkloads
{
    /// <summary>No Node has this label.</summary>
    private const string NodeLabel = "daytwo.dev/stopped-copy";

    /// <summary>What the specs of custom resources have that run or scale pods.</summary>
    private static readonly string[] PodFields =
        ["containers", "container", "image", "imageName", "replicas", "instances", "scaleTargetRef", "jobTargetRef"];

    /// <summary>The uids of all that owned a pod or a workload, also through other objects.</summary>
    private readonly HashSet<string> _owners = [];

    /// <param name="objects">Everything of the snapshot that is selected.</param>
    public StoppedWorkloads(IReadOnlyCollection<JsonObject> objects)
    {
        var byUid = objects.ToLookup(json => json.Map("metadata").Text("uid"));
        var owned = new Queue<JsonObject>(objects.Where(json => json.PodSpecPath() is not null));
        while (owned.TryDequeue(out var json))
        {
            var uids = json.Map("metadata").Items("ownerReferences").Select(owner => owner.Text("uid"));
            foreach (var owner in uids.Where(_owners.Add).SelectMany(uid => byUid[uid]))
            {
                owned.Enqueue(owner);
            }
        }
    }

    /// <summary>Jobs and CronJobs are suspended in every copy.</summary>
    public static void Stop(ObjectDraft draft)
    {
        switch (draft.Body.Kind())
        {
            case ("apps", "Deployment" or "StatefulSet" or "ReplicaSet") or ("", "ReplicationController")
                when (draft.Spec.Number("replicas") ?? 1) is > 0 and var replicas:
                draft.Body.MapToFill("spec")["replicas"] = 0;
                draft.Say($"it is scaled from {replicas} to 0, unless you add --start", "spec.replicas");
                break;
            case ("apps", "DaemonSet"):
                draft.Body.PodSpec().MapToFill("nodeSelector")[NodeLabel] = "true";
                draft.Say("it selects no Node, unless you add --start", FieldPath.Of("spec.template.spec.nodeSelector", NodeLabel));
                break;
        }
    }

    /// <returns>Why an object is left out, since no field is known that stops it; null when it is not.</returns>
    public string? LeftOut(ObjectKey key, JsonObject json)
    {
        if (!SavedCluster.IsBuiltIn(key) && json.Map("metadata")?["finalizers"] is JsonArray { Count: > 0 })
        {
            // Such as a bucket or a queue, which its controller would take for the copy's.
            return "it has a finalizer, so deleting the copy could delete what the original uses; --start recovers it";
        }

        var startsPods = json.Kind() switch
        {
            ("", "Pod") => true,
            // Any other leaves a workload without replicas alone.
            ("autoscaling", "HorizontalPodAutoscaler") => json.Map("spec").Number("minReplicas") == 0,
            _ => !SavedCluster.IsBuiltIn(key) && (_owners.Contains(json.Map("metadata").Text("uid")) || HasPodField(json["spec"])),
        };
        return startsPods ? "it could start pods in the copy; --start recovers it" : null;
    }

    private static bool HasPodField(JsonNode? node) => node switch
    {
        JsonObject map => map.Any(field => PodFields.Contains(field.Key) || HasPodField(field.Value)),
        JsonArray list => list.Any(HasPodField),
        _ => false,
    };
}
