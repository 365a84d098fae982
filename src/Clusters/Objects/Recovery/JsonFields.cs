using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Daytwo.Objects.Recovery;

/// <summary>Fields of objects. Those of a wrong type read as absent.</summary>
internal static class JsonFields
{
    public static JsonObject? Map(this JsonNode? parent, string field) => (parent as JsonObject)?[field] as JsonObject;

    public static string Text(this JsonNode? parent, string field) =>
        (parent as JsonObject)?[field] is JsonValue value && value.TryGetValue<string>(out var text) ? text : "";

    public static IEnumerable<JsonObject> Items(this JsonNode? parent, string field) =>
        ((parent as JsonObject)?[field] as JsonArray ?? []).OfType<JsonObject>();

    public static bool Flag(this JsonNode? parent, string field) =>
        (parent as JsonObject)?[field] is JsonValue value && value.TryGetValue<bool>(out var flag) && flag;

    public static long? Number(this JsonNode? parent, string field) =>
        (parent as JsonObject)?[field] is JsonValue value && value.GetValueKind() == JsonValueKind.Number
        && long.TryParse(value.ToJsonString(), CultureInfo.InvariantCulture, out var number)
            ? number
            : null;

    public static IEnumerable<string> Texts(this JsonNode? parent, string field) =>
        ((parent as JsonObject)?[field] as JsonArray ?? []).OfType<JsonValue>().Select(value => value.ToString());

    /// <summary>Every text at any depth.</summary>
    public static IEnumerable<string> AllTexts(this JsonNode? node) => node switch
    {
        JsonObject map => map.SelectMany(field => AllTexts(field.Value)),
        JsonArray list => list.SelectMany(AllTexts),
        JsonValue value when value.TryGetValue<string>(out var text) => [text],
        _ => [],
    };

    public static string Label(this JsonObject? json, string name) => json.Map("metadata").Map("labels").Text(name);

    public static string Annotation(this JsonObject? json, string name) => json.Map("metadata").Map("annotations").Text(name);

    /// <summary>The map of that name, which is added if there is none.</summary>
    public static JsonObject MapToFill(this JsonObject? parent, string field)
    {
        var map = parent.Map(field) ?? [];
        if (map.Parent is null)
        {
            parent?[field] = map;
        }

        return map;
    }

    /// <summary>A kind is known only with its group: anybody may define an Event or a Job of their own.</summary>
    public static (string Group, string Name) Kind(this JsonObject json) =>
        (json.Text("apiVersion").Split('/') is [var group, _] ? group : "", json.Text("kind"));

    /// <summary>Where a pod or a workload has the spec of its pods; null for other kinds.</summary>
    public static string? PodSpecPath(this JsonObject json) => json.Kind() switch
    {
        ("", "Pod") => "spec",
        ("", "ReplicationController") or ("batch", "Job") => "spec.template.spec",
        ("apps", "Deployment" or "ReplicaSet" or "StatefulSet" or "DaemonSet") => "spec.template.spec",
        ("apps", "ControllerRevision") => "data.spec.template.spec",
        ("batch", "CronJob") => "spec.jobTemplate.spec.template.spec",
        _ => null,
    };

    public static JsonObject? PodSpec(this JsonObject json) => json.PodSpecPath()?.Split('.').Aggregate<string, JsonObject?>(json, Map);

    /// <summary>Removes fields, and gives whether there was any.</summary>
    public static bool Drop(this JsonObject? parent, params ReadOnlySpan<string> fields)
    {
        var dropped = false;
        foreach (var field in fields)
        {
            dropped |= parent?.Remove(field) == true;
        }

        return dropped;
    }

    /// <summary>Removes fields from each, and gives whether there was any.</summary>
    public static bool DropFromEach(this IEnumerable<JsonObject> parents, params string[] fields) =>
        parents.Aggregate(false, (dropped, parent) => parent.Drop(fields) || dropped);

    /// <summary>The owner that looks after an object; null when there is none.</summary>
    public static JsonObject? Controller(this JsonObject json) =>
        json.Map("metadata").Items("ownerReferences").FirstOrDefault(owner => owner.Flag("controller"));
}
