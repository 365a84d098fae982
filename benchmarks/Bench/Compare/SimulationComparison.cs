using System.Globalization;
using System.Text.RegularExpressions;
using Daytwo.Bench.Measuring;

namespace Daytwo.Bench.Compare;

/// <summary>How much faster than the clock the simulation runs six machines: set-up and judges included, and without jumps.</summary>
internal sealed partial class SimulationComparison : IComparison
{
    private const double WantedSpeed = 100;

    private const string Story =
        """
        cluster chance=1 balancer=lb controllers=c0,c1,c2 workers=w0,w1
        +0s apply NodeUpgrade next {"version":"v1.36.2"}
        +900s power-off w1 100
        +900s daytwo backup now
        """;

    public static string Name => "simulation";

    public static string Description => "six simulated machines with an upgrade and a power cut: their speed beside the clock's";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        var folder = Directory.CreateTempSubdirectory();
        try
        {
            var story = Path.Combine(folder.FullName, "six.story");
            await File.WriteAllTextAsync(story, Story, ct);
            // In one process, as seeds run.
            var program = setting.Require("simulation/Daytwo.Simulation").Path;
            var said = await Output.Of(program, [.. Enumerable.Repeat(story, setting.Runs), "--no-shrink"], "", ct);
            double[] speeds = [.. Speed().Matches(said).Select(speed => double.Parse(speed.Value, CultureInfo.InvariantCulture))];
            return [new Figure($"{Name}.speed", "x", [WantedSpeed], speeds, Limit: 1) { Sides = ("wanted", "reached"), Aim = 0.1 }];
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [GeneratedRegex(@"\d+(?= times the speed of the clock)")]
    private static partial Regex Speed();
}
