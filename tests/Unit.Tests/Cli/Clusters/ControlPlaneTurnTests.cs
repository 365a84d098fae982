using Daytwo.Cli;
using Daytwo.Crds;
using Daytwo.Kubernetes.Transport;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Clusters;

/// <summary>Commands and the control plane's Lease.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class ControlPlaneTurnTests
{
    private const string NewFlag = "flags: {kube-scheduler: {v: '2'}}\n";
    private const string Restart = "kube-scheduler.service";

    private static readonly string[] Controllers = ["c0", "c1", "c2"];

    [Theory]
    [InlineData(401, "")]
    [InlineData(403, "")]
    [InlineData(429, "")]
    [InlineData(500, "")]
    [InlineData(0, "")]
    [InlineData(401, " --api-down")]
    [InlineData(403, " --api-down")]
    public Task No_controller_restarts_without_the_Lease(int code, string option) => Scene.Play(async cluster =>
    {
        cluster.Intercept = _ => code == 0 ? throw new ApiUnreachableException("refused with 0") : Scene.Refusal(code);

        var ran = await Apply(cluster, option);

        Assert.Equal(ExitCode.Failed, ran.Code);
        Assert.Contains($"refused with {code}", ran.Error, StringComparison.Ordinal);
        Assert.Equal(code is 0 or 500, ran.Error.Contains("add --api-down", StringComparison.Ordinal));
        Assert.Empty(Restarted(cluster));
    });

    [Theory]
    [InlineData(" --api-down", "--api-down was given, and the API does not answer")]
    [InlineData("", "no control plane machine runs kube-apiserver")]
    public Task API_that_is_down_is_repaired_without_the_Lease_and_the_command_says_so(string option, string reason) =>
        Scene.Play(async cluster =>
        {
            foreach (var name in option.Length == 0 ? Controllers : [])
            {
                await cluster[name].Services.Halt("kube-apiserver.service", default);
            }

            cluster.Intercept = _ => Restarted(cluster).Length < 3 ? throw new ApiUnreachableException("connection refused") : null;

            var ran = await Apply(cluster, option);

            Assert.True(ran.Code == 0, ran.Error);
            Assert.Matches($"warning: {reason}.*: continuing without the Lease daytwo-system/daytwo-control-plane", ran.Error);
        });

    [Fact]
    public Task Lease_is_taken_when_the_API_works_although_it_was_said_to_be_down() => Scene.Play(async cluster =>
    {
        var holders = new List<string>();
        cluster["c1"].Services.OnRestart = () => holders.Add(cluster.LeaseHolder);

        Assert.Equal(0, (await Apply(cluster, " --api-down")).Code);

        Assert.StartsWith("daytwo cluster apply by", Assert.Single(holders), StringComparison.Ordinal);
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task Apply_that_loses_the_Lease_finishes_its_step_and_takes_no_other(bool isStolen) => Scene.Play(async (cluster, run) =>
    {
        cluster.BeforeOrder = (machine, verb) => (machine, verb) == ("c0", "apply-or-roll-back") ? Lose(cluster, run, isStolen) : Task.CompletedTask;

        var ran = await Apply(cluster, "");

        AssertStopped(ran);
        Assert.Equal(["c0"], Restarted(cluster));
    });

    /// <summary>As when the only apiserver restarts.</summary>
    [Fact]
    public Task Lease_that_is_lost_during_the_last_step_is_no_failure() => Scene.Play(async (cluster, run) =>
    {
        cluster.BeforeOrder = (machine, verb) => (machine, verb) == ("c2", "apply-or-roll-back") ? Lose(cluster, run, false) : Task.CompletedTask;

        Assert.Equal(0, (await Apply(cluster, "")).Code);
    });

    [Fact]
    public Task Defragmentation_that_loses_the_Lease_leaves_the_next_member_alone() => Scene.Play(async (cluster, run) =>
    {
        cluster.BeforeOrder = (_, verb) => verb == "defragment" ? Lose(cluster, run, true) : Task.CompletedTask;

        AssertStopped(await cluster.Run($"etcd defragment --spec {cluster.SpecFile} LOGIN"));

        Assert.Equal(["c0"], cluster.Etcd.Defragmented);
    });

    [Theory]
    [InlineData("list-members", true)]
    [InlineData("remove", false)]
    public Task Replace_that_loses_the_Lease_stops_and_can_be_repeated(string during, bool isKept) => Scene.Play(async (cluster, run) =>
    {
        const string command = "cluster replace c1 --start-anew SPEC LOGIN";
        cluster.BeforeOrder = (_, verb) => verb == during ? Lose(cluster, run, true) : Task.CompletedTask;

        AssertStopped(await cluster.Run(command));

        Assert.Equal(isKept, cluster.IsSetUp("c1"));
        Assert.Equal(Controllers, cluster.Etcd.Members);
        cluster.BeforeOrder = (_, _) => Task.CompletedTask;
        Assert.Equal(0, (await cluster.Run(command)).Code);
        Assert.True(cluster.IsSetUp("c1"));
    });

    [Fact]
    public Task Replace_keeps_the_Lease_from_the_removal_until_the_successor_is_set_up() => Scene.Play(async cluster =>
    {
        var holders = new List<string>();
        cluster.BeforeOrder = (machine, verb) =>
        {
            lock (holders)
            {
                if (verb == "remove" || holders.Count > 0)
                {
                    holders.Add(cluster.LeaseHolder);
                }
            }

            return Task.CompletedTask;
        };

        Assert.Equal(0, (await cluster.Run("cluster replace c1 --start-anew SPEC LOGIN")).Code);

        Assert.StartsWith("daytwo cluster replace by", Assert.Single(holders.Distinct()), StringComparison.Ordinal);
        Assert.Contains("c1 apply", cluster.Orders);
        Assert.Equal("", cluster.LeaseHolder);
    });

    [Fact]
    public Task Successor_joins_before_another_controller_restarts() => Scene.Play(async cluster =>
    {
        File.AppendAllText(cluster.SpecFile, NewFlag);

        Assert.Equal(0, (await cluster.Run("cluster replace c1 --start-anew SPEC LOGIN")).Code);

        Assert.Equal(["c1 apply", "c0 apply-or-roll-back", "c2 apply-or-roll-back"], cluster.Orders.Where(order => order is ['c', _, ' ', 'a', 'p', ..]));
    });

    private static Task<Daytwo.Unit.Tests.Cli.Support.Ran> Apply(StandInCluster cluster, string option)
    {
        File.AppendAllText(cluster.SpecFile, NewFlag);
        return cluster.Run($"cluster apply SPEC --kubeconfig {cluster.PathOf("new")}{option}");
    }

    private static string[] Restarted(StandInCluster cluster) =>
        [.. Controllers.Where(name => cluster[name].Services.Started.Contains(Restart))];

    private static void AssertStopped(Daytwo.Unit.Tests.Cli.Support.Ran ran)
    {
        Assert.Equal(ExitCode.Failed, ran.Code);
        Assert.Contains("daytwo-control-plane was taken away or could not be renewed", ran.Error, StringComparison.Ordinal);
    }

    private static async Task Lose(StandInCluster cluster, SweepRun run, bool isStolen)
    {
        if (isStolen)
        {
            cluster.Api.Apply(
                $$"""
                apiVersion: coordination.k8s.io/v1
                kind: Lease
                metadata: {name: {{Kinds.ControlPlaneLease}}, namespace: {{Kinds.SecretsNamespace}} }
                spec: {holderIdentity: daytwo-operator}
                """);
        }
        else
        {
            cluster.Intercept = _ => Scene.Refusal(500);
        }

        await run.Wait(TimeSpan.FromSeconds(20));
        cluster.Intercept = _ => null;
    }
}
