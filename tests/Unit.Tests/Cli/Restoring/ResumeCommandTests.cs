using Daytwo.Crds;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Restoring;

[Collection(RefusalSweep.Alone)]
public sealed class ResumeCommandTests
{
    private static readonly string Restored = $"restoreEpoch: {Scene.Start.ToUnixTimeSeconds()}";

    [Theory]
    [InlineData("")]
    [InlineData("w1")]
    public Task Only_a_machine_that_misses_a_round_of_reports_is_called_gone(string gone) => Scene.Play(async (cluster, run) =>
    {
        // As a restore leaves them: marked, and with reports from before.
        cluster.Api.Apply("Host", "c0", $"spec: {{}}, status: {{reportedAt: {run.Now(days: -1)}, {Restored}}}");

        var resuming = cluster.Run("resume --yes LOGIN");
        await run.Wait(TimeSpan.FromMinutes(1));
        foreach (var machine in StandInCluster.Spec.Machines.Where(machine => machine.Name != gone))
        {
            run.Report(machine.Name, Restored);
        }

        var ran = await resuming;
        Assert.True(ran.Code == 0, ran.Error);
        Assert.Contains("waiting up to 75 s for the reports of c0, c1, c2, lb, w0, w1", ran.Error, StringComparison.Ordinal);
        var named = ran.Output.Split('\n').Where(line => line.Contains("--gone", StringComparison.Ordinal));
        Assert.Equal(gone, string.Join(' ', named.Select(line => line.Split(' ')[1])));
        Assert.Equal(Scene.Start.ToUnixTimeSeconds(), cluster.Api.Find(Kinds.Hosts, "w0")!.Spec.RestoreEpoch);
    });

    [Fact]
    public Task Report_of_an_earlier_restore_that_an_undo_has_brought_back_is_not_the_one_to_resume() => Scene.Play(async (cluster, run) =>
    {
        foreach (var machine in StandInCluster.Spec.Machines)
        {
            run.Report(machine.Name, machine.Name == "w0" ? "restoreEpoch: 1" : Restored);
        }

        var resuming = cluster.Run("resume --yes LOGIN");
        await run.Wait(TimeSpan.FromSeconds(10));
        run.Report("w0", Restored);

        Assert.Equal(0, (await resuming).Code);
        Assert.Equal(Scene.Start.ToUnixTimeSeconds(), cluster.Api.Find(Kinds.Hosts, "w0")!.Spec.RestoreEpoch);
    });
}
