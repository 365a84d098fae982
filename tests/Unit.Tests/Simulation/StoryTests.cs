namespace Daytwo.Unit.Tests.Simulation;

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
        var runs = await Task.WhenAll(Simulator.Run("1017", "--verbose"), Simulator.Run("1017", "--verbose"));

        Assert.True(runs[0][^1] == "1 passed, 0 failed", string.Join('\n', runs[0].TakeLast(40)));
        Assert.Contains(runs[0], line => line.Contains(" step: apply NodeUpgrade ", StringComparison.Ordinal));
        // The line before the last has the speed.
        Assert.Equal(runs[0][..^2], runs[1][..^2]);
    }

    private static Task PlayAll(string folder) => Simulator.RequirePassed(Simulator.Stories(folder));
}
