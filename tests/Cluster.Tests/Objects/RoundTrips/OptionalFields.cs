using System.Text.Json.Nodes;

namespace Daytwo.Cluster.Tests.Objects.RoundTrips;

/// <summary>Adds to objects optional fields that their OpenAPI schema allows. Whether a value makes sense, only the API knows.</summary>
/// <param name="schemas">By their names, as <c>/openapi/v3</c> has them for one group and version.</param>
internal sealed class OptionalFields(JsonObject schemas, Random random)
{
    private const int Deepest = 12;

    /// <summary>Owners come from the trip. A pod on a node that does not exist is deleted by the controller manager.</summary>
    private static readonly string[] Unwanted = ["apiVersion", "kind", "ownerReferences", "managedFields", "finalizers", "nodeName"];

    /// <summary>The API fills these in, and a dry run does not check whether it could give them.</summary>
    private static readonly string[] Allocated = ["clusterIP", "clusterIPs", "nodePort", "healthCheckNodePort"];

    private static readonly string[] Texts =
        ["a", "web", "example.com/a", "a.example.com", "/data", "192.0.2.9", "192.0.2.0/24", "metadata.name", "limits.cpu", "In", "Exists", "UTC"];

    /// <returns>A copy with one more field; null when the way that was drawn leads to none.</returns>
    public JsonObject? Extend(JsonObject json)
    {
        var kind = (string)json["kind"]!;
        var root = schemas.Select(schema => schema.Value!).First(schema =>
            schema["x-kubernetes-group-version-kind"] is JsonArray kinds && kinds.Any(one => (string?)one!["kind"] == kind)
                && schema["properties"] is not null
            && kinds.Any(one => $"{one!["group"]}/{one["version"]}".TrimStart('/') == (string)json["apiVersion"]!));
        var copy = (JsonObject)json.DeepClone();
        return Extend(copy, root, 0) ? copy : null;
    }

    private bool Extend(JsonObject json, JsonNode schema, int depth)
    {
        var isMetadata = schema["properties"]?["managedFields"] is not null;
        var properties = (schema["properties"]?.AsObject() ?? [])
            .Where(property => isMetadata ? property.Key is "labels" or "annotations" : !Unwanted.Contains(property.Key))
            .Where(property => !Allocated.Contains(property.Key))
            // A Service with a selector would take over the Endpoints of its name.
            .Where(property => property.Key != "selector" || json["ports"] is null)
            .Where(property => property.Key != "status" || json["status"] is not null)
            .ToArray();
        if (properties.Length == 0 || depth > Deepest)
        {
            return false;
        }

        // What is there already holds most of the fields, so the way leads through it more often.
        var present = properties.Where(property => json[property.Key] is JsonObject or JsonArray && property.Key != "metadata").ToArray();
        var (name, field) = present.Length > 0 && random.Next(2) == 0 ? Draw(present) : Draw(properties);
        var resolved = Resolve(field!);
        var isNew = json[name] is null;
        var value = json[name] ??= Least(name, field!, depth);
        var inner = value is JsonArray { Count: > 0 } list ? (list[^1], Resolve(resolved["items"]!)) : (value, resolved);
        var goesOn = inner.Item1 is JsonObject map && (!isNew || random.Next(4) > 0) && Extend(map, inner.Item2, depth + 1);
        return isNew || goesOn;
    }

    /// <summary>A value with only the fields that are required.</summary>
    private JsonNode Least(string name, JsonNode field, int depth)
    {
        var (schema, reference) = (Resolve(field), Reference(field) ?? "");
        if (schema["enum"] is JsonArray { Count: > 0 } values)
        {
            return Draw([.. values])!.DeepClone();
        }

        if (reference.EndsWith("Quantity", StringComparison.Ordinal))
        {
            return Draw<string>(["1Gi", "1500m", "2"]);
        }

        if (reference.EndsWith("Time", StringComparison.Ordinal))
        {
            return reference.EndsWith("MicroTime", StringComparison.Ordinal) ? "2026-01-02T03:04:05.000006Z" : "2026-01-02T03:04:05Z";
        }

        switch ((string?)schema["type"])
        {
            case "object" when schema["additionalProperties"] is JsonObject entry:
                return new JsonObject { [Draw<string>(["a", "cpu", "example.com/key"])] = Least(name, entry, depth + 1) };
            case "object":
                var required = (schema["required"]?.AsArray() ?? []).Select(one => (string)one!).Where(_ => depth < Deepest);
                return new JsonObject(
                    required.Select(one => KeyValuePair.Create(one, (JsonNode?)Least(one, schema["properties"]![one]!, depth + 1))));
            case "array":
                return new JsonArray(Least(name, schema["items"]!, depth + 1));
            case "boolean":
                return random.Next(2) == 0;
            case "number":
                return 1.5;
            case "integer":
                // Deadlines must not pass during a trip.
                return name.Contains("Seconds", StringComparison.Ordinal)
                    ? 3600
                    : random.Next(name.Contains("ort", StringComparison.Ordinal) ? 1 : 0, 4);
            case "string":
                return (string?)schema["format"] == "byte" ? "AAEC/w==" : Text(name);
            default:
                return Draw<JsonNode>([1, "50%", "web"]);
        }
    }

    private string Text(string name) => name is "name" or "key" || random.Next(3) == 0 ? Texts[0] : Draw(Texts);

    private T Draw<T>(T[] among) => among[random.Next(among.Length)];

    private static string? Reference(JsonNode field) => (string?)(field["$ref"] ?? field["allOf"]?[0]?["$ref"]);

    private JsonNode Resolve(JsonNode field) => Reference(field) is { } reference ? schemas[reference.Split('/')[^1]]! : field;
}
