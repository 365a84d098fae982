using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Stages;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps.Moment;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

public sealed class TurnStagesTests
{
    [Theory]
    [InlineData("v1.36.3", true)]
    [InlineData("v1.36.3+fips.1", true)]
    [InlineData("v1.36.3-eks-1a2b3c", true)]
    [InlineData("v1.36.3-dirty", true)]
    [InlineData("v1.36.3-rc.1", false)]
    [InlineData("v1.36.30", false)]
    [InlineData("v1.36.2+fips.1", false)]
    public void Other_builds_of_a_release_are_that_release(string version, bool expected) =>
        Assert.Equal(expected, TurnStages.IsRelease(version, "v1.36.3"));

    [Theory]
    [InlineData("c0 c1", "startedAt: @0", "Reboot"), InlineData("c0 c1:sick", "startedAt: @-59", "AwaitPeers")]
    [InlineData("c0 c1:sick", "startedAt: @-60", "AwaitPeers fails")]
    [InlineData("c0 c1:sick", "startedAt: @-900, updatedAt: @-59", "AwaitPeers")]
    [InlineData("c0:sick c1:sick", "startedAt: @0", "Reboot")]
    public void Command_reboots_a_working_server_only_while_the_others_work(string machines, string progress, string next) =>
        Assert.Equal(next, NextOfCommand(machines, progress));

    [Theory]
    [InlineData("c0:untested", "'0'", -59, "AwaitHealth"), InlineData("c0:untested", "'0'", -60, "AwaitHealth fails")]
    [InlineData("c0:untested:sick", "earlier", -59, "AwaitHealth"), InlineData("c0:untested:sick", "earlier", -60, "AwaitHealth fails")]
    [InlineData("c0:untested c1:sick", "earlier", -60, "Test"), InlineData("c0:sick", "earlier", -1, "AwaitClients")]
    public void Command_tests_a_machine_once_it_reports_from_its_new_boot_and_works(string machines, string boot, int ago, string next) =>
        Assert.Equal(next, NextOfCommand(machines, $"done: [reboot], bootID: {boot}, updatedAt: @{ago}"));

    /// <summary>For the first machine, as <c>daytwo reboot</c> asks with a limit of one minute.</summary>
    private static string NextOfCommand(string machines, string progress)
    {
        var seen = See(machines, "reboot: Always");
        var visit = new MachineVisit(seen.Upgrade.Spec, seen.Hosts[0], Read<UpgradingHost>(progress), () => new MachineTest())
        {
            Entry = seen.Upgrade.Status.Run!.Machines[0],
            Peers = seen.Hosts,
            AwaitsHealth = true,
            WaitLimit = TimeSpan.FromMinutes(1),
        };
        var step = TurnStages.Next(visit, Now)!;
        return step.Fault is null ? $"{step.Stage}" : $"{step.Stage} fails";
    }
}
