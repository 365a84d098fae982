using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Health;

namespace Daytwo.Unit.Tests.Machines.Health;

public sealed class ServiceVerdictTests
{
    /// <param name="shown">By systemctl: ActiveState, SubState and NRestarts.</param>
    /// <param name="age">Of the main process, in seconds.</param>
    /// <param name="answer">A status and a failed check, or a message.</param>
    [Theory]
    [InlineData("active running 0", 900, null, "")]
    [InlineData("active running 7", 2, null, "")]
    [InlineData("active running 0", 900, "403 forbidden", "")]
    [InlineData("inactive dead 0", null, null, "Stopped")]
    [InlineData("failed failed 0", null, null, "Stopped")]
    [InlineData("failed failed 5", null, null, "Crashing")]
    [InlineData("deactivating stop-sigterm 0", 900, null, "Stopped")]
    [InlineData("activating start 0", 2, null, "Starting")]
    [InlineData("activating auto-restart 0", null, null, "Starting")]
    [InlineData("active running 0", 2, "500 informer-sync", "Starting")]
    [InlineData("activating auto-restart 3", null, null, "Crashing")]
    [InlineData("active running 3", 2, "refused", "Crashing")]
    [InlineData("active running 3", 900, "500 etcd", "Unhealthy")]
    public void Service_is_judged_by_systemd_and_its_own_answer(string shown, int? age, string? answer, string expected)
    {
        var words = shown.Split(' ');
        var state = UnitProperties.Parse($"NRestarts={words[2]}\nActiveState={words[0]}\nSubState={words[1]}\n");
        var fault = answer?.Split(' ') switch
        {
            null => null,
            [var status, var check] => LocalHealth.Describe("/readyz", int.Parse(status, null), $"[-]{check} failed"),
            _ => new ServiceFault(answer),
        };

        var trouble = ServiceVerdict.Of(state, isFrozen: false, age is null ? null : TimeSpan.FromSeconds(age.Value), fault);

        Assert.Equal(expected, trouble.ToString());
    }

    [Theory]
    [InlineData(3, 260, "DiskFull")]
    [InlineData(100, 260, "")]
    [InlineData(900, 10_000, "DiskNearlyFull")]
    [InlineData(1100, 10_000, "")]
    [InlineData(3000, 1_000_000, "")]
    public void Disk_is_judged_by_what_is_left(long freeMebibytes, long sizeMebibytes, string expected) =>
        Assert.Equal(expected, ProgramDisks.Verdict(freeMebibytes << 20, sizeMebibytes << 20).ToString());
}
