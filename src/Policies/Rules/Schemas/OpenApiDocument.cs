using System.Text.Json;
using Daytwo.Crds.Admission;

namespace Daytwo.Rules.Schemas;

/// <summary>Finds the resources of one group version, with their schemas, in its OpenAPI v3 document.</summary>
internal sealed class OpenApiDocument(OpenApiBody body)
{
    private readonly Dictionary<string, SchemaBody?> _definitions = body.Components?.Schemas ?? [];
    private readonly Dictionary<SchemaBody, Schema> _converted = [];

    /// <summary>Those that can be written or connected to, subresources among them.</summary>
    public IReadOnlyList<ServedResource> Resources(GroupVersion version)
    {
        var found = new Dictionary<string, ServedResource>();
        var root = $"/{version.Path}/";
        foreach (var (path, item) in body.Paths ?? [])
        {
            if ((item?.Put ?? item?.Post)?.Kind is not { } kind || !path.StartsWith(root, StringComparison.Ordinal))
            {
                continue;
            }

            var steps = path[root.Length..].Replace("namespaces/{namespace}/", "", StringComparison.Ordinal).Split('/');
            var resource = new ServedResource(version, steps[0], steps.Length > 2 ? steps[2] : "", kind, SchemaOf(kind));
            found.TryAdd(resource.Name, resource);
        }

        return [.. found.Values];
    }

    private Schema SchemaOf(KindBody kind)
    {
        if (kind.Group == "" && FixedSchemas.ConnectOptions.TryGetValue(kind.Kind, out var options))
        {
            return options;
        }

        var schema = Convert(_definitions.Values.FirstOrDefault(definition => definition?.Kinds?.Contains(kind) == true));
        return schema.Kind == SchemaKind.Object ? schema : FixedSchemas.AnyObject;
    }

    private Schema Convert(SchemaBody? given)
    {
        if ((given?.Reference ?? given?.AllOf?.FirstOrDefault()?.Reference) is { } reference)
        {
            given = _definitions.GetValueOrDefault(reference[(reference.LastIndexOf('/') + 1)..]);
        }

        return given switch
        {
            null => Schema.Anything,
            _ when _converted.TryGetValue(given, out var known) => known,
            { Properties.Count: > 0 } => Object(given),
            { Type: "array" } => Collection(SchemaKind.List, given, given.Items),
            { AdditionalProperties.ValueKind: JsonValueKind.Object } =>
                Collection(SchemaKind.Map, given, given.AdditionalProperties.Deserialize(OpenApiJson.Default.SchemaBody)),
            { Type: null or "object" } => Schema.Anything,
            _ => Schema.Scalar,
        };
    }

    private Schema Object(SchemaBody given)
    {
        // It is noted before its fields, which may lead back to it.
        var schema = _converted[given] = new Schema(SchemaKind.Object);
        schema.Fields = given.Properties!.ToDictionary(member => member.Key, member => Convert(member.Value));
        if (given.KeepsUnknownFields || given.AdditionalProperties.ValueKind is JsonValueKind.True or JsonValueKind.Object)
        {
            schema.Item = Schema.Anything;
        }

        return schema;
    }

    private Schema Collection(SchemaKind kind, SchemaBody given, SchemaBody? item)
    {
        var schema = _converted[given] = new Schema(kind);
        schema.Item = given.KeepsUnknownFields ? Schema.Anything : Convert(item);
        return schema;
    }
}

public sealed record GroupVersion(string Group, string Version)
{
    /// <summary>Such as <c>api/v1</c> and <c>apis/apps/v1</c>.</summary>
    public string Path => Group == "" ? $"api/{Version}" : $"apis/{Group}/{Version}";

    /// <summary>Null for the other paths of the index, such as <c>version</c>.</summary>
    public static GroupVersion? OfPath(string path) => path.Split('/') switch
    {
        ["api", var version] => new("", version),
        ["apis", var group, var version] => new(group, version),
        _ => null,
    };

    public override string ToString() => Group == "" ? Version : $"{Group}/{Version}";
}

/// <param name="Subresource">Empty for the resource itself.</param>
/// <param name="Kind">Of the objects that admission sees there.</param>
public sealed record ServedResource(GroupVersion Version, string Plural, string Subresource, KindBody Kind, Schema Schema)
{
    public string Name { get; } = Subresource == "" ? Plural : $"{Plural}/{Subresource}";

    /// <summary>Whether admission ever sees that operation on it.</summary>
    public bool Takes(AdmissionOperation operation) => operation == AdmissionOperation.Any || Subresource switch
    {
        "" => operation != AdmissionOperation.Connect,
        "attach" or "exec" or "portforward" or "proxy" => operation == AdmissionOperation.Connect,
        "binding" or "eviction" or "token" => operation == AdmissionOperation.Create,
        "status" or "scale" or "ephemeralcontainers" or "resize" => operation == AdmissionOperation.Update,
        _ => true,
    };
}
