using System.Text.Json.Nodes;
using Daytwo.ApiModel.Kinds;
using Daytwo.ApiModel.OpenApi;
using Daytwo.ApiModel.Patches;
using Daytwo.ApiModel.Schema;
using Daytwo.Kubernetes.Patches;

namespace Daytwo.ApiModel.Decoding;

/// <summary>What the built-in kinds' schemas are needed for.</summary>
public static class BuiltInSchemas
{
    /// <summary>Merges by the keys the kind's schema names; without a schema objects merge and lists are replaced.</summary>
    public static PatchResult StrategicMerge(KindDefinition kind, JsonObject current, JsonNode? patch) =>
        SchemaOf(kind) is { } schema ? StrategicMergePatch.Apply(current, patch, schema) : PatchResult.Ok(MergePatch.Apply(current, patch));

    /// <summary>Removes fields that the kind does not have and returns their paths.</summary>
    public static IReadOnlyList<string> Prune(KindDefinition kind, JsonObject value) =>
        SchemaOf(kind) is { } schema ? Pruning.Prune(value, schema) : [];

    /// <summary>A value of a type the kind does not have there; null when all fit.</summary>
    public static TypedMismatch? Mismatch(KindDefinition kind, JsonObject value) =>
        kind.Custom is null && SchemaOf(kind) is { } schema ? TypedDecoding.Check(value, schema) : null;

    /// <summary>Writes quantities, bytes and empty entries as the API does; the problem is that of one that it cannot read.</summary>
    public static TypedMismatch? Normalize(KindDefinition kind, JsonObject value) =>
        kind.Custom is null ? WrittenForms.Normalize(value, SchemaOf(kind)) : null;

    public static StructuralSchema? SchemaOf(KindDefinition kind) =>
        BuiltInDefinitions.Instance.Schema(kind.Group, kind.Version, kind.Kind);
}
