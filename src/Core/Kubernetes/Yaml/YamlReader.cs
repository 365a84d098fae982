using System.Buffers;
using System.Text.Json.Nodes;
using SharpYaml;

namespace Daytwo.Kubernetes.Yaml;

/// <summary>Reads YAML as kubectl does: as another spelling of JSON. JSON values in a row are read as well.</summary>
/// <remarks>
/// Plain scalars mean what kubectl takes them for (YAML 1.1: <c>yes</c> is true, <c>0644</c> octal, a date is a string). Anchors, aliases
/// and merge keys are expanded, within bounds. Of a key given twice, the last value counts; a second <c>apiVersion</c> or <c>kind</c> of a
/// document is refused, because it begins another object.
/// </remarks>
public static class YamlReader
{
    private static readonly SearchValues<char> Controls = SearchValues.Create([
        .. Enumerable.Range(0, ' ').Select(code => (char)code).Except(['\t', '\n', '\r']),
    ]);

    /// <summary>Every document that is not empty.</summary>
    /// <param name="name">What the text is called in messages, such as its file.</param>
    /// <exception cref="YamlSyntaxException">The text is not YAML, or has values that JSON does not have.</exception>
    public static IReadOnlyList<JsonNode> ReadAll(TextReader text, string name) => ReadAll(text.ReadToEnd(), name);

    /// <inheritdoc cref="ReadAll(TextReader, string)"/>
    public static IReadOnlyList<JsonNode> ReadAll(string text, string name) => ReadAll(text, name, isStrict: false);

    /// <summary>The same, but refuses a key that is given twice: for files in which the first value would be lost without a word.</summary>
    /// <inheritdoc cref="ReadAll(TextReader, string)"/>
    public static IReadOnlyList<JsonNode> ReadAllStrict(string text, string name) => ReadAll(text, name, isStrict: true);

    /// <summary>For text that strangers wrote: a value of two bytes takes a hundred in memory.</summary>
    /// <inheritdoc cref="ReadAll(TextReader, string)"/>
    public static IReadOnlyList<JsonNode> ReadAtMost(string text, string name, int values) =>
        ReadAll(text, name, isStrict: false, values);

    private static List<JsonNode> ReadAll(string text, string name, bool isStrict, long mostValues = long.MaxValue)
    {
        RefuseControls(text, name);

        // Joined files may have a byte order mark at the start of any line.
        text = text.TrimStart('\uFEFF').Replace("\n\uFEFF", "\n", StringComparison.Ordinal);
        var composer = new YamlComposer(name, isStrict, mostValues);
        foreach (var part in YamlPart.Split(text.EndsWith('\n') ? text : text + '\n'))
        {
            // One level more, so that the composer is the one to refuse.
            var parser = Parser.CreateParser(new StringReader(part.Text), YamlComposer.DeepestNesting + 1);
            try
            {
                composer.Add(part, parser);
            }
            catch (Exception e) when (ParserError.IsThrownAs(e))
            {
                var (at, what) = ParserError.Explain(e, part.Text, parser.Current?.End ?? Mark.Empty);
                if (Fence(text, part.Line(at)) is { } line)
                {
                    throw new YamlSyntaxException($"{name}, line {line}: this is a Markdown code fence, not YAML; remove the line", e);
                }

                throw new YamlSyntaxException($"{name}, {part.Place(at)}: {what}{Hint(text)}", e);
            }
        }

        return composer.Documents;
    }

    /// <summary>
    /// The line of a fence that was pasted with the text. Block scalars may hold fences, but these are indented further than the first
    /// line, and no error is reported on them.
    /// </summary>
    private static int? Fence(string text, int failedLine)
    {
        var (number, margin) = (0, -1);
        foreach (var line in text.AsSpan().EnumerateLines())
        {
            number++;
            var content = line.TrimStart();
            var indent = line.Length - content.Length;
            if (margin < 0 && content is [not '#', ..])
            {
                margin = indent;
            }

            var isFence = content is ['`', '`', '`', ..] or ['~', '~', '~', ..] && !content.Contains(':');
            if (isFence && (indent <= margin || number == failedLine))
            {
                return number;
            }
        }

        return null;
    }

    /// <summary>What is copied from web pages may have blanks that are none to YAML, and look like others.</summary>
    private static string Hint(string text) => text.IndexOf('\u00A0', StringComparison.Ordinal) is >= 0 and var at
        ? $"; line {text.AsSpan(0, at).Count('\n') + 1} has a no-break space (U+00A0): replace it with a space" : "";

    /// <summary>Files with control characters are not text, but usually another format.</summary>
    private static void RefuseControls(string text, string name)
    {
        if (text.AsSpan().IndexOfAny(Controls) is >= 0 and var at)
        {
            throw new YamlSyntaxException(
                $"{name}, line {text.AsSpan(0, at).Count('\n') + 1}: this is not YAML: it has the control character U+{(int)text[at]:X4}");
        }
    }
}
