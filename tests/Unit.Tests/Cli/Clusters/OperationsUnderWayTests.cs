using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.Cli;
using Daytwo.Crds;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Clusters;

/// <summary>Commands while the operator is in the middle of a key rotation.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class OperationsUnderWayTests
{
    private const string Operator = "daytwo-operator";
    private const string NewFlag = "flags: {kube-scheduler: {v: '2'}}\n";
    private const string Apply = "cluster apply SPEC --kubeconfig NEW";

    [Theory]
    [InlineData(Apply)]
    [InlineData("etcd defragment --spec FILE LOGIN")]
    public Task Command_names_the_operation_and_changes_nothing_until_it_is_overridden(string command) => Scene.Play(async (cluster, run) =>
    {
        File.AppendAllText(cluster.SpecFile, NewFlag);
        Rotate(cluster, run);
        var before = cluster.State;

        var refused = await Run(cluster, command);

        Assert.Equal((ExitCode.Failed, before), (refused.Code, cluster.State));
        Assert.Matches("CertRotation keys is under way .*Trusting.* add --ignore-operations", refused.Error);

        var forced = await Run(cluster, command + " --ignore-operations");

        Assert.True(forced.Code == 0, forced.Error);
        Assert.Contains("warning: CertRotation keys is under way", forced.Error, StringComparison.Ordinal);
        Assert.NotEqual(before, cluster.State);
    });

    [Fact]
    public Task Apply_that_only_starts_a_service_passes() => Scene.Play(async (cluster, run) =>
    {
        Rotate(cluster, run);
        await cluster["w0"].Services.Disable("kubelet.service", default);

        Assert.Equal(0, (await Run(cluster, Apply)).Code);
        Assert.Contains("kubelet.service", cluster["w0"].Services.Started);
    });

    [Fact]
    public Task Apply_names_the_operation_that_keeps_a_machine_busy() => Scene.Play(async (cluster, run) =>
    {
        Rotate(cluster, run);
        await using var agent = await cluster["c1"].Connect();
        await agent.Ask(Verbs.Identity, Nothing.Value, default);

        var ran = await Run(cluster, "cluster apply SPEC LOGIN");

        Assert.Equal(ExitCode.Failed, ran.Code);
        Assert.Contains("CertRotation keys is under way", ran.Error, StringComparison.Ordinal);
    });

    [Fact]
    public Task New_controller_waits_for_a_rotation_or_is_described_before_it_gets_keys() => Scene.Play(async (cluster, run) =>
    {
        Assert.Equal(0, (await cluster.Run("cluster remove c2 SPEC LOGIN")).Code);
        Rotate(cluster, run);

        Assert.Equal(ExitCode.Failed, (await Run(cluster, Apply)).Code);
        Assert.False(cluster["c2"].Files.Exists(KeyPaths.ServiceAccountKey));

        cluster.Api.Apply("CertRotation", "keys", "spec: {key: Encryption, paused: true}, status: {conditions: null}");
        var wasDescribed = false;
        cluster.BeforeOrder = (_, verb) => Task.FromResult(wasDescribed |= verb == "install-keys" && cluster.Described.Contains("c2"));

        Assert.Equal(0, (await Run(cluster, Apply)).Code);
        Assert.True(wasDescribed);
    });

    [Theory]
    [InlineData("cluster replace c2 SPEC LOGIN")]
    [InlineData("cluster remove c2 --gone SPEC LOGIN")]
    public Task Lease_that_is_held_for_the_task_of_the_lost_machine_is_taken_over(string command) => Scene.Play(async (cluster, run) =>
    {
        Rotate(cluster, run);
        Order(cluster, "c2");
        cluster.Lose("c2");

        var ran = await cluster.Run(command);

        Assert.True(ran.Code == 0, ran.Error);
        Assert.Contains($"taking over from '{Operator}', which only waits for a task on c2", ran.Error, StringComparison.Ordinal);
        Assert.Empty(cluster.Api.All(Kinds.HostTasks));
    });

    [Fact]
    public Task Replace_waits_for_the_step_on_another_machine() => Scene.Play(async (cluster, run) =>
    {
        Rotate(cluster, run);
        Order(cluster, "c0");
        cluster.Lose("c2");

        var replacing = cluster.Run("cluster replace c2 SPEC LOGIN");
        await run.Wait(TimeSpan.FromMinutes(3));

        Assert.Equal(Operator, cluster.LeaseHolder);
        Assert.DoesNotContain("c0 remove-member", cluster.Orders);
        cluster.Api.Delete(Kinds.HostTasks.Type, "c0");
        Order(cluster, "c2");
        Assert.Equal(0, (await replacing).Code);
    });

    [Fact]
    public Task Lease_is_not_taken_from_the_task_of_a_machine_that_reports() => Scene.Play(async (cluster, run) =>
    {
        Rotate(cluster, run);
        Order(cluster, "c2");
        run.Report("c2");

        var replacing = cluster.Run("cluster replace c2 --start-anew SPEC LOGIN");
        run.Every(TimeSpan.FromSeconds(10), () => run.Report("c2"));
        var ran = await replacing;

        Assert.Contains($"'{Operator}' is changing the control plane; wait", ran.Error, StringComparison.Ordinal);
        Assert.Equal((Operator, true), (cluster.LeaseHolder, cluster.IsSetUp("c2")));
    });

    /// <summary>The operator waits for a described controller until it reports.</summary>
    [Fact]
    public Task Controller_stays_described_when_replace_fails_after_the_removal() => Scene.Play(async cluster =>
    {
        cluster.Lose("c2");
        cluster.BeforeOrder = (_, verb) => Task.FromResult(verb == "remove-member" && cluster.MissingPrograms.Add("etcd"));

        Assert.Equal(ExitCode.Failed, (await cluster.Run("cluster replace c2 SPEC LOGIN")).Code);

        Assert.Null(cluster.Api.Find(Kinds.Hosts, "c2"));
        Assert.Contains("c2", cluster.Described);
    });

    /// <summary>Otherwise status would call a cluster well that has lost a worker.</summary>
    [Fact]
    public Task Worker_stays_described_while_it_is_replaced() => Scene.Play(async cluster =>
    {
        cluster.Lose("w1");
        var wasLeftOut = false;
        cluster.BeforeOrder = (_, _) => Task.FromResult(wasLeftOut |= !cluster.Described.Contains("w1"));

        var ran = await cluster.Run("cluster replace w1 SPEC LOGIN");

        Assert.True(ran.Code == 0, ran.Error);
        Assert.False(wasLeftOut);
    });

    [Theory, InlineData("w1", "c0", "kube-scheduler.service"), InlineData("c2", "w0", "kube-proxy.service")]
    public Task Service_that_crashes_on_another_machine_does_not_stop_a_replacement(string lost, string other, string unit) =>
        Scene.Play(async cluster =>
        {
            cluster.Lose(lost);
            await cluster[other].Services.Halt(unit, default);
            cluster[other].Services.OnRestart = () => throw new Daytwo.AgentApi.HostException($"{unit} does not start");

            var ran = await cluster.Run($"cluster replace {lost} SPEC LOGIN");

            Assert.True(ran.Code == 0 && cluster.IsSetUp(lost), ran.Error);
            Assert.Contains($"{other}: {unit} does not start", ran.Error, StringComparison.Ordinal);
        });

    private static Task<Daytwo.Unit.Tests.Cli.Support.Ran> Run(StandInCluster cluster, string command) => cluster.Run(command
        .Replace("FILE", cluster.SpecFile, StringComparison.Ordinal)
        .Replace("NEW", cluster.PathOf("new"), StringComparison.Ordinal));

    private static void Rotate(StandInCluster cluster, SweepRun run)
    {
        cluster.Api.Install(Kinds.CertRotations.Type, Kinds.HostTasks.Type);
        var rest = $"status: 'True', reason: Working, lastTransitionTime: {run.Now()}";
        var conditions = $"[{{type: Ready, message: 'Trusting: c2 to go', {rest}}}, {{type: Reconciling, message: on c2, {rest}}}]";
        cluster.Api.Apply("CertRotation", "keys", $"spec: {{key: Encryption}}, status: {{conditions: {conditions}}}");
    }

    private static void Order(StandInCluster cluster, string machine)
    {
        cluster.Api.GiveLease(Operator);
        var spec = $"{{holder: {Operator}, restart: {{unit: etcd.service}}}}";
        cluster.Api.Apply("HostTask", machine, $"spec: {spec}, status: {{state: Running}}");
    }
}
