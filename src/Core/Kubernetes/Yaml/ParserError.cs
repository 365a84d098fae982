using SharpYaml;

namespace Daytwo.Kubernetes.Yaml;

/// <summary>Rewords SharpYaml's common errors so that they say what to do. They differ only in their text; tests cover each one.</summary>
internal static class ParserError
{
    private static readonly (string Theirs, string Ours)[] Sentences =
    [
        ("Mapping values are not", "a second ': ' is not allowed here; put the value in quotes, or indent the line as its neighbours"),
        ("Mapping keys are not", "a key is not allowed here"),
        ("Block sequence entries are not", "an entry of a list is not allowed here"),
        ("block scalar, find a tab", "a block text is indented by a tab; use spaces"),
        ("block scalar, did not find expected comment", "a block text begins on the line after | or >"),
        ("plain scalar, find a tab", "a line of the text is indented by a tab; use spaces"),
        ("unexpected end of stream", "the text in quotes has no end"),
        ("unexpected document indicator", "the text in quotes has no end before the next document"),
        ("invalid Unicode character", "the text in quotes has an escape that is not a character"),
        ("expected <document start>", "the document has ended before this; indent the line as its neighbours, or put --- before it"),
    ];

    /// <summary>An escape or a tag whose code is no character gives an <see cref="ArgumentException"/>.</summary>
    public static bool IsThrownAs(Exception error) => error is YamlException or ArgumentException;

    /// <param name="parsed">The end of the last event before the error.</param>
    public static (Mark At, string What) Explain(Exception error, string text, Mark parsed)
    {
        if (error is not YamlException { Start: var at, End: var end })
        {
            return (parsed, "what follows has an escape that is not a character");
        }

        var reason = error.Message.Replace($"({at}) - ({end}): ", "", StringComparison.Ordinal);
        if (Says("could not find expected ':'"))
        {
            return (KeyWithoutColon(text, parsed, at), "a key is expected here, with ': ' after it");
        }

        if (Says("cannot start any token"))
        {
            var first = text[at.Index];
            return (at, first == '\t' ? "the line is indented by a tab; use spaces" : $"no value begins with '{first}'; put it in quotes");
        }

        if (Says("unknown escape"))
        {
            return (at, $"the text in quotes has the unknown escape \\{text[end.Index + 1]}");
        }

        if (Says("an anchor or alias"))
        {
            return (at, $"the name after {text[at.Index]} has letters, digits, - and _ only");
        }

        var ours = Sentences.FirstOrDefault(sentence => Says(sentence.Theirs)).Ours;
        return (at, ours ?? reason.Replace("  ", " ", StringComparison.Ordinal));

        bool Says(string words) => reason.Contains(words, StringComparison.Ordinal);
    }

    /// <summary>
    /// SharpYaml names the place where it gave up, which may be many lines later. The key begins the least indented line before that.
    /// </summary>
    private static Mark KeyWithoutColon(string text, Mark parsed, Mark gaveUp)
    {
        var (key, number) = (default(Mark?), parsed.Line);
        var (from, to) = (parsed.Index - parsed.Column, gaveUp.Index - gaveUp.Column);
        foreach (var line in text.AsSpan(from, Math.Max(to - from, 0)).EnumerateLines())
        {
            var indent = line.IndexOfAnyExcept(' ', '\t');
            var isUnread = indent >= (number == parsed.Line ? parsed.Column : 0);
            if (isUnread && line[indent] != '#' && (key is null || indent <= key.Value.Column))
            {
                key = new Mark(0, number, indent);
            }

            number++;
        }

        return key ?? gaveUp;
    }
}
