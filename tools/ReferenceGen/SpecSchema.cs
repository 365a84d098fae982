using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Daytwo.Bootstrap.Spec;
using Daytwo.CrdGen;

namespace Daytwo.ReferenceGen;

/// <summary>The JSON Schema of <c>cluster.yaml</c>, from the types into which it is read.</summary>
internal static class SpecSchema
{
    private static readonly Dictionary<Type, string> Scalars = new()
    {
        [typeof(string)] = "string",
        [typeof(int)] = "integer",
        [typeof(bool)] = "boolean",
    };

    public static JsonObject Create()
    {
        var schema = Of(typeof(ClusterSpec));
        schema.Insert(0, "description", XmlSummaries.Of(typeof(ClusterSpec)));

        // SpecText accepts these values without quotes.
        var unquoted = new JsonArray("string", "integer", "boolean", "null");
        var fields = schema["properties"]!;
        fields["flags"]!["additionalProperties"]!["additionalProperties"]!["type"] = unquoted.DeepClone();
        fields["ec2"]!["properties"]!["tags"]!["additionalProperties"]!["type"] = unquoted.DeepClone();
        return schema;
    }

    private static JsonObject Of(Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        if (type.IsEnum)
        {
            var values = Enum.GetValues(type).Cast<object>().Select(value => Json(value, type));
            return new JsonObject { ["type"] = "string", ["enum"] = new JsonArray([.. values]) };
        }

        var info = SpecJson.Default.GetTypeInfo(type)!;
        return info.Kind switch
        {
            JsonTypeInfoKind.Object => OfObject(info),
            JsonTypeInfoKind.Enumerable => new JsonObject { ["type"] = "array", ["items"] = Of(info.ElementType!) },
            JsonTypeInfoKind.Dictionary => new JsonObject { ["type"] = "object", ["additionalProperties"] = OrEmpty(info.ElementType!) },
            _ => new JsonObject { ["type"] = Scalars[type] },
        };
    }

    private static JsonObject OfObject(JsonTypeInfo info)
    {
        var defaults = Activator.CreateInstance(info.Type)!;
        var fields = new JsonObject();
        foreach (var property in info.Properties.Where(property => property.Get is not null))
        {
            var field = property.IsRequired ? Of(property.PropertyType) : OrEmpty(property.PropertyType);
            field.Insert(0, "description", XmlSummaries.Of((PropertyInfo)property.AttributeProvider!));
            var value = Json(property.Get!(defaults), property.PropertyType);
            if (value is JsonValue or JsonArray { Count: > 0 })
            {
                field["default"] = value;
            }

            fields[property.Name] = field;
        }

        var schema = new JsonObject { ["type"] = "object", ["properties"] = fields, ["additionalProperties"] = false };
        string[] required = [.. info.Properties.Where(property => property.IsRequired).Select(property => property.Name)];
        if (required.Length > 0)
        {
            schema["required"] = new JsonArray([.. required]);
        }

        return schema;
    }

    /// <summary>A field without a value counts as left out.</summary>
    private static JsonObject OrEmpty(Type type)
    {
        var schema = Of(type);
        schema["type"] = new JsonArray((string)schema["type"]!, "null");
        schema["enum"]?.AsArray().Add(null);
        return schema;
    }

    private static JsonNode? Json(object? value, Type type) => JsonSerializer.SerializeToNode(value, type, SpecJson.Default);
}
