using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;
using Daytwo.Cli;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Clusters;

[Collection(RefusalSweep.Alone)]
public sealed class CheckCommandTests
{
    [Fact]
    public Task Check_changes_nothing_and_needs_no_lock() => Scene.Play(async cluster =>
    {
        await using var busy = await MachineLock.Take(cluster["c0"].Files, default);
        var before = cluster.State;

        var all = await cluster.Run("cluster check SPEC");
        var some = await cluster.Run("cluster check agents restart SPEC");

        Assert.Contains(" of 17 jobs would work.", all.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("another daytwo", all.Output, StringComparison.Ordinal);
        Assert.Equal("JOB       RESULT\nagents    works\nrestart   works\n\n2 of 2 jobs would work.\n", some.Output);
        Assert.Equal((ExitCode.Success, before), (some.Code, cluster.State));
    });

    [Fact]
    public Task What_could_not_be_checked_does_not_count_as_working() => Scene.Play(async cluster =>
    {
        cluster.Unreachable["w1"] = StandInCluster.NoRoute;
        cluster.BeforeOrder = (machine, verb) => machine[0] == 'c' && verb == "check-job" ? throw new HostException("I/O error") : Task.CompletedTask;

        var ran = await cluster.Run("cluster check restart SPEC");

        Assert.Contains("restart   does not work: see 1, 2\n\n1. c0, c1, c2: I/O error\n2. w1: does not answer", ran.Output, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Failed, ran.Code);
    });

    [Fact]
    public Task Agent_that_was_stopped_is_an_obstacle() => Scene.Play(async cluster =>
    {
        await cluster["w0"].Services.Halt("daytwo-agent.service", default);

        var ran = await cluster.Run("cluster check restart SPEC");

        Assert.Contains("w0: its agent does not run", ran.Output, StringComparison.Ordinal);
    });

    [Fact]
    public Task Plugin_that_forces_pulls_is_an_obstacle_until_Daytwo_is_installed() => Scene.Play(async cluster =>
    {
        cluster["c0"].Run(2, "kube-apiserver.service", "/bin/kube-apiserver", "--enable-admission-plugins=NodeRestriction,AlwaysPullImages");
        var after = await cluster.Run("cluster check agents SPEC");

        cluster["w0"].Files.Delete("/var/lib/daytwo/host.json");
        var before = await cluster.Run("cluster check agents SPEC");

        Assert.Contains("AlwaysPullImages", before.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("AlwaysPullImages", after.Output, StringComparison.Ordinal);
    });

    [Fact]
    public Task Unknown_job_is_refused_with_the_names_of_all() => Scene.Play(async cluster =>
    {
        var ran = await cluster.Run("cluster check backups SPEC");

        Assert.Contains("'backups' is not a job; there are agents, backup, drill", ran.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Usage, ran.Code);
    });
}
