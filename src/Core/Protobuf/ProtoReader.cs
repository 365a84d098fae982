using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Text;

namespace Daytwo.Protobuf;

/// <summary>
/// Reads one protobuf message field by field: <c>while (Next()) switch (Field) …</c>. A field that the caller does
/// not know must be passed with <see cref="Skip"/>. Every read is bounded by the message.
/// </summary>
/// <param name="lenient">
/// Accepts any field number, reads a value as the caller asks whatever its wire type is, and drops the bits of a number beyond 64.
/// </param>
public ref struct ProtoReader(ReadOnlySpan<byte> message, bool lenient = false)
{
    private const ulong MaxField = 536_870_911;

    private ReadOnlySpan<byte> _rest = message;
    private ulong _tag;

    public readonly int Field => (int)(_tag >> 3);

    public readonly WireType Type => (WireType)(_tag & 7);

    public readonly bool AtEnd => _rest.IsEmpty;

    /// <summary>Moves to the next field; false at the end of the message.</summary>
    public bool Next()
    {
        if (AtEnd)
        {
            return false;
        }

        _tag = RawVarint();
        if ((_tag >> 3) is 0 or > MaxField && !lenient)
        {
            throw new MalformedMessageException($"field number {_tag >> 3} is out of range");
        }

        return true;
    }

    public ulong Varint()
    {
        Expect(WireType.Varint);
        return RawVarint();
    }

    public long Int64() => unchecked((long)Varint());

    public bool Bool() => Varint() != 0;

    public double Double()
    {
        Expect(WireType.Fixed64);
        return BinaryPrimitives.ReadDoubleLittleEndian(Take(8));
    }

    public ReadOnlySpan<byte> Bytes()
    {
        Expect(WireType.LengthDelimited);
        var length = RawVarint();
        return TryTake(length, out var bytes)
            ? bytes
            : throw new MalformedMessageException($"field {Field} is {length} bytes long, {_rest.Length} are left");
    }

    public string Text() => Encoding.UTF8.GetString(Bytes());

    public void Skip()
    {
        switch (Type)
        {
            case WireType.Varint: RawVarint(); break;
            case WireType.Fixed64: Take(8); break;
            case WireType.LengthDelimited: Bytes(); break;
            case WireType.Fixed32: Take(4); break;
            default: throw new MalformedMessageException($"field {Field} has the unknown wire type {(int)Type}") { UnknownType = Type };
        }
    }

    /// <summary>Reads the next field with its value and never throws, for callers to whom bad input is an ordinary result.</summary>
    /// <param name="number">The value of a varint.</param>
    /// <param name="content">The bytes of a value of any other wire type.</param>
    /// <returns>False when no whole field follows, or its number is 0.</returns>
    public bool TryReadField(out ulong number, out ReadOnlySpan<byte> content)
    {
        number = 0;
        content = default;
        if (!TryVarint(out _tag) || _tag >> 3 == 0 || (_tag >> 3 > MaxField && !lenient))
        {
            return false;
        }

        return Type switch
        {
            WireType.Varint => TryVarint(out number),
            WireType.Fixed64 => TryTake(8, out content),
            WireType.LengthDelimited => TryVarint(out var length) && TryTake(length, out content),
            WireType.Fixed32 => TryTake(4, out content),
            _ => false,
        };
    }

    /// <summary>Whether the current field has this number and wire type.</summary>
    public readonly bool Is(uint field, WireType type) => _tag >> 3 == field && Type == type;

    private readonly void Expect(WireType wanted)
    {
        if (Type != wanted && !lenient)
        {
            throw new MalformedMessageException($"field {Field} has wire type {(int)Type}, expected {(int)wanted}");
        }
    }

    private ulong RawVarint() => TryVarint(out var value) ? value : throw BadNumber();

    private readonly MalformedMessageException BadNumber() =>
        new("a number is cut short or longer than ten bytes") { IsNumberTooLong = _rest.Length >= Protobuf.Varint.MaxLength };

    private ReadOnlySpan<byte> Take(ulong length) =>
        TryTake(length, out var taken) ? taken : throw new MalformedMessageException($"field {Field} is cut short");

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool TryVarint(out ulong value)
    {
        if (!Protobuf.Varint.TryRead(_rest, out value, out var length))
        {
            var hasExtraBits = length == Protobuf.Varint.MaxLength && _rest[length - 1] < 0x80;
            if (!lenient || !hasExtraBits)
            {
                return false;
            }
        }

        _rest = _rest[length..];
        return true;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool TryTake(ulong length, out ReadOnlySpan<byte> taken)
    {
        if (length > (ulong)_rest.Length)
        {
            taken = default;
            return false;
        }

        taken = _rest[..(int)length];
        _rest = _rest[(int)length..];
        return true;
    }
}
