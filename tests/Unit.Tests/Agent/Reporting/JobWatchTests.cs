using Daytwo.Agent.Reporting;

namespace Daytwo.Unit.Tests.Agent.Reporting;

public sealed class JobWatchTests
{
    /// <param name="looks">A letter for each: the restore's check fails (x) or passes (.), or fails during a change (c).</param>
    /// <param name="expected">How many obstacles stand reported after each.</param>
    [Theory]
    [InlineData("x.x.", "0000")]
    [InlineData("xxx.", "0110")]
    [InlineData("ccxcx", "00000")]
    [InlineData("xxcx.", "01110")]
    public async Task Only_an_obstacle_that_lasts_is_reported(string looks, string expected)
    {
        var (now, reported, seen) = ('.', 0, "");
        var watch = new JobWatch(
            (job, _) => Task.FromResult<string[]>(job == "restore" && now != '.' ? ["no room", "no key"] : []),
            () => now != 'c',
            obstacles => reported = obstacles.Length);

        foreach (var look in looks)
        {
            now = look;
            Assert.Equal(look == '.', await watch.Look(default));
            seen += reported;
        }

        Assert.Equal(expected, seen);
    }
}
