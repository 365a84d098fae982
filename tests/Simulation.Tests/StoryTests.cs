using System.Diagnostics;

namespace Daytwo.Simulation.Tests;

/// <summary>Runs the simulation as './test sim' does.</summary>
[Trait("clock", "virtual")]
public sealed class StoryTests
{
    [Fact]
    public Task Stories_that_once_failed_pass() => PlayAll("stories");

    /// <summary>With these, the simulation would take more than its three minutes of './test'.</summary>
    [Fact]
    [Trait("tier", "long")]
    public Task Further_stories_that_once_failed_pass() => PlayAll("stories/long");

    [Fact]
    public async Task Seed_passes_and_repeats_line_by_line()
    {
        var runs = await Task.WhenAll(Simulate("1005", "--verbose", "--no-shrink"), Simulate("1005", "--verbose", "--no-shrink"));

        Assert.True(runs[0][^1] == "1 passed, 0 failed", string.Join('\n', runs[0].TakeLast(40)));
        Assert.Contains(runs[0], line => line.Contains(" step: apply NodeUpgrade ", StringComparison.Ordinal));
        // The line before the last has the speed.
        Assert.Equal(runs[0][..^2], runs[1][..^2]);
    }

    private static async Task PlayAll(string folder)
    {
        var stories = Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, folder)).Order(StringComparer.Ordinal).ToArray();

        var lines = await Simulate([.. stories, "--no-shrink"]);

        Assert.True(lines[^1] == $"{stories.Length} passed, 0 failed", string.Join('\n', lines));
    }

    private static async Task<string[]> Simulate(params string[] words)
    {
        var start = new ProcessStartInfo(Path.Combine(AppContext.BaseDirectory, "Daytwo.Simulation"), words)
        {
            RedirectStandardOutput = true,
        };
        using var process = Process.Start(start)!;
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return output.TrimEnd().Split('\n');
    }
}
