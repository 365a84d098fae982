using System.Diagnostics;

namespace Daytwo.Unit.Tests.Simulation;

/// <summary>Runs the simulation as './test sim' does.</summary>
internal static class Simulator
{
    public static string[] Stories(string folder) =>
        [.. Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "Simulation", folder)).Order(StringComparer.Ordinal)];

    public static async Task RequirePassed(params string[] words)
    {
        var lines = await Run(words);

        Assert.True(
            lines[^1].EndsWith(" passed, 0 failed", StringComparison.Ordinal) && lines[^1] != "0 passed, 0 failed",
            string.Join('\n', lines.Where(line => !line.Contains(": passed, ", StringComparison.Ordinal))));
    }

    /// <returns>The lines that it has printed.</returns>
    public static async Task<string[]> Run(params string[] words)
    {
        var start = new ProcessStartInfo(Path.Combine(AppContext.BaseDirectory, "Daytwo.Simulation"), [.. words, "--no-shrink"])
        {
            RedirectStandardOutput = true,
        };
        using var process = Process.Start(start)!;
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return output.TrimEnd().Split('\n');
    }
}
