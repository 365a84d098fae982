using Daytwo.Cli;
using Daytwo.Kubernetes.Transport;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Status;

[Collection(RefusalSweep.Alone)]
public sealed class ApiDownTests
{
    [Fact]
    public Task Status_tries_twice_and_then_names_the_way_over_ssh() => Scene.Play(async cluster =>
    {
        var tries = 0;
        cluster.Intercept = _ => throw new ApiUnreachableException($"refused {++tries} times");

        var ran = await cluster.Run("status LOGIN");

        Assert.Equal((ExitCode.Failed, ""), (ran.Code, ran.Output));
        Assert.Contains("refused 2 times", ran.Error, StringComparison.Ordinal);
        Assert.Contains("'daytwo status --spec cluster.yaml' asks the machines", ran.Error, StringComparison.Ordinal);
    });

    [Fact]
    public Task With_the_spec_it_names_the_machine_that_is_off_and_only_looks_at_the_others() => Scene.Play(async cluster =>
    {
        var balancer = StandInCluster.Spec.Balancer.Name;
        cluster.Intercept = _ => throw new ApiUnreachableException("no route");
        cluster.Unreachable[balancer] = StandInCluster.NoRoute;
        var before = cluster.State;
        cluster.Orders.Clear();

        var ran = await cluster.Run($"status --spec {cluster.SpecFile} LOGIN");

        Assert.Equal((ExitCode.Failed, ""), (ran.Code, ran.Error));
        Assert.StartsWith($"Host {balancer}: it cannot be asked over ssh: the connection was lost", ran.Output, StringComparison.Ordinal);
        Assert.Contains("follows from it: The API cannot be read from here: no route", ran.Output, StringComparison.Ordinal);
        Assert.Equal(before, cluster.State);
    });
}
