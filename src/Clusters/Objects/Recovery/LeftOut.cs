using System.Text.Json.Nodes;
using Daytwo.Objects.Helm;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Recovery;

/// <summary>Knows the objects that must not be recovered: what creates them again would then have them twice.</summary>
/// <param name="objects">Everything of the snapshot that is selected.</param>
internal sealed class LeftOut(IReadOnlyCollection<JsonObject> objects)
{
    private const string Finished = "had finished, and would run again";

    private readonly Dictionary<string, JsonObject> _byUid = objects
        .Where(json => json.Map("metadata").Text("uid").Length > 0)
        .DistinctBy(json => json.Map("metadata").Text("uid"))
        .ToDictionary(json => json.Map("metadata").Text("uid"));

    /// <summary>Services whose endpoints are found by their selectors.</summary>
    private readonly HashSet<(string, string)> _selecting =
    [
        .. objects.Where(json => json.Kind() is ("", "Service") && json.Map("spec").Map("selector") is { Count: > 0 }).Select(Place),
    ];

    public static LeftOut Among(IEnumerable<SavedObject> objects) => new([.. objects.Select(saved => saved.Json).OfType<JsonObject>()]);

    /// <summary>Whether one of the objects had this uid, and is not left out.</summary>
    public bool Keeps(string uid) => _byUid.TryGetValue(uid, out var json) && Reason(json) is null;

    /// <summary>Whether an object is not left out. One that cannot be read is not.</summary>
    public bool Keeps(SavedObject saved) => saved.Json is not { } json || Reason(json) is null;

    /// <returns>Why an object is left out; null when it is not.</returns>
    public string? Reason(JsonObject json) => OfKind(json) ?? HelmRelease.WhyHookIsOver(json);

    private string? OfKind(JsonObject json) => json.Kind() switch
    {
        ("", "Pod") => Pod(json),
        ("apps", "ReplicaSet" or "ControllerRevision") when json.Controller() is { } owner => CreatedAgain(owner),
        ("batch", "Job") when HasFinished(json) => Finished,
        ("resource.k8s.io", "ResourceClaim") when json.Controller() is { } owner && owner.Text("kind") == "Pod" => CreatedAgain(owner),
        ("discovery.k8s.io", "EndpointSlice") when IsOfController(json) => "created again by its Service",
        ("", "Endpoints") when IsOfController(json) || _selecting.Contains(Place(json)) => "created again by its Service",
        ("", "ConfigMap") when json.Map("metadata").Text("name") == "kube-root-ca.crt" => "created in every namespace",
        ("" or "events.k8s.io", "Event") => "only tells of the past",
        ("coordination.k8s.io", "Lease" or "LeaseCandidate") => "created again by who needs it",
        _ => OfOwner(json),
    };

    private static (string, string) Place(JsonObject json) => (json.Map("metadata").Text("namespace"), json.Map("metadata").Text("name"));

    private static bool IsOfController(JsonObject endpoints)
    {
        var labels = endpoints.Map("metadata").Map("labels");
        return labels.Text("endpointslice.kubernetes.io/managed-by").EndsWith("-controller.k8s.io", StringComparison.Ordinal)
            || labels.Text("endpoints.kubernetes.io/managed-by") == "endpoint-controller";
    }

    private static string? Pod(JsonObject json)
    {
        if (json.Controller() is { } owner)
        {
            return CreatedAgain(owner);
        }

        if (json.Map("metadata").Map("annotations").Text("kubernetes.io/config.mirror").Length > 0)
        {
            return "created again by a kubelet";
        }

        return json.Map("status").Text("phase") is "Succeeded" or "Failed" ? Finished : null;
    }

    private static string CreatedAgain(JsonObject owner) => $"created again by {owner.Text("kind")} {owner.Text("name")}";

    /// <summary>A Job's result is decided before its last pods have ended.</summary>
    private static bool HasFinished(JsonObject job) =>
        job.Map("status").Items("conditions").Any(condition =>
            condition.Text("type") is "Complete" or "Failed" or "SuccessCriteriaMet" or "FailureTarget" && condition.Text("status") == "True");

    /// <summary>What belongs to an object that is left out is made anew with it.</summary>
    private string? OfOwner(JsonObject json)
    {
        var seen = new HashSet<string>();
        for (var at = json.Controller(); at is not null && seen.Add(at.Text("uid")); at = _byUid.GetValueOrDefault(at.Text("uid"))?.Controller())
        {
            if (_byUid.GetValueOrDefault(at.Text("uid")) is { } owner && IsMadeAnew(owner))
            {
                return $"belonged to {at.Text("kind")} {at.Text("name")}, which is left out";
            }
        }

        return null;
    }

    private static bool IsMadeAnew(JsonObject owner) => owner.Kind() switch
    {
        ("", "Pod") => Pod(owner) is not null,
        ("batch", "Job") => HasFinished(owner),
        _ => false,
    };
}
