using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Daytwo.Bootstrap.Spec;

/// <summary>A spec as people write it: fields that are still empty, and numbers where texts are meant.</summary>
/// <remarks>Each value is checked against its field here, because the errors of the serializer speak of .NET types.</remarks>
/// <param name="name">What the text is called in messages.</param>
internal sealed class SpecText(string name)
{
    /// <summary>Maps of texts, whose values are often written without quotes.</summary>
    private static readonly string[] Texts = ["flags.", "versions.", "ec2.tags."];

    /// <exception cref="BootstrapException">A field is unknown or missing, or its value does not fit.</exception>
    public ClusterSpec Parse(JsonNode document)
    {
        Complete(document, typeof(ClusterSpec), "");
        return document.Deserialize(SpecJson.Default.ClusterSpec)!;
    }

    private static string Expected(JsonTypeInfo info) => info switch
    {
        { Kind: JsonTypeInfoKind.Enumerable } => "write a list: lines that begin with '- ', or [a, b]",
        { Kind: JsonTypeInfoKind.Dictionary } => "write fields with values: lines like 'name: value'",
        _ when info.Type == typeof(string) => "write a text, in quotes",
        _ when info.Type == typeof(int?) => "write a whole number",
        _ when info.Type == typeof(bool) => "write true or false",
        _ => "the value is not one that this field can have",
    };

    /// <summary>Takes out what is empty, so that its default counts, and makes texts of numbers.</summary>
    private void Complete(JsonNode node, Type type, string path)
    {
        var info = SpecJson.Default.GetTypeInfo(type)!;
        if (node is JsonArray list && info.Kind == JsonTypeInfoKind.Enumerable)
        {
            foreach (var (index, item) in list.Index())
            {
                var own = $"{path}[{index}]";
                Complete(item ?? throw Fault(own, "it is empty: write a value after '-', or remove the line"), info.ElementType!, own);
            }
        }
        else if (node is JsonObject map && info.Kind is JsonTypeInfoKind.Object or JsonTypeInfoKind.Dictionary)
        {
            CompleteFields(map, info, path);
        }
        else
        {
            try
            {
                node.Deserialize(info);
            }
            catch (JsonException)
            {
                throw Fault(path, Expected(info));
            }
        }
    }

    private void CompleteFields(JsonObject map, JsonTypeInfo info, string path)
    {
        foreach (var (key, value) in map.ToArray())
        {
            var own = path.Length == 0 ? key : $"{path}.{key}";
            var property = info.Properties.FirstOrDefault(one => one.Name == key);
            // A property without a getter is one that the serializer ignores.
            if (value is null || property is { Get: null })
            {
                map.Remove(key);
                continue;
            }

            if (value is JsonValue scalar && Texts.Any(text => own.StartsWith(text, StringComparison.Ordinal)))
            {
                map[key] = Text(scalar, own);
            }

            Complete(map[key]!, property?.PropertyType ?? info.ElementType ?? throw Fault(own, $"unknown field '{key}'"), own);
        }

        var missing = info.Properties.Where(one => one.IsRequired && !map.ContainsKey(one.Name)).Select(one => $"'{one.Name}'").ToArray();
        if (missing.Length > 0)
        {
            throw Fault(path, $"these fields are missing: {string.Join(", ", missing)}");
        }
    }

    private string Text(JsonValue value, string path)
    {
        var text = value.ToString();
        // 1.10 is 1.1 to YAML.
        return value.GetValueKind() == JsonValueKind.Number && text.AsSpan().ContainsAnyExceptInRange('0', '9')
            ? throw Fault(path, $"write the value in quotes: YAML reads a number, {text}")
            : text;
    }

    private BootstrapException Fault(string path, string reason) =>
        new(path.Length == 0 ? $"{name}: {reason}" : $"{name}, {path}: {reason}");
}
