using System.Globalization;
using System.Text.Json.Nodes;

namespace Daytwo.Objects.Comparison;

/// <summary>Finds the fields in which two states of an object differ.</summary>
public static class FieldChanges
{
    private const string Hidden = "(hidden)";

    /// <summary>What every write changes, or what says the same as the object itself.</summary>
    private static readonly string[] Noise =
    [
        "metadata.managedFields", "metadata.resourceVersion", "metadata.generation", "metadata.uid", "metadata.creationTimestamp",
        "metadata.selfLink", "metadata.annotations[kubectl.kubernetes.io/last-applied-configuration]",
        "metadata.annotations[pv.kubernetes.io/bind-completed]", "metadata.annotations[pv.kubernetes.io/bound-by-controller]",
    ];

    /// <summary>Of a Secret. Tools such as kubectl and kapp repeat its data in annotations.</summary>
    private static readonly string[] Confidential = ["data", "stringData", "metadata.annotations"];

    /// <param name="withStatus">Whether the status counts, which controllers write.</param>
    public static IReadOnlyList<FieldChange> Between(JsonObject before, JsonObject after, bool withStatus) =>
        [.. Exactly(before, after).Where(change => !IsNoise(change.Path) && (withStatus || !IsBelow(change.Path, "status")))];

    /// <summary>Hides the same of a whole Secret. The API refuses the result, so applying it cannot destroy the real one.</summary>
    public static void HideValues(JsonObject secret)
    {
        foreach (var path in Confidential)
        {
            var map = path.Split('.').Aggregate((JsonObject?)secret, (parent, name) => parent?[name] as JsonObject) ?? [];
            foreach (var key in map.Select(field => field.Key).ToArray())
            {
                map[key] = Hidden;
            }
        }

        if (secret["data"] is not JsonObject { Count: > 0 })
        {
            secret["data"] = Hidden;
        }
    }

    /// <summary>Every field that differs.</summary>
    internal static IReadOnlyList<FieldChange> Exactly(JsonObject before, JsonObject after)
    {
        var changes = new List<FieldChange>();
        Map(before, after, "", changes);
        var isSecret = (string?)(after["kind"] ?? before["kind"]) == "Secret";
        return isSecret ? [.. changes.Select(HideIfConfidential)] : changes;
    }

    /// <summary>The API adds the type of a claim's template when it is asked. Owners that were recovered have new uids.</summary>
    private static bool IsNoise(string path) =>
        Array.Exists(Noise, noise => IsBelow(path, noise))
        || (IsBelow(path, "spec.volumeClaimTemplates") && (Ends(path, "].kind") || Ends(path, "].apiVersion")))
        || (IsBelow(path, "metadata.ownerReferences") && Ends(path, "].uid"));

    private static bool Ends(string path, string end) => path.EndsWith(end, StringComparison.Ordinal);

    private static void Compare(JsonNode? before, JsonNode? after, string path, List<FieldChange> changes)
    {
        switch (before, after)
        {
            case (JsonObject one, JsonObject other):
                Map(one, other, path, changes);
                break;
            // Field by field, so that what is noise or secret is known as such.
            case (JsonObject { Count: > 0 } one, null):
                Map(one, [], path, changes);
                break;
            case (null, JsonObject { Count: > 0 } other):
                Map([], other, path, changes);
                break;
            case (JsonArray one, JsonArray other) when Named(one, "name") is { } old && Named(other, "name") is { } now:
                Entries(old, now, path, changes);
                Order([.. old.Keys.Where(now.ContainsKey)], [.. now.Keys.Where(old.ContainsKey)], path, changes);
                break;
            case (JsonArray one, JsonArray other) when Named(one, "type") is { } old && Named(other, "type") is { } now:
                Entries(old, now, path, changes);
                break;
            case (JsonArray one, JsonArray other) when one.Count == other.Count:
                for (var i = 0; i < one.Count; i++)
                {
                    Compare(one[i], other[i], $"{path}[{i.ToString(CultureInfo.InvariantCulture)}]", changes);
                }

                break;
            case var _ when !JsonNode.DeepEquals(before, after):
                changes.Add(new FieldChange(path, before?.DeepClone(), after?.DeepClone()));
                break;
        }
    }

    private static void Map(JsonObject before, JsonObject after, string path, List<FieldChange> changes)
    {
        foreach (var name in before.Select(field => field.Key).Union(after.Select(field => field.Key)))
        {
            Compare(before[name], after[name], FieldPath.Of(path, name), changes);
        }
    }

    /// <summary>Lists whose entries have names or types, such as containers and conditions, are compared by them.</summary>
    private static void Entries(
        Dictionary<string, JsonNode> before, Dictionary<string, JsonNode> after, string path, List<FieldChange> changes)
    {
        foreach (var name in before.Keys.Union(after.Keys))
        {
            Compare(before.GetValueOrDefault(name), after.GetValueOrDefault(name), $"{path}[{name}]", changes);
        }
    }

    /// <summary>It matters: init containers run in their order, and variables refer to those before them.</summary>
    private static void Order(string[] before, string[] after, string path, List<FieldChange> changes)
    {
        if (!before.SequenceEqual(after))
        {
            changes.Add(new FieldChange(path, "in the order " + string.Join(", ", before), "in the order " + string.Join(", ", after)));
        }
    }

    private static Dictionary<string, JsonNode>? Named(JsonArray list, string field)
    {
        var named = new Dictionary<string, JsonNode>(StringComparer.Ordinal);
        return list.Count > 0
            && list.All(entry => entry is JsonObject map && map[field] is JsonValue name && name.TryGetValue<string>(out var text)
                && named.TryAdd(text, entry)) ? named : null;
    }

    private static bool IsBelow(string path, string field) => FieldPath.IsBelow(path, field);

    private static FieldChange HideIfConfidential(FieldChange change) => Array.Exists(Confidential, field => IsBelow(change.Path, field))
        ? change with { Before = change.Before is null ? null : Hidden, After = change.After is null ? null : Hidden }
        : change;
}
