using System.Globalization;
using System.Text.Json.Nodes;

namespace Daytwo.Objects.Recovery;

/// <summary>Knows what a workload needs beside its spec to be where it was in its rollouts.</summary>
/// <remarks>
/// A controller makes only the newest ReplicaSet or ControllerRevision again. Without the others a paused Deployment has no pods, a
/// StatefulSet with a partition updates all of its pods, and nothing can be rolled back.
/// </remarks>
internal sealed class Rollouts(IReadOnlyCollection<JsonObject> objects)
{
    private const int UsualHistoryLimit = 10;
    private const string RevisionAnnotation = "deployment.kubernetes.io/revision";

    /// <summary>What the controller of a Deployment writes into its ReplicaSets as it goes on.</summary>
    private static readonly string[] Managed = ["spec.replicas", "spec.minReadySeconds", "metadata.annotations"];

    private readonly ILookup<string, JsonObject> _history = objects.Where(IsHistory).ToLookup(json => json.Controller().Text("uid"));

    /// <summary>Whether an object that its controller would make anew must come back with that controller's object instead.</summary>
    public bool Needs(JsonObject owner, JsonObject json)
    {
        if (json.Kind() is ("", "Pod"))
        {
            var revision = json.Map("metadata").Map("labels").Text("controller-revision-hash");
            return HeldRevision(owner) is not null && revision != owner.Map("status").Text("updateRevision");
        }

        if (!IsHistory(json))
        {
            return false;
        }

        // The controller would delete older ones at once.
        var newer = _history[json.Controller().Text("uid")].Count(other => Number(other) > Number(json));
        return newer <= (owner.Map("spec").Number("revisionHistoryLimit") ?? UsualHistoryLimit)
            || json.Map("spec").Number("replicas") > 0
            || json.Map("metadata").Text("name") == HeldRevision(owner);
    }

    /// <summary>The revision at which a StatefulSet keeps some of its pods; null when it updates all.</summary>
    public static string? HeldRevision(JsonObject json)
    {
        var (strategy, status) = (json.Map("spec").Map("updateStrategy"), json.Map("status"));
        var holds = strategy.Text("type") == "OnDelete" || strategy.Map("rollingUpdate").Number("partition") > 0;
        var current = status.Text("currentRevision");
        return json.Kind() is ("apps", "StatefulSet") && holds && current.Length > 0 && current != status.Text("updateRevision")
            ? current
            : null;
    }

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

    private static bool IsHistory(JsonObject json) =>
        json.Kind() is ("apps", "ReplicaSet" or "ControllerRevision") && json.Controller() is not null;

    private static long Number(JsonObject json)
    {
        var annotated = json.Map("metadata").Map("annotations").Text(RevisionAnnotation);
        return long.TryParse(annotated, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : json.Number("revision") ?? 0;
    }
}
