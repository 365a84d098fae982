using System.Text.Json.Serialization;

namespace Daytwo.AgentApi.Joining;

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(JoinOrder))]
[JsonSerializable(typeof(RecordedCluster))]
public sealed partial class JoiningJson : JsonSerializerContext;
