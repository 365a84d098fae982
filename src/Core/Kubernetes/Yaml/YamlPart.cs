using System.Text.RegularExpressions;
using SharpYaml;
using SharpYaml.Tokens;

namespace Daytwo.Kubernetes.Yaml;

/// <summary>What one parser reads: the whole text, or one of several JSON values in a row, which kubectl takes and YAML does not.</summary>
/// <param name="Origin">Where it begins in the whole text.</param>
internal sealed partial record YamlPart(string Text, Mark Origin)
{
    public static IEnumerable<YamlPart> Split(string text)
    {
        var origin = Mark.Empty;

        // Most texts are spared the second scan.
        foreach (var next in BracketAfterBracket().IsMatch(text) ? StartsOfFurtherValues(text) : [])
        {
            yield return new(text[origin.Index..next.Index], origin);
            origin = next;
        }

        yield return new(text[origin.Index..], origin);
    }

    /// <summary>In the whole text, counted from 1.</summary>
    public int Line(Mark at) => Origin.Line + at.Line + 1;

    public string Place(Mark at) => $"line {Line(at)}, column {(at.Line == 0 ? Origin.Column : 0) + at.Column + 1}";

    /// <summary>Ends at an error and at nesting that is too deep: both are reported when the last part is read.</summary>
    private static IEnumerable<Mark> StartsOfFurtherValues(string text)
    {
        var scanner = new Scanner<LookAheadBuffer>(new(new StringReader(text), Scanner<LookAheadBuffer>.MaxBufferLength));
        var (depth, valueEnded) = (0, false);
        while (depth <= YamlComposer.DeepestNesting && Next(scanner) is { } token)
        {
            if (valueEnded && token is FlowMappingStart or FlowSequenceStart)
            {
                yield return token.Start;
            }

            depth += token switch
            {
                FlowMappingStart or FlowSequenceStart or BlockMappingStart or BlockSequenceStart => 1,
                FlowMappingEnd or FlowSequenceEnd or BlockEnd => -1,
                _ => 0,
            };
            valueEnded = depth == 0 && token is FlowMappingEnd or FlowSequenceEnd;
        }
    }

    private static Token? Next(Scanner<LookAheadBuffer> scanner)
    {
        try
        {
            return scanner.MoveNext() ? scanner.Current : null;
        }
        catch (Exception e) when (ParserError.IsThrownAs(e))
        {
            return null;
        }
    }

    [GeneratedRegex(@"[}\]]\s*[{\[]")]
    private static partial Regex BracketAfterBracket();
}
