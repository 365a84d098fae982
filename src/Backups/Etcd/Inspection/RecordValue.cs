using Daytwo.Protobuf;
using Google.Protobuf;
using Mvccpb;

namespace Daytwo.Etcd.Inspection;

/// <summary>The value of a record: a KeyValue message. The user's key is what matters most; the rest is checked to be one.</summary>
internal static class RecordValue
{
    /// <exception cref="MalformedMessageException">The value is no such message.</exception>
    public static ReadOnlySpan<byte> Key(ReadOnlySpan<byte> value)
    {
        ReadOnlySpan<byte> key = default;
        var reader = new ProtoReader(value);
        while (reader.Next())
        {
            switch (reader.Field)
            {
                case 1: key = reader.Bytes(); break;
                case 2 or 3 or 4 or 6: reader.Varint(); break;
                case 5: reader.Bytes(); break;
                default: reader.Skip(); break;
            }
        }

        return key;
    }

    /// <exception cref="MalformedMessageException">The value is no such message.</exception>
    public static KeyValue Parse(ReadOnlySpan<byte> value)
    {
        // The generated parser would pass over a field of the wrong type, which is damage here.
        _ = Key(value);
        try
        {
            return KeyValue.Parser.ParseFrom(value);
        }
        catch (InvalidProtocolBufferException e)
        {
            throw new MalformedMessageException(e.Message);
        }
    }
}
