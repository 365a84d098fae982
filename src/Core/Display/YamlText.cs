using System.Buffers;
using System.Collections.Frozen;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Daytwo.Display;

/// <summary>Writes a JSON tree as YAML, laid out as kubectl does.</summary>
/// <remarks>SharpYaml's emitter damages characters beyond 16 bits: it writes an emoji as <c>\xD83D\xDE00</c>.</remarks>
public sealed class YamlText
{
    /// <summary>After this column, a text continues on the next line at its next space.</summary>
    private const int Width = 160;

    /// <summary>Readers take a longer key only after a question mark.</summary>
    private const int LongestKey = 1024;

    private static readonly SearchValues<char> PlainCharacters = SearchValues.Create(
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789 _./:@+=()-");

    private static readonly SearchValues<char> LineBreaks = SearchValues.Create("\r\n\u0085\u2028\u2029");

    private static readonly FrozenSet<string> Words =
        new[] { "null", "true", "false", "yes", "no", "on", "off", "y", "n" }.ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    private readonly TextWriter _output;
    private int _column;

    /// <summary>False while the line has only indentation and signs such as a list's dash, after which a map or list may begin.</summary>
    private bool _hasContent;

    private YamlText(TextWriter output) => _output = output;

    public static void Write(TextWriter output, JsonNode? node)
    {
        var yaml = new YamlText(output);
        yaml.Node(node, node is JsonValue ? 2 : 0);
        yaml.Indent(0);
    }

    /// <param name="indent">Of its entries, or of its lines after the first.</param>
    private void Node(JsonNode? node, int indent)
    {
        switch (node)
        {
            case JsonObject { Count: > 0 } map:
                foreach (var (key, value) in map)
                {
                    Entry(key, value, indent);
                }

                break;
            case JsonArray { Count: > 0 } list:
                foreach (var item in list)
                {
                    AfterSign("-", item, indent);
                }

                break;
            default:
                Put(_column > 0 ? " " : "");
                Scalar(node, indent);
                break;
        }
    }

    private void Entry(string key, JsonNode? value, int indent)
    {
        if (key.Length > LongestKey || key.AsSpan().ContainsAny(LineBreaks))
        {
            AfterSign("?", key, indent);
            AfterSign(":", value, indent);
            return;
        }

        Indent(indent);
        Put((IsPlain(key) ? key : Quoted(key)) + ":");
        Node(value, value is JsonArray ? indent : indent + 2);
    }

    private void AfterSign(string sign, JsonNode? node, int indent)
    {
        Indent(indent);
        Put(sign);
        _hasContent = false;
        Node(node, indent + 2);
    }

    /// <summary>A string that a YAML reader of any version might take for something else is quoted.</summary>
    private void Scalar(JsonNode? node, int indent)
    {
        if (node?.GetValueKind() != JsonValueKind.String)
        {
            Put(node?.ToJsonString() ?? "null");
            return;
        }

        var text = node.GetValue<string>();
        if (IsParagraph(text))
        {
            Paragraph(text, indent);
        }
        else
        {
            Wrapped(IsPlain(text) ? text : Quoted(text), indent);
        }
    }

    private void Paragraph(string text, int indent)
    {
        Put(text switch
        {
            [.., '\n', '\n'] => "|+",
            [.., '\n'] => "|",
            _ => "|-",
        });
        foreach (var line in text.Split('\n'))
        {
            NewLine();
            if (line.Length > 0)
            {
                Indent(indent);
                Put(line);
            }
        }
    }

    /// <summary>A line break is read as one space. A second space after it survives only in quotes, behind a backslash.</summary>
    private void Wrapped(string text, int indent)
    {
        var (isQuoted, written) = (text[0] == '"', 0);
        for (var i = isQuoted ? 2 : 1; i < text.Length - (isQuoted ? 2 : 1); i++)
        {
            var mayBreak = text[i] == ' ' && text[i - 1] != ' ' && (isQuoted || text[i + 1] != ' ');
            if (mayBreak && _column + i - written > Width)
            {
                Put(text.AsSpan(written, i - written));
                Indent(indent);
                Put(text[i + 1] == ' ' ? "\\" : "");
                written = i + 1;
            }
        }

        Put(text.AsSpan(written));
    }

    private void Indent(int indent)
    {
        if (_hasContent)
        {
            NewLine();
        }

        while (_column < indent)
        {
            _output.Write(' ');
            _column++;
        }
    }

    private void NewLine()
    {
        _output.WriteLine();
        (_column, _hasContent) = (0, false);
    }

    private void Put(ReadOnlySpan<char> text)
    {
        _output.Write(text);
        (_column, _hasContent) = (_column + text.Length, true);
    }

    private static string Quoted(string text)
    {
        const string Escaped = "\0\a\b\n\v\f\r\e\"\\\u0085\u2028\u2029", Letters = "0abnvfre\"\\NLP";
        var quoted = new StringBuilder("\"");
        foreach (var rune in text.EnumerateRunes())
        {
            _ = rune.Value switch
            {
                > 0xFFFF => quoted.Append(CultureInfo.InvariantCulture, $"\\U{rune.Value:X8}"),
                > 0xFFFD => quoted.Append(CultureInfo.InvariantCulture, $"\\u{rune.Value:X4}"),
                var code when Escaped.IndexOf((char)code, StringComparison.Ordinal) is >= 0 and var at =>
                    quoted.Append('\\').Append(Letters[at]),
                (< 0x20 and not '\t') or (>= 0x7F and < 0xA0) => quoted.Append(CultureInfo.InvariantCulture, $"\\x{rune.Value:X2}"),
                var code => quoted.Append((char)code),
            };
        }

        return quoted.Append('"').ToString();
    }

    private static bool IsPlain(string text) =>
        text.Length > 0 && (char.IsAsciiLetter(text[0]) || text[0] == '/') && text[^1] is not (' ' or ':')
        && !text.AsSpan().ContainsAnyExcept(PlainCharacters) && !text.Contains(": ", StringComparison.Ordinal) && !Words.Contains(text);

    /// <summary>Lines that a block shows as they are.</summary>
    private static bool IsParagraph(string text) =>
        text.Contains('\n', StringComparison.Ordinal)
        && text.Split('\n').All(line => line.All(c => c is >= ' ' and <= '~') && (line.Length == 0 || (line[0] != ' ' && line[^1] != ' ')))
        && text[0] != '\n';
}
