namespace Daytwo.Protobuf;

/// <summary>Finds one field of a message.</summary>
public static class ProtoField
{
    /// <param name="path">The numbers of the fields, from the outermost message inwards.</param>
    /// <returns>Empty when the message has no such field.</returns>
    /// <exception cref="MalformedMessageException">It is no message, or the field has another type.</exception>
    public static ReadOnlySpan<byte> Bytes(ReadOnlySpan<byte> message, params scoped ReadOnlySpan<int> path)
    {
        foreach (var field in path)
        {
            message = Find(message, field);
        }

        return message;
    }

    private static ReadOnlySpan<byte> Find(ReadOnlySpan<byte> message, int field)
    {
        var reader = new ProtoReader(message);
        while (reader.Next())
        {
            if (reader.Field == field)
            {
                return reader.Bytes();
            }

            reader.Skip();
        }

        return default;
    }
}
