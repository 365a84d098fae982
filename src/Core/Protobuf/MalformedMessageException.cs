namespace Daytwo.Protobuf;

/// <summary>Bytes that are no protobuf message of the expected shape. Callers turn it into their own typed error.</summary>
public sealed class MalformedMessageException(string message) : FormatException(message)
{
    /// <summary>The wire type that cannot be read; null when something else is wrong.</summary>
    public WireType? UnknownType { get; init; }

    /// <summary>Whether a number has more than 64 bits.</summary>
    public bool IsNumberTooLong { get; init; }
}
