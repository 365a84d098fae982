using System.Text.Json.Nodes;
using Daytwo.ApiModel.Kinds;
using Daytwo.ApiModel.Objects;
using Daytwo.ApiModel.Protobuf;
using Daytwo.ApiModel.Schema;

namespace Daytwo.ApiModel.Decoding;

/// <summary>The steps of decoding an object as its kind.</summary>
public static class KindDecoding
{
    /// <summary>
    /// The first value that the kind cannot have there; null when all fit. Values that can be
    /// written in several ways get the API's form in place.
    /// </summary>
    public static TypedMismatch? Misfit(KindDefinition kind, JsonObject value) =>
        MetadataShape.Check(value, kind) ?? BuiltInSchemas.Mismatch(kind, value) ?? BuiltInSchemas.Normalize(kind, value);

    /// <summary>Removes fields that the kind does not have.</summary>
    /// <returns>Their paths.</returns>
    public static IReadOnlyList<string> Unknown(KindDefinition kind, JsonObject value)
    {
        var unknown = MetadataShape.Unknown(value).ToList();
        foreach (var path in unknown)
        {
            value.Metadata().Remove(path["metadata.".Length..]);
        }

        unknown.AddRange(kind.Custom is { } custom ? custom.Schema.Prune(value) : BuiltInSchemas.Prune(kind, value));

        return unknown;
    }

    /// <summary>Fills in defaults in place.</summary>
    public static void Default(KindDefinition kind, JsonObject value)
    {
        kind.Custom?.Schema.Default(value);
        if (kind.Custom is null)
        {
            WireShape.Normalize(value, kind.ApiVersion, kind.Kind);
        }

        if (kind.Defaults is not null)
        {
            DefaultValues.Fill(value, kind.Defaults);
        }
    }
}
