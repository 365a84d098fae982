using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Clusters;

/// <summary>Every request of the commands that change machines over ssh is refused in turn.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class MachineCommandSweeps
{
    [Theory]
    [InlineData("cluster remove w1 SPEC LOGIN")]
    [InlineData("cluster remove c1 SPEC LOGIN")]
    [InlineData("etcd defragment --spec FILE LOGIN")]
    public Task Forbidden_requests_and_lost_answers_skip_nothing(string command) => Sweep(command).Verify(SweepDepth.Quick);

    [Fact, Trait("tier", "long")]
    public Task Remove_a_worker() => Sweep("cluster remove w1 SPEC LOGIN").Verify(SweepDepth.Full);

    [Fact, Trait("tier", "long")]
    public Task Remove_a_controller() => Sweep("cluster remove c1 SPEC LOGIN").Verify(SweepDepth.Full);

    [Fact, Trait("tier", "long")]
    public Task Defragment() => Sweep("etcd defragment --spec FILE LOGIN").Verify(SweepDepth.Full);

    [Fact, Trait("tier", "long")]
    public Task Remove_a_worker_that_is_gone() => Sweep("cluster remove w1 --gone SPEC LOGIN", WorkerOff).Verify(SweepDepth.Full);

    [Fact, Trait("tier", "long")]
    public Task Replace_a_controller_while_a_worker_is_off() =>
        Sweep("cluster replace c1 --start-anew SPEC LOGIN", WorkerOff).Verify(SweepDepth.Full);

    [Fact, Trait("tier", "long")]
    public Task Replace_a_worker() => Sweep("cluster replace w1 --start-anew SPEC LOGIN").Verify(SweepDepth.Full);

    [Fact, Trait("tier", "long")]
    public Task Apply_a_flag_of_the_control_plane() => Sweep("cluster apply SPEC --kubeconfig NEW", NewFlag).Verify(SweepDepth.Full);

    [Fact, Trait("tier", "long")]
    public Task Install_with_a_spec() =>
        Sweep("install --kinds Host,HostTask --image example.com/daytwo:1 --spec FILE LOGIN").Verify(SweepDepth.Full);

    [Fact, Trait("tier", "long")]
    public Task Uninstall_from_an_adopted_cluster() => Sweep("uninstall --yes --spec FILE LOGIN", Adopted).Verify(SweepDepth.Full);

    /// <summary>They are for when the API is down. A request that one of them begins to make needs a sweep.</summary>
    [Theory]
    [InlineData("cluster plan SPEC")]
    [InlineData("cluster destroy --yes SPEC")]
    [InlineData("certs rescue SPEC --kubeconfig NEW")]
    public Task Command_asks_the_API_nothing(string command) => Scene.Play(async (cluster, run) =>
    {
        var ran = await cluster.Run(Words(command, cluster));

        Assert.True(ran.Code == 0, ran.Error);
        Assert.Empty(run.Api.Requests);
    });

    private static string Words(string command, StandInCluster cluster) =>
        command.Replace("FILE", cluster.SpecFile, StringComparison.Ordinal).Replace("NEW", cluster.PathOf("new"), StringComparison.Ordinal);

    private static Task Adopted(StandInCluster cluster) => cluster.Adopt();

    private static Task WorkerOff(StandInCluster cluster) => Task.FromResult(cluster.Unreachable["w1"] = StandInCluster.NoRoute);

    private static Task NewFlag(StandInCluster cluster)
    {
        File.AppendAllText(cluster.SpecFile, "flags: {kube-scheduler: {v: '2'}}\n");
        return Task.CompletedTask;
    }

    private static RefusalSweep Sweep(string command, Func<StandInCluster, Task>? prepare = null) => new(async run =>
    {
        using var cluster = await StandInCluster.Start(run);
        if (prepare is not null)
        {
            await prepare(cluster);
        }

        if (cluster.IsAdopted)
        {
            WatchAgents(cluster, run);
        }
        else
        {
            Watch(cluster, run);
        }

        var ran = await cluster.Run(Words(command, cluster));
        // Only the error counts as saying why: a warning before it may name the cause of a fault that was overcome.
        var error = ran.Error[Math.Max(0, ran.Error.LastIndexOf("daytwo: ", StringComparison.Ordinal))..];
        return new SweepOutcome(cluster.State, ran.Code == 0 ? null : error);
    })
    {
        Start = Scene.Start,
        Dispensable = request => RefusalSweep.IsLeaseUpdateOrEvent(request) || RefusalSweep.IsDescription(request),
    };

    private static void WatchAgents(StandInCluster cluster, SweepRun run) => cluster.BeforeOrder = (_, verb) =>
    {
        var isInstalled = cluster.Api.Find(Namespace.Resource, Kinds.SecretsNamespace) is not null;
        run.Check("agents are removed only after Daytwo has left the API", verb != "remove" || !isInstalled);
        return Task.CompletedTask;
    };

    private static void Watch(StandInCluster cluster, SweepRun run)
    {
        foreach (var controller in StandInCluster.Spec.Controllers)
        {
            var services = cluster[controller.Name].Services;
            services.OnRestart = () => run.Check(
                "the control plane restarts only under the Lease", services.Started[^1] == "daytwo-agent.service" || HasLease());
        }

        cluster.BeforeOrder = (machine, verb) =>
        {
            if (machine[0] == 'c' && verb is "remove" or "remove-member" or "add-member" or "defragment")
            {
                run.Check("etcd changes only under the Lease", HasLease());
            }

            if (machine == "w1" && verb == "remove")
            {
                var node = cluster.Api.Read("/api/v1/nodes/w1");
                run.Check("a worker is cordoned before it is wiped", node?["spec"]?["unschedulable"] is not null);
                var wasEvicted = run.Api.Requests.Any(request => request.Contains("/pods/web/eviction", StringComparison.Ordinal));
                run.Check("a worker is drained before it is wiped", wasEvicted && !run.HasPods("w1"));
            }

            return Task.CompletedTask;
        };

        bool HasLease() => cluster.LeaseHolder.StartsWith("daytwo ", StringComparison.Ordinal);
    }
}
