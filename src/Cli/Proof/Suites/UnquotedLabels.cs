using System.Text.Json;
using System.Text.Json.Nodes;

namespace Daytwo.Cli.Proof.Suites;

/// <summary>
/// Labels and annotations that a case has without quotes. YAML reads <c>y</c> as true and <c>1</c> as a number, but a case about something
/// else can be judged all the same.
/// </summary>
internal static class UnquotedLabels
{
    private static readonly string[] Maps = ["labels", "annotations"];

    /// <summary>Makes them strings, in place.</summary>
    /// <returns>A warning for each, since the API would refuse it.</returns>
    public static IReadOnlyList<string> Quote(JsonObject json)
    {
        var warnings = new List<string>();
        foreach (var map in Maps)
        {
            var texts = json.At("metadata", map) as JsonObject ?? [];
            foreach (var (key, value) in texts.ToArray())
            {
                if (value?.GetValueKind() is JsonValueKind.True or JsonValueKind.False or JsonValueKind.Number)
                {
                    var text = value.ToJsonString();
                    texts[key] = text;
                    warnings.Add($"metadata.{map}.{key}: {text} is not a string; put it in quotes");
                }
            }
        }

        return warnings;
    }
}
