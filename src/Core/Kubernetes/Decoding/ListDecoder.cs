using System.Buffers;
using System.Text.Json;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Kubernetes.Decoding;

/// <summary>Decodes a list item by item from the bytes received, so that at most one item's text is held.</summary>
internal sealed class ListDecoder<T>(Resource<T> resource) where T : class, IObject
{
    private readonly List<T> _items = [];
    private readonly List<T> _unreadable = [];
    private ListMetaBody? _meta;
    private JsonReaderState _state;
    private bool _inItems;
    private bool _ended;

    /// <summary>Decodes what is whole in the buffer.</summary>
    /// <returns>How far it came; the rest must be offered again, with more behind it.</returns>
    /// <exception cref="ApiProtocolException">The text is not a list of this resource.</exception>
    public SequencePosition Decode(ReadOnlySequence<byte> buffer)
    {
        try
        {
            var reader = new Utf8JsonReader(buffer, isFinalBlock: false, _state);
            while (!_ended && TryStep(buffer, ref reader))
            {
            }

            _state = reader.CurrentState;
            return reader.Position;
        }
        catch (Exception e) when (ItemDecoder.IsFault(e))
        {
            throw new ApiProtocolException($"the list of {resource.Type.Plural} cannot be read: {e.Message}", e);
        }
    }

    /// <exception cref="ApiUnreachableException">The text broke off before its end.</exception>
    public ListPage<T> ToPage()
    {
        if (!_ended)
        {
            throw new ApiUnreachableException($"the list of {resource.Type.Plural} broke off after {_items.Count} objects");
        }

        var next = string.IsNullOrEmpty(_meta?.Continue) ? null : _meta.Continue;
        return new ListPage<T>(_items, _meta?.ResourceVersion ?? "", next, _meta?.RemainingItemCount) { Unreadable = _unreadable };
    }

    /// <summary>Takes one item or member; the reader moves only when it is whole.</summary>
    private bool TryStep(ReadOnlySequence<byte> buffer, ref Utf8JsonReader reader)
    {
        var ahead = reader;
        if (!ahead.Read() || !(_inItems ? TryTakeItem(buffer, ref ahead) : TryTakeMember(buffer, ref ahead)))
        {
            return false;
        }

        reader = ahead;
        return true;
    }

    private bool TryTakeItem(ReadOnlySequence<byte> buffer, ref Utf8JsonReader reader)
    {
        if (reader.TokenType == JsonTokenType.EndArray)
        {
            _inItems = false;
            return true;
        }

        if (!TryTakeText(buffer, ref reader, out var text))
        {
            return false;
        }

        var item = ItemDecoder.Decode(text, resource);
        (item.Metadata.Unreadable is null ? _items : _unreadable).Add(item);
        return true;
    }

    private bool TryTakeMember(ReadOnlySequence<byte> buffer, ref Utf8JsonReader reader)
    {
        switch (reader.TokenType)
        {
            case JsonTokenType.StartObject:
                return true;
            case JsonTokenType.EndObject:
                _ended = true;
                return true;
            case JsonTokenType.PropertyName when reader.ValueTextEquals("items"u8):
                _inItems = reader.Read() && reader.TokenType == JsonTokenType.StartArray;
                return _inItems || reader.TokenType == JsonTokenType.Null;
            case JsonTokenType.PropertyName when reader.ValueTextEquals("metadata"u8):
                return reader.Read() && TryTakeMeta(buffer, ref reader);
            case JsonTokenType.PropertyName:
                return reader.Read() && reader.TrySkip();
            default:
                throw new JsonException($"a list object is expected, not {reader.TokenType}");
        }
    }

    private bool TryTakeMeta(ReadOnlySequence<byte> buffer, ref Utf8JsonReader reader)
    {
        if (!TryTakeText(buffer, ref reader, out var text))
        {
            return false;
        }

        var whole = new Utf8JsonReader(text);
        _meta = JsonSerializer.Deserialize(ref whole, WireJson.Default.ListMetaBody);
        return true;
    }

    private static bool TryTakeText(ReadOnlySequence<byte> buffer, ref Utf8JsonReader reader, out ReadOnlySequence<byte> text)
    {
        var start = reader.TokenStartIndex;
        var isWhole = reader.TrySkip();
        text = isWhole ? buffer.Slice(start, reader.BytesConsumed - start) : default;
        return isWhole;
    }
}
