using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Daytwo.ApiModel.Kinds;

/// <summary>The kinds every cluster has, read once from the table inside this assembly.</summary>
public static class BuiltInKinds
{
    private static readonly Lazy<KindTable> Loaded = new(Load);

    public static KindTable Table => Loaded.Value;

    private static KindTable Load()
    {
        using var stream = typeof(BuiltInKinds).Assembly.GetManifestResourceStream("kinds.json")
            ?? throw new InvalidOperationException("The assembly lacks its resource kinds.json.");
        return JsonSerializer.Deserialize(stream, KindJson.Default.KindTable)
            ?? throw new InvalidOperationException("kinds.json is empty.");
    }
}

/// <summary>The content of <c>kinds.json</c>: the built-in kinds, and default values that several of them share.</summary>
public sealed record KindTable(IReadOnlyDictionary<string, JsonObject> Shapes, IReadOnlyList<KindDefinition> Kinds);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(KindTable))]
internal sealed partial class KindJson : JsonSerializerContext;
