using System.Text;
using System.Text.Json;
using Daytwo.Protobuf;

namespace Daytwo.Agent.Procedures.KeyRotation;

/// <summary>Reads in which version of its API an object is stored in etcd.</summary>
internal static class StoredVersion
{
    private const int MaxLength = 253;

    /// <returns>Null when it is encrypted, or is no object.</returns>
    public static string? Of(ReadOnlySpan<byte> value)
    {
        try
        {
            var version = value.StartsWith("k8s\0"u8) ? ProtoField.Bytes(value[4..], 1, 1) : InJson(value);
            return version.Length is > 0 and < MaxLength ? Encoding.UTF8.GetString(version) : null;
        }
        catch (Exception e) when (e is MalformedMessageException or JsonException)
        {
            return null;
        }
    }

    private static ReadOnlySpan<byte> InJson(ReadOnlySpan<byte> value)
    {
        var reader = new Utf8JsonReader(value);
        while (value is [(byte)'{', ..] && reader.Read())
        {
            if (reader is { TokenType: JsonTokenType.PropertyName, CurrentDepth: 1 } && reader.ValueTextEquals("apiVersion"u8))
            {
                return reader.Read() ? reader.ValueSpan : [];
            }
        }

        return [];
    }
}
