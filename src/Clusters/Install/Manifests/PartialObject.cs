using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Install.Manifests;

/// <summary>What is read of an object whose kind does not matter.</summary>
public sealed record PartialObject : IObject
{
    public string Kind { get => field ?? ""; init; }

    public ObjectMeta Metadata { get => field ?? ObjectMeta.Empty; init; }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(PartialObject))]
[JsonSerializable(typeof(JsonNode))]
public sealed partial class ManifestJson : JsonSerializerContext;
