using System.Globalization;
using System.Text.RegularExpressions;
using Daytwo.Simulation.Judges;

namespace Daytwo.Simulation.Stories;

/// <summary>The cluster that a story begins with.</summary>
/// <param name="Chance">The seed of all that the steps leave open, such as keys and the times of packets.</param>
internal sealed partial record Shape(int Chance, string Balancer, string[] Controllers, string[] Workers)
{
    /// <summary>Whether Daytwo finds the cluster as the work of someone else.</summary>
    public bool IsAdopted { get; init; }

    /// <summary>Whether that someone has used kubeadm.</summary>
    public bool IsKubeadms { get; init; }

    /// <summary>Whether 'backup setup' has made a kit, so that an adopted cluster may lose machines.</summary>
    public bool HasKit { get; init; }

    public bool HasPool { get; init; }

    public string[] Machines => [Balancer, .. Controllers, .. Workers];

    public static Shape Parse(string line)
    {
        if (Form().Match(line) is not { Success: true, Groups: var fields })
        {
            throw new FormatException(
                "write 'cluster chance=N balancer=NAME controllers=NAME,… workers=NAME,… [origin=adopted|kubeadm [kit=yes]] [pool=yes]'");
        }

        var chance = int.Parse(fields[1].Value, CultureInfo.InvariantCulture);
        return new Shape(chance, fields[2].Value, fields[3].Value.Split(','), fields[4].Value.Split(','))
        {
            IsAdopted = fields[5].Success,
            IsKubeadms = fields[5].Value.Contains("kubeadm", StringComparison.Ordinal),
            HasKit = fields[6].Success,
            HasPool = fields[7].Success,
        };
    }

    public override string ToString() =>
        $"cluster chance={Chance} balancer={Balancer} controllers={string.Join(',', Controllers)} workers={string.Join(',', Workers)}"
        + (IsAdopted ? $" origin={(IsKubeadms ? "kubeadm" : "adopted")}" : "")
        + (HasKit ? " kit=yes" : "")
        + (HasPool ? " pool=yes" : "");

    [GeneratedRegex(@"^cluster chance=(\d{1,9}) balancer=(\S+) controllers=(\S+) workers=(\S+)( origin=(?:adopted|kubeadm)( kit=yes)?)?( pool=yes)?$")]
    private static partial Regex Form();
}

/// <summary>What a person does, or an accident. The next step does not wait for its end.</summary>
/// <param name="Pause">The seconds since the step before.</param>
internal sealed record Step(int Pause, string Text)
{
    /// <summary>Stands for the oldest worker of the pool, whose name no story can know.</summary>
    public const string Pooled = "POOLED";

    /// <summary>As the last step, it ends the accidents at once, and not five minutes later.</summary>
    public const string End = "end";

    public static Step Parse(string line) =>
        line.Split(' ', 2) is [['+', .. var number, 's'], var text] && int.TryParse(number, NumberStyles.None, null, out var pause)
            ? new Step(pause, text)
            : throw new FormatException("a step begins with its pause in seconds, such as '+20s'");

    public override string ToString() => $"+{Pause}s {Text}";
}

internal sealed record NamedStory(string Name, Story Story);

/// <summary>A run as text: a line for the cluster, and one for each step. Lines that begin with '#' are comments.</summary>
internal sealed record Story(Shape Shape, IReadOnlyList<Step> Steps)
{
    private const string Breaks = "breaks ";

    /// <summary>The rule that must fire; null if all must hold.</summary>
    public Rule? Broken { get; init; }

    /// <exception cref="FormatException">Its message begins with the number of the line.</exception>
    public static Story Parse(string text)
    {
        Shape? shape = null;
        Rule? broken = null;
        var steps = new List<Step>();
        foreach (var (index, line) in text.Split('\n', StringSplitOptions.TrimEntries).Index().Where(one => one.Item is [not '#', ..]))
        {
            try
            {
                if (shape is null)
                {
                    shape = Shape.Parse(line);
                }
                else if (line.StartsWith(Breaks, StringComparison.Ordinal))
                {
                    broken = Enum.TryParse<Rule>(line[Breaks.Length..], out var rule)
                        ? rule
                        : throw new FormatException("there is no such rule");
                }
                else
                {
                    steps.Add(Step.Parse(line));
                    new Grammar(shape).Check(steps[^1].Text);
                }
            }
            catch (FormatException e)
            {
                throw new FormatException($"line {index + 1}: {e.Message}", e);
            }
        }

        return new Story(shape ?? throw new FormatException("line 1: the story is empty"), steps) { Broken = broken };
    }

    public override string ToString() =>
        string.Join('\n', [Shape, .. Steps.Cast<object>()]) + (Broken is null ? "" : $"\n{Breaks}{Broken}");
}
