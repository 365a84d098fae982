using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Clusters.StandIns;

[Collection(RefusalSweep.Alone)]
public sealed class SceneTests
{
    [Fact]
    public Task Clock_waits_for_a_command_that_begins_slowly() => Scene.Play(async (cluster, run) =>
    {
        run.Every(TimeSpan.FromSeconds(20), () => { });
        var begun = run.Clock.Passed;
        bool? hasMoved = null;
        var around = DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null, run.Clock) with
        {
            Api = (_, _) =>
            {
                hasMoved = SpinWait.SpinUntil(() => run.Clock.Passed > begun, TimeSpan.FromMilliseconds(300));
                return new ApiLink(run.Api);
            },
        };

        await CommandRun.Invoke(["fence", "w1", "--is-off", "--kubeconfig", cluster.Kubeconfig], around);

        Assert.False(hasMoved);
    });
}
