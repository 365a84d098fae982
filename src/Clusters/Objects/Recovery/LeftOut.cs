using System.Text.Json.Nodes;
using Daytwo.Blockers;
using Daytwo.Objects.Helm;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Recovery;

/// <summary>Knows the objects that must not be recovered: what creates them again would then have them twice.</summary>
/// <param name="objects">Everything of the snapshot that is selected.</param>
internal sealed class LeftOut(IReadOnlyCollection<JsonObject> objects)
{
    /// <summary>The reason for an object that a controller creates again.</summary>
    public const string Recreated = "Recreated";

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
    public bool Keeps(string uid) => _byUid.TryGetValue(uid, out var json) && Why(json) is null;

    /// <summary>Whether an object is not left out. One that cannot be read is not.</summary>
    public bool Keeps(SavedObject saved) => saved.Json is not { } json || Why(json) is null;

    /// <returns>Why an object is left out; null when it is not.</returns>
    public Blocker? Why(JsonObject json) => OfKind(json) ?? (HelmRelease.WhyHookIsOver(json) is { } over ? new Blocker(over) : null);

    private Blocker? OfKind(JsonObject json) => json.Kind() switch
    {
        ("", "Pod") => Pod(json),
        ("apps", "ReplicaSet" or "ControllerRevision") when json.Controller() is { } owner => CreatedAgain(owner),
        ("batch", "Job") when HasFinished(json) => new(Finished),
        ("resource.k8s.io", "ResourceClaim") when json.Controller() is { } owner && owner.Text("kind") == "Pod" => CreatedAgain(owner),
        ("discovery.k8s.io", "EndpointSlice") when IsOfController(json) => CreatedAgain("its Service"),
        ("", "Endpoints") when IsOfController(json) || _selecting.Contains(Place(json)) => CreatedAgain("its Service"),
        ("", "ConfigMap") when json.Map("metadata").Text("name") == "kube-root-ca.crt" => new("created in every namespace"),
        ("" or "events.k8s.io", "Event") => new("only tells of the past"),
        ("coordination.k8s.io", "Lease" or "LeaseCandidate") => CreatedAgain("who needs it"),
        _ => OfOwner(json),
    };

    private static (string, string) Place(JsonObject json) => (json.Map("metadata").Text("namespace"), json.Map("metadata").Text("name"));

    private static bool IsOfController(JsonObject endpoints)
    {
        var labels = endpoints.Map("metadata").Map("labels");
        return labels.Text("endpointslice.kubernetes.io/managed-by").EndsWith("-controller.k8s.io", StringComparison.Ordinal)
            || labels.Text("endpoints.kubernetes.io/managed-by") == "endpoint-controller";
    }

    private static Blocker? Pod(JsonObject json)
    {
        if (json.Controller() is { } owner)
        {
            return CreatedAgain(owner);
        }

        if (json.Map("metadata").Map("annotations").Text("kubernetes.io/config.mirror").Length > 0)
        {
            return CreatedAgain("a kubelet");
        }

        return json.Map("status").Text("phase") is "Succeeded" or "Failed" ? new(Finished) : null;
    }

    private static Blocker CreatedAgain(JsonObject owner) => CreatedAgain($"{owner.Text("kind")} {owner.Text("name")}");

    private static Blocker CreatedAgain(string by) => new($"created again by {by}") { Reason = Recreated };

    /// <summary>A Job's result is decided before its last pods have ended.</summary>
    private static bool HasFinished(JsonObject job) =>
        job.Map("status").Items("conditions").Any(condition =>
            condition.Text("type") is "Complete" or "Failed" or "SuccessCriteriaMet" or "FailureTarget" && condition.Text("status") == "True");

    /// <summary>What belongs to an object that is left out is made anew with it.</summary>
    private Blocker? OfOwner(JsonObject json)
    {
        var seen = new HashSet<string>();
        for (var at = json.Controller(); at is not null && seen.Add(at.Text("uid")); at = _byUid.GetValueOrDefault(at.Text("uid"))?.Controller())
        {
            if (_byUid.GetValueOrDefault(at.Text("uid")) is { } owner && IsMadeAnew(owner))
            {
                return new($"belonged to {at.Text("kind")} {at.Text("name")}, which is left out");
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
