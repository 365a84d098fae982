using System.Globalization;

namespace Daytwo.Simulation.Kubernetes;

/// <summary>Reads the fields of objects by paths such as "spec.nodeName".</summary>
internal static class Json
{
    public static JsonNode? At(this JsonNode? node, string path) => path.Split('.')
        .Aggregate(node, (at, name) => (at as JsonObject)?[name]);

    public static string? Text(this JsonNode? node, string path) => node.At(path)?.ToString();

    public static bool Is(this JsonNode? node, string path) => node.Text(path) == "true";

    public static long? Number(this JsonNode? node, string path) =>
        long.TryParse(node.Text(path), CultureInfo.InvariantCulture, out var number) ? number : null;

    public static DateTimeOffset? Time(this JsonNode? node, string path) =>
        node.Text(path) is { } text ? DateTimeOffset.Parse(text, CultureInfo.InvariantCulture) : null;

    public static IEnumerable<JsonNode> Items(this JsonNode? node, string path) => (node.At(path) as JsonArray ?? []).OfType<JsonNode>();

    public static JsonNode? Condition(this JsonNode? node, string type) =>
        node.Items("status.conditions").FirstOrDefault(condition => condition.Text("type") == type);

    public static bool Has(this JsonNode? node, string condition) => node.Condition(condition).Text("status") == "True";

    public static bool IsDeleted(this JsonNode? node) => node.At("metadata.deletionTimestamp") is not null;

    public static bool HasLabels(this JsonNode node, JsonNode? labels) =>
        (labels as JsonObject ?? []).All(label => node.At("metadata.labels")?[label.Key]?.ToString() == label.Value?.ToString());

    public static string Stamp(this DateTimeOffset time) => time.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>Sets the status of a condition, and notes the time if that changes it.</summary>
    public static void SetCondition(this JsonObject node, string type, string status, DateTimeOffset now)
    {
        if (node.Condition(type).Text("status") == status)
        {
            return;
        }

        var conditions = (JsonArray)((node["status"] ??= new JsonObject())["conditions"] ??= new JsonArray());
        conditions.Remove(node.Condition(type));
        conditions.Add(new JsonObject { ["type"] = type, ["status"] = status, ["lastTransitionTime"] = now.Stamp() });
    }
}
