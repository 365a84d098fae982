using System.Text.Json;
using System.Text.Json.Serialization;

namespace Daytwo.Rules.Schemas;

/// <summary>
/// The index at <c>/openapi/v3</c>, or a document below it. Descriptions and parameters are most of a document: they have no member here,
/// and so are skipped while it arrives.
/// </summary>
internal sealed class OpenApiBody
{
    public Dictionary<string, PathBody?>? Paths { get; set; }

    public ComponentsBody? Components { get; set; }
}

internal sealed class ComponentsBody
{
    public Dictionary<string, SchemaBody?>? Schemas { get; set; }
}

internal sealed class PathBody
{
    /// <summary>In the index. It ends with a hash of the document.</summary>
    [JsonPropertyName("serverRelativeURL")]
    public string? Address { get; set; }

    public OperationBody? Post { get; set; }

    public OperationBody? Put { get; set; }
}

internal sealed class OperationBody
{
    [JsonPropertyName("x-kubernetes-group-version-kind")]
    public KindBody? Kind { get; set; }
}

public sealed record KindBody
{
    public string Group { get; set; } = "";

    public string Version { get; set; } = "";

    public string Kind { get; set; } = "";

    public string ApiVersion() => new GroupVersion(Group, Version).ToString();
}

internal sealed class SchemaBody
{
    [JsonPropertyName("$ref")]
    public string? Reference { get; set; }

    public string? Type { get; set; }

    public List<SchemaBody?>? AllOf { get; set; }

    public Dictionary<string, SchemaBody?>? Properties { get; set; }

    public SchemaBody? Items { get; set; }

    /// <summary>A schema, or true or false.</summary>
    public JsonElement AdditionalProperties { get; set; }

    [JsonPropertyName("x-kubernetes-preserve-unknown-fields")]
    public bool KeepsUnknownFields { get; set; }

    [JsonPropertyName("x-kubernetes-group-version-kind")]
    public List<KindBody>? Kinds { get; set; }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, GenerationMode = JsonSourceGenerationMode.Metadata, MaxDepth = 200)]
[JsonSerializable(typeof(OpenApiBody))]
internal sealed partial class OpenApiJson : JsonSerializerContext;
