using System.Globalization;
using System.Text.Json.Nodes;

namespace Daytwo.Objects.Recovery;

/// <summary>Knows what a workload needs beside its spec to be where it was in its rollouts.</summary>
/// <remarks>
/// A controller makes only the newest ReplicaSet or ControllerRevision again. Without the others a paused Deployment has no pods, a
/// StatefulSet whose rollout was held or stuck updates all of its pods at once, and nothing can be rolled back.
/// </remarks>
internal sealed class Rollouts(IReadOnlyCollection<JsonObject> objects)
{
    private const int UsualHistoryLimit = 10;
    private const string RevisionAnnotation = "deployment.kubernetes.io/revision";

    /// <summary>What the controller of a Deployment writes into its ReplicaSets as it goes on.</summary>
    private static readonly string[] Managed = ["spec.replicas", "spec.minReadySeconds", "metadata.annotations"];

    private readonly ILookup<string, JsonObject> _history = objects.Where(IsHistory).ToLookup(json => json.Controller().Text("uid"));

    private readonly ILookup<string, JsonObject> _pods =
        objects.Where(json => json.Kind() is ("", "Pod")).ToLookup(json => json.Controller().Text("uid"));

    /// <summary>Whether an object that its controller would make anew must come back with that controller's object instead.</summary>
    public bool Needs(JsonObject owner, JsonObject json)
    {
        if (json.Kind() is ("", "Pod"))
        {
            return AwaitsUpdate(owner, json);
        }

        return IsHistory(json) && (IsWithinLimit(owner, json) || PostponesCleanup(owner));
    }

    /// <summary>The controller deletes older revisions. It does not count those that pods still have.</summary>
    private bool IsWithinLimit(JsonObject owner, JsonObject json)
    {
        var uid = json.Controller().Text("uid");
        HashSet<string?> inUse = [HeldRevision(owner), .. _pods[uid].Where(pod => AwaitsUpdate(owner, pod)).Select(RevisionOf)];
        var newer = _history[uid].Count(other => Number(other) > Number(json) && !inUse.Contains(Name(other)));
        var limit = owner.Map("spec").Number("revisionHistoryLimit") ?? UsualHistoryLimit;
        return limit < 0 || newer <= limit || json.Map("spec").Number("replicas") > 0 || inUse.Contains(Name(json));
    }

    /// <summary>The revision at which a StatefulSet keeps some of its pods; null when it updates all.</summary>
    public static string? HeldRevision(JsonObject json)
    {
        var strategy = json.Map("spec").Map("updateStrategy");
        var holds = strategy.Text("type") == "OnDelete" || strategy.Map("rollingUpdate").Number("partition") > 0;
        return holds && IsUnfinished(json) ? json.Map("status").Text("currentRevision") : null;
    }

    /// <summary>Whether the workload goes on with its rollout, and deletes this pod or revision when its turn comes.</summary>
    public bool WillReplace(JsonObject owner, JsonObject json)
    {
        if (IsHistory(json))
        {
            return !IsWithinLimit(owner, json);
        }

        var spec = owner.Map("spec");
        var strategy = spec.Map("updateStrategy");
        var first = (spec.Map("ordinals").Number("start") ?? 0) + (strategy.Map("rollingUpdate").Number("partition") ?? 0);
        return strategy.Text("type") != "OnDelete"
            && long.TryParse(Name(json).Split('-')[^1], CultureInfo.InvariantCulture, out var ordinal) && ordinal >= first;
    }

    public static string RevisionOf(JsonObject? pod) => pod.Map("metadata").Map("labels").Text("controller-revision-hash");

    /// <summary>Says why such an object is recovered.</summary>
    public static void Explain(ObjectDraft draft)
    {
        var owner = $"{draft.Former.Controller().Text("kind")} {draft.Former.Controller().Text("name")}";
        if (draft.Body.Kind() is ("", "Pod"))
        {
            draft.Say($"{owner} had not rolled out its newest revision to it");
        }
        else
        {
            draft.Say($"a revision of {owner}", draft.Body.Kind() is ("apps", "ReplicaSet") ? Managed : []);
        }
    }

    /// <summary>Says where a rollout cannot be brought back as it was.</summary>
    public static void Warn(ObjectDraft draft)
    {
        var status = draft.Former.Map("status");
        if (draft.Body.Kind() is ("apps", "DaemonSet") && draft.Spec.Map("updateStrategy").Text("type") == "OnDelete"
            && (status.Number("updatedNumberScheduled") ?? 0) < status.Number("currentNumberScheduled"))
        {
            draft.Say("all of its pods start with its newest revision, although its rollout had not reached all");
        }
    }

    private static bool IsUnfinished(JsonObject json) => json.Kind() is ("apps", "StatefulSet")
        && json.Map("status").Text("currentRevision") is { Length: > 0 } current && current != json.Map("status").Text("updateRevision");

    /// <summary>A Deployment that is not paused keeps all its ReplicaSets until all pods are new and available.</summary>
    private static bool PostponesCleanup(JsonObject json)
    {
        var (spec, status) = (json.Map("spec"), json.Map("status"));
        string[] counts = ["replicas", "updatedReplicas", "availableReplicas"];
        return json.Kind() is ("apps", "Deployment") && !spec.Flag("paused") && spec.Number("replicas") is > 0 and var wanted
            && counts.Any(count => status.Number(count) != wanted);
    }

    private static bool AwaitsUpdate(JsonObject owner, JsonObject pod) =>
        IsUnfinished(owner) && RevisionOf(pod) != owner.Map("status").Text("updateRevision");

    private static string Name(JsonObject json) => json.Map("metadata").Text("name");

    public static bool IsHistory(JsonObject json) =>
        json.Kind() is ("apps", "ReplicaSet" or "ControllerRevision") && json.Controller() is not null;

    private static long Number(JsonObject json)
    {
        var annotated = json.Map("metadata").Map("annotations").Text(RevisionAnnotation);
        return long.TryParse(annotated, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : json.Number("revision") ?? 0;
    }
}
