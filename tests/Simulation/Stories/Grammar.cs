using System.Text.Json;
using Daytwo.Cli.CommandLine;
using Daytwo.Simulation.Accidents;
using Daytwo.Simulation.Judges;
using Daytwo.Simulation.Machines;

namespace Daytwo.Simulation.Stories;

/// <summary>Knows which steps a story may have. A mistyped step would do nothing, and its story would pass for ever.</summary>
internal sealed class Grammar(Shape shape)
{
    /// <summary>As in docs/internals/simulation.md. A word in capitals stands for a value.</summary>
    private static readonly string[] Forms =
    [
        "apply KIND NAME SPEC", "patch KIND NAME SPEC", "delete KIND NAME", "scale PODS", "pin MACHINE", "local-data N",
        "power-off MACHINE SECONDS", "cut-off MACHINE SECONDS", "split MACHINE SECONDS", "full-disk MACHINE SECONDS",
        "bad-packages MACHINE SECONDS", "stale-watches MACHINE SECONDS", "no-boot MACHINE SECONDS", "wrong-clock MACHINE ERROR SECONDS",
        "stop MACHINE SERVICE SECONDS", "freeze MACHINE SERVICE SECONDS", "crash-loop MACHINE SERVICE SECONDS", "lose-disk MACHINE",
        "store-down SECONDS", "store-refuses SECONDS", "store-garbles SECONDS", "store-loses newest", "store-loses everything",
        "ec2-down SECONDS", "ec2-full SECONDS", "ec2-loses-answers SECONDS", "reclaim POOLED", "no-operator SECONDS",
        "crash-operator N", "crash-agent MACHINE N", "power-cut MACHINE N", "publish PACKAGE", "idle-days N", "delete-settings",
        "lose-control-plane", "replace-key", "at-step N ACCIDENT", Step.End,
    ];

    private string[] Machines => shape.HasPool ? [.. shape.Machines, Step.Pooled] : shape.Machines;

    /// <exception cref="FormatException">The step is none.</exception>
    public void Check(string step)
    {
        var words = step.Split(' ');
        switch (words)
        {
            case ["daytwo", .. var command]:
                CheckCommand(command);
                break;
            case ["interrupt" or "kill", var count, "daytwo", .. var command]:
                CheckWord("N", count);
                CheckCommand(command);
                break;
            case [StandIn.Word, _, ..]:
                // Its story fails unless the offence happens.
                break;
            case ["apply" or "patch", var kind, _, _, ..]:
                CheckWord("KIND", kind);
                CheckSpec(kind, step.Split(' ', 4)[3]);
                break;
            default:
                CheckForm(words);
                break;
        }
    }

    private static void Require(string word, IReadOnlyCollection<string> allowed)
    {
        if (!allowed.Contains(word))
        {
            throw new FormatException($"'{word}' is not one of {string.Join(", ", allowed)}");
        }
    }

    private static void CheckSpec(string kind, string text)
    {
        try
        {
            var spec = JsonNode.Parse(text) as JsonObject ?? throw new FormatException($"'{text}' is no JSON object");
            if (kind != "Node" && SpecEdits.UnknownField(kind, spec) is { } unknown)
            {
                throw new FormatException($"the spec of a {kind} has no field '{unknown}'");
            }
        }
        catch (JsonException e)
        {
            throw new FormatException($"'{text}' is no JSON object", e);
        }
    }

    private void CheckForm(string[] words)
    {
        Require(words[0], [.. Forms.Select(form => form.Split(' ')[0]).Distinct(), "daytwo", "interrupt N daytwo", "kill N daytwo"]);
        var forms = Forms.Where(form => form.Split(' ')[0] == words[0]).ToArray();
        var parts = forms[0].Split(' ');
        if (parts.Length != words.Length || (forms.Length > 1 && !forms.Contains(string.Join(' ', words))))
        {
            throw new FormatException($"write '{string.Join("' or '", forms)}'");
        }

        foreach (var (part, word) in parts.Zip(words))
        {
            CheckWord(part, word);
        }
    }

    private void CheckWord(string part, string word)
    {
        switch (part)
        {
            case "PODS" or Step.Pooled when !shape.HasPool:
                throw new FormatException("this step needs 'pool=yes' in the line of the cluster");
            case "N" or "SECONDS" or "PODS" or "ERROR" when !int.TryParse(word, out _):
                throw new FormatException($"{part} must be a whole number, and is '{word}'");
            case Step.Pooled:
                Require(word, [Step.Pooled]);
                break;
            case "MACHINE":
                Require(word, Machines);
                break;
            case "SERVICE":
                Require(word, [.. Enum.GetValues<Role>().SelectMany(Truth.UnitsOf).Distinct()]);
                break;
            case "KIND":
                Require(word, [.. SpecEdits.Kinds, "Node"]);
                break;
            case "ACCIDENT":
                Require(word, [.. Sweep.Always, .. Sweep.InTurn]);
                break;
            case "PACKAGE":
                Require(word, [.. Archive.First.Keys]);
                break;
        }
    }

    private void CheckCommand(string[] words)
    {
        // Only stories have this option. It stands for --spec.
        if (words is ["status", "--ssh", .. var rest])
        {
            words = ["status", .. rest];
        }

        var around = new Surroundings(TextWriter.Null, TextWriter.Null, TimeProvider.System, false, false, _ => null);
        if (DaytwoCommand.For(words, around).Parse(words).UnmatchedTokens is [var unknown, ..])
        {
            throw new FormatException($"daytwo does not know '{unknown}' here");
        }

        // The judges expect the machine before the options.
        if (words is ["reboot" or "restart" or "drain" or "fence", ..] or ["cluster", "replace" or "remove", ..])
        {
            CheckWord("MACHINE", words.ElementAtOrDefault(words[0] == "cluster" ? 2 : 1) ?? "");
        }
    }
}
