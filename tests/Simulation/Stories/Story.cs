using System.Globalization;

namespace Daytwo.Simulation.Stories;

/// <summary>The cluster that a story begins with.</summary>
/// <param name="Chance">The seed of all that the steps leave open, such as keys and the times of packets.</param>
internal sealed record Shape(int Chance, string Balancer, string[] Controllers, string[] Workers)
{
    /// <summary>Whether Daytwo finds the cluster as the work of someone else.</summary>
    public bool IsAdopted { get; init; }

    public bool HasPool { get; init; }

    public string[] Machines => [Balancer, .. Controllers, .. Workers];

    public static Shape Parse(string line)
    {
        var fields = line.Split(' ').Skip(1).Select(field => field.Split('=')).ToDictionary(field => field[0], field => field[1]);
        var chance = int.Parse(fields["chance"], CultureInfo.InvariantCulture);
        return new Shape(chance, fields["balancer"], fields["controllers"].Split(','), fields["workers"].Split(','))
        {
            IsAdopted = fields.GetValueOrDefault("origin") == "adopted",
            HasPool = fields.GetValueOrDefault("pool") == "yes",
        };
    }

    public override string ToString() =>
        $"cluster chance={Chance} balancer={Balancer} controllers={string.Join(',', Controllers)} workers={string.Join(',', Workers)}"
        + (IsAdopted ? " origin=adopted" : "")
        + (HasPool ? " pool=yes" : "");
}

/// <summary>What a person does, or an accident. The next step does not wait for its end.</summary>
/// <param name="Pause">The seconds since the step before.</param>
internal sealed record Step(int Pause, string Text)
{
    /// <summary>Stands for the oldest worker of the pool, whose name no story can know.</summary>
    public const string Pooled = "POOLED";

    public static Step Parse(string line) =>
        new(int.Parse(line[1..line.IndexOf('s')], CultureInfo.InvariantCulture), line.Split(' ', 2)[1]);

    public override string ToString() => $"+{Pause}s {Text}";
}

/// <summary>A run as text: a line for the cluster, and one for each step. Lines that begin with '#' are comments.</summary>
internal sealed record Story(Shape Shape, IReadOnlyList<Step> Steps)
{
    public static Story Parse(string text)
    {
        var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Where(line => line[0] != '#');
        return new Story(Shape.Parse(lines.First()), [.. lines.Skip(1).Select(Step.Parse)]);
    }

    public override string ToString() => string.Join('\n', [Shape, .. Steps.Cast<object>()]);
}
