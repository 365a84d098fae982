using System.Text.Json;
using System.Text.Json.Serialization;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Kubernetes.Kinds;

/// <summary>Reads the conditions of a Node down to Ready. Nodes that are Ready share one instance.</summary>
internal sealed class NodeConditionConverter : JsonConverter<Condition?>
{
    public static Condition Ready { get; } = new() { Type = "Ready", Status = "True" };

    public override Condition? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        if (reader.TokenType != JsonTokenType.StartArray)
        {
            reader.Skip();
            return null;
        }

        Condition? ready = null;
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
        {
            ready = ReadIfReady(ref reader) ?? ready;
        }

        return ready;
    }

    public override void Write(Utf8JsonWriter writer, Condition? value, JsonSerializerOptions options) =>
        throw new NotSupportedException("a Node's conditions are read only");

    private static Condition? ReadIfReady(ref Utf8JsonReader reader)
    {
        var (isReady, status) = (false, "Unknown");
        DateTimeOffset? since = null;
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var isType = reader.ValueTextEquals("type"u8);
            var isStatus = reader.ValueTextEquals("status"u8);
            var isTime = reader.ValueTextEquals("lastTransitionTime"u8);
            if (reader.Read() && reader.TokenType == JsonTokenType.String)
            {
                isReady |= isType && reader.ValueTextEquals("Ready"u8);
                status = isStatus ? StatusOf(ref reader) : status;
                since = isTime && reader.TryGetDateTimeOffset(out var time) ? time : since;
            }

            reader.Skip();
        }

        if (!isReady)
        {
            return null;
        }

        return status == Ready.Status ? Ready : Ready with { Status = status, LastTransitionTime = since };
    }

    private static string StatusOf(ref Utf8JsonReader reader)
    {
        if (reader.ValueTextEquals("True"u8))
        {
            return "True";
        }

        return reader.ValueTextEquals("False"u8) ? "False" : "Unknown";
    }
}
