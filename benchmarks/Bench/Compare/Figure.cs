using System.Globalization;

namespace Daytwo.Bench.Compare;

/// <summary>One figure beside the twin's: medians of several interleaved runs.</summary>
/// <param name="Name">What is measured, such as <c>snapshot.cpu</c>.</param>
/// <param name="Unit">Printed behind the numbers.</param>
/// <param name="Ours">Our runs.</param>
/// <param name="Twin">The twin's runs, one beside each of ours.</param>
/// <param name="Limit">The largest ratio ours/twin that is good enough.</param>
internal sealed record Figure(string Name, string Unit, IReadOnlyList<double> Ours, IReadOnlyList<double> Twin, double Limit)
{
    /// <summary>What the two sides are called.</summary>
    public (string Ours, string Twin) Sides { get; init; } = ("ours", "twin");

    /// <summary>The ratio to work towards. It is only printed: limits guard against regression.</summary>
    public double? Aim { get; init; }

    /// <summary>Whether every run must keep the limit. A failed write is no noise, so no median may hide it.</summary>
    public bool IsPromise { get; init; }

    public double Ratio => OurValue / Median(Twin);

    public bool GoodEnough => Ratio <= Limit;

    private double OurValue => IsPromise ? Ours.Max() : Median(Ours);

    /// <summary>Raises the limit by an amount that our side may take in addition. What was measured stays as it is.</summary>
    public Figure Allowing(double amount) => this with { Limit = Limit + (amount / Median(Twin)) };

    /// <summary>One figure of all the runs that these measurements of it have.</summary>
    public static Figure Together(IReadOnlyList<Figure> measurements) => measurements[0] with
    {
        Ours = [.. measurements.SelectMany(one => one.Ours)],
        Twin = [.. measurements.SelectMany(one => one.Twin)],
    };

    /// <summary>A forecast may be off by a quarter.</summary>
    /// <param name="slowness">
    /// How many times as long other work took here as on the machine that the forecast was made for. Only a part of a job follows the
    /// machine's speed, so any time between the forecast and that multiple of it is right.
    /// </param>
    public static Figure OfForecast(string name, double forecast, double took, double slowness = 1)
    {
        var nearest = Math.Clamp(took, forecast * Math.Min(1, slowness), forecast * Math.Max(1, slowness));
        return new(name, "s", [Math.Abs(nearest - took)], [took], 0.25) { Sides = ("error", "took") };
    }

    public override string ToString()
    {
        var aim = Aim is null ? "" : string.Create(CultureInfo.InvariantCulture, $" aim={Aim:0.00}");
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{Name} {Sides.Ours}={OurValue:0.##}{Unit} {Sides.Twin}={Median(Twin):0.##}{Unit} ratio={Ratio:0.00}{aim} limit={Limit:0.00} {(GoodEnough ? "ok" : "SHORT")}");
    }

    public static double Median(IReadOnlyList<double> values)
    {
        var sorted = values.Order().ToArray();
        var middle = sorted.Length / 2;
        return sorted.Length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}
