using System.Globalization;

namespace Daytwo.ApiModel.Protobuf;

/// <summary>The messages of <c>messages.txt</c> and <c>retired-messages.txt</c>, read once when first asked for.</summary>
internal sealed class MessageTable
{
    private static readonly Lazy<MessageTable> Loaded = new(Load);
    private readonly Dictionary<string, Dictionary<int, MessageField>> _messages = new(StringComparer.Ordinal);
    private readonly Dictionary<(string ApiVersion, string Kind), string> _kinds = [];

    public static MessageTable Instance => Loaded.Value;

    /// <summary>The message of a kind; null when it is not among them.</summary>
    public string? Message(string apiVersion, string kind) => _kinds.GetValueOrDefault((apiVersion, kind));

    public IReadOnlyDictionary<int, MessageField> Fields(string message) => _messages[message];

    private static MessageTable Load()
    {
        var table = new MessageTable();
        Read("messages.txt", table);
        Read("retired-messages.txt", table);
        return table;
    }

    private static void Read(string resource, MessageTable table)
    {
        using var stream = typeof(MessageTable).Assembly.GetManifestResourceStream(resource)
            ?? throw new InvalidOperationException($"The assembly lacks its resource {resource}.");
        using var reader = new StreamReader(stream);
        var fields = new Dictionary<int, MessageField>();
        while (reader.ReadLine() is { } line)
        {
            switch (line.Split(' ', 4))
            {
                case ["#", ..]:
                    break;
                case ["kind", var apiVersion, var kind, var message]:
                    table._kinds.Add((apiVersion, kind), message);
                    break;
                case ["message", var name]:
                    table._messages.Add(name, fields = []);
                    break;
                case var parts:
                    var field = Field(parts);
                    fields.Add(field.Number, field);
                    break;
            }
        }
    }

    private static MessageField Field(string[] parts) => new(int.Parse(parts[0], CultureInfo.InvariantCulture), parts[1].TrimEnd('?', '~'),
        parts[1][^1] is '?' or '~', string.Join(' ', parts[2..]))
    { OmitsZeroMessage = parts[1][^1] == '~' };
}

/// <summary>A field of a protobuf message.</summary>
/// <param name="Name">Its name in JSON; <c>-</c> when its fields are the parent's own.</param>
/// <param name="OmitZero">Whether JSON leaves a zero value out.</param>
/// <param name="Type">A scalar, a message's name, <c>[]</c> or <c>map </c> before either, <c>*</c> when absence differs from zero.</param>
internal sealed record MessageField(int Number, string Name, bool OmitZero, string Type)
{
    /// <summary>Whether JSON leaves even a zero time or an empty message out, which it otherwise shows as null or <c>{}</c>.</summary>
    public bool OmitsZeroMessage { get; init; }

    public bool IsMap => Type.StartsWith("map ", StringComparison.Ordinal);

    /// <summary>Whether absence differs from the zero value.</summary>
    public bool IsPointer => Type[0] == '*';
}
