using System.Text.Json.Nodes;
using Daytwo.ApiModel.Objects;
using Daytwo.Protobuf;

namespace Daytwo.ApiModel.Protobuf;

/// <summary>Reads request bodies in Kubernetes' protobuf envelope, which typed Go clients send for built-in kinds.</summary>
public static class ProtobufBody
{
    public const string MediaType = "application/vnd.kubernetes.protobuf";

    /// <summary>What every such body begins with.</summary>
    public static ReadOnlySpan<byte> Magic => "k8s\0"u8;

    /// <summary>The object as JSON, with apiVersion and kind; null when its kind is not known.</summary>
    /// <exception cref="FormatException">The bytes are not such an envelope.</exception>
    public static JsonObject? Decode(ReadOnlySpan<byte> body)
    {
        if (!body.StartsWith(Magic))
        {
            throw new FormatException("provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]");
        }

        try
        {
            return Unwrap(body);
        }
        catch (MalformedMessageException e)
        {
            throw new FormatException(Describe(e));
        }
    }

    /// <summary>What an envelope says it holds.</summary>
    /// <exception cref="FormatException">The bytes are no envelope.</exception>
    public static (string ApiVersion, string Kind) TypeOf(ReadOnlySpan<byte> body)
    {
        var (apiVersion, kind, _) = Envelope(body[Magic.Length..]);
        return (apiVersion, kind);
    }

    private static string Describe(MalformedMessageException malformed) => malformed switch
    {
        { UnknownType: { } type } => $"Protobuf wire type {(int)type} is not used by Kubernetes.",
        { IsNumberTooLong: true } => "A protobuf number is longer than 64 bits.",
        _ => "The protobuf message ends too soon.",
    };

    private static JsonObject? Unwrap(ReadOnlySpan<byte> body)
    {
        var (apiVersion, kind, raw) = Envelope(body[Magic.Length..]);
        var message = kind == "DeleteOptions" ? "meta/v1.DeleteOptions" : MessageTable.Instance.Message(apiVersion, kind);
        if (message is null)
        {
            return null;
        }

        var value = MessageDecoder.Decode(message, raw);
        value["apiVersion"] = apiVersion;
        value["kind"] = kind;
        if (value.Child("metadata") is { Count: 0 })
        {
            value.Remove("metadata");
        }

        return value;
    }

    private static (string ApiVersion, string Kind, byte[] Raw) Envelope(ReadOnlySpan<byte> bytes)
    {
        var (apiVersion, kind, raw) = ("", "", Array.Empty<byte>());
        var reader = new ProtoReader(bytes, lenient: true);
        while (reader.Next())
        {
            switch (reader.Field)
            {
                case 1: (apiVersion, kind) = Type(reader.Bytes()); break;
                case 2: raw = reader.Bytes().ToArray(); break;
                default: reader.Skip(); break;
            }
        }

        return (apiVersion, kind, raw);
    }

    private static (string ApiVersion, string Kind) Type(ReadOnlySpan<byte> bytes)
    {
        var (apiVersion, kind) = ("", "");
        var reader = new ProtoReader(bytes, lenient: true);
        while (reader.Next())
        {
            switch (reader.Field)
            {
                case 1: apiVersion = reader.Text(); break;
                case 2: kind = reader.Text(); break;
                default: reader.Skip(); break;
            }
        }

        return (apiVersion, kind);
    }
}
