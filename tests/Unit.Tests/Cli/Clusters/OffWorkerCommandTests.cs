using System.Text.Json.Nodes;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Removing;
using Daytwo.Cli;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Clusters;

/// <summary>Commands while the worker w1 is off.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class OffWorkerCommandTests
{
    public static TheoryData<string> Commands =>
    [
        "cluster plan SPEC",
        "cluster apply SPEC LOGIN",
        "cluster replace c1 --start-anew SPEC LOGIN",
        "cluster replace w0 --start-anew SPEC LOGIN",
        "certs rescue --skip w1 SPEC LOGIN",
        "install --skip w0,w1 --image example.com/daytwo:1 --spec FILE LOGIN",
    ];

    [Theory, MemberData(nameof(Commands))]
    public Task Command_does_the_rest_and_names_the_worker_which_keeps_its_place(string command) => Scene.Play(async cluster =>
    {
        SwitchOff(cluster);

        var ran = await cluster.Run(command.Replace("FILE", cluster.SpecFile, StringComparison.Ordinal));

        Assert.True(ran.Code == 0, ran.Error);
        Assert.Single(ran.Error.Split('\n'), line => line.StartsWith("daytwo: warning: w1 does not answer", StringComparison.Ordinal));
        Assert.Contains("'daytwo cluster remove w1 --gone'", ran.Error, StringComparison.Ordinal);
        Assert.Contains("not answering, and skipped: w1\n", ran.Output, StringComparison.Ordinal);
        Assert.Equal(["lb", "c0", "c1", "c2", "w0", "w1"], cluster.Described);
        Assert.NotNull(cluster.Api.Find(Kinds.Hosts, "w1"));
        Assert.NotNull(cluster.Api.Find(Node.Resource, "w1"));
        Assert.Equal(["c0", "c1", "c2"], cluster.Etcd.Members);
        Assert.All(
            ["c0", "c1", "c2", "w0"],
            name => Assert.Contains(
                "10.200.1.0/24 via 10.240.0.21", cluster[name].Files.Read("/etc/kubernetes/pod-routes"), StringComparison.Ordinal));
    });

    [Theory]
    [InlineData("certs rescue SPEC LOGIN"), InlineData("certs rescue --skip w0 SPEC LOGIN"), InlineData("cluster destroy --yes SPEC")]
    [InlineData("install --image example.com/daytwo:1 --spec FILE LOGIN"), InlineData("uninstall --yes --keep-namespace --spec FILE LOGIN")]
    public Task Command_fails_unless_the_worker_is_named_as_it_advises(string command) => Scene.Play(async cluster =>
    {
        if (command.StartsWith("uninstall", StringComparison.Ordinal))
        {
            await cluster.Adopt();
        }

        SwitchOff(cluster);
        var typed = command.Replace("FILE", cluster.SpecFile, StringComparison.Ordinal);

        var ran = await cluster.Run(typed);
        Assert.True(ran.Error.Contains("--skip", StringComparison.Ordinal), ran.Error);
        var advice = ran.Error[ran.Error.LastIndexOf("--skip", StringComparison.Ordinal)..].Trim();
        var again = await cluster.Run($"{typed.Replace(" --skip w0", "", StringComparison.Ordinal)} {advice}");

        Assert.Equal((ExitCode.Failed, "--skip w1"), (ran.Code, advice));
        Assert.True(again.Code == 0, again.Error);
    });

    [Theory, MemberData(nameof(Commands))]
    public Task Worker_with_a_changed_host_key_is_not_off(string command) => Scene.Play(async cluster =>
    {
        cluster.Unreachable["w1"] = "@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @; Host key verification failed.";
        var before = cluster.State;

        var ran = await cluster.Run(command.Replace("FILE", cluster.SpecFile, StringComparison.Ordinal));

        Assert.Equal(ExitCode.Failed, ran.Code);
        Assert.Contains("Host key verification failed", ran.Error, StringComparison.Ordinal);
        Assert.Equal(before, cluster.State);
    });

    [Fact]
    public Task Rescue_without_a_spec_does_the_rest_and_fails_since_the_role_is_unknown() => Scene.Play(async cluster =>
    {
        await cluster.Adopt();
        cluster["c0"].Write("/proc/sys/kernel/hostname", "c0");
        cluster["c0"].Run(9, "api.service", "/usr/local/bin/kube-apiserver");
        SwitchOff(cluster);

        var ran = await cluster.Run("certs rescue --ssh 10.240.0.10,10.240.0.21");

        Assert.True(ran.Error.Contains("may belong to the control plane (10.240.0.21: ", StringComparison.Ordinal), ran.Error);
        Assert.Equal((ExitCode.Failed, "no certificate has expired\n"), (ran.Code, ran.Output));
    });

    [Fact]
    public Task Node_that_a_finalizer_keeps_is_not_called_removed() => Scene.Play(async cluster =>
    {
        SwitchOff(cluster);
        cluster.Api.Apply("{apiVersion: v1, kind: Node, metadata: {name: w1, finalizers: [example.com/gone]}}");

        var ran = await cluster.Run("cluster remove w1 --gone SPEC LOGIN");

        Assert.Contains("its Node waits for the finalizers example.com/gone", ran.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Failed, ran.Code);
    });

    [Fact]
    public Task Disk_with_local_data_is_destroyed_only_with_consent() => Scene.Play(async (cluster, run) =>
    {
        SwitchOff(cluster);
        cluster.Api.Apply(
            "{apiVersion: v1, kind: Pod, metadata: {name: db, namespace: default}, spec: {nodeName: w1, volumes: [{name: d, hostPath: "
            + "{path: /srv}}], containers: [{name: db, image: db, volumeMounts: [{name: d, mountPath: /d}]}]}}");
        var client = new KubernetesClient(cluster);
        var removal = new HostRemoval(StandInCluster.Spec, cluster.Open, client, run.Clock, (_, _) => { }) { DestroysDisk = true };

        var refused = await Assert.ThrowsAsync<BootstrapException>(() => removal.Run("w1", new() { Gone = true }, default));
        var kept = cluster.Api.Find(Node.Resource, "w1");
        await removal.Run("w1", new() { Gone = true, DeleteLocalData = true }, default);

        Assert.Contains("default/db", refused.Message, StringComparison.Ordinal);
        Assert.NotNull(kept);
        Assert.Null(cluster.Api.Find(Node.Resource, "w1"));
    });

    [Fact]
    public Task Plan_as_JSON_does_not_show_it_as_up_to_date() => Scene.Play(async cluster =>
    {
        SwitchOff(cluster);

        var plans = JsonNode.Parse((await cluster.Run("cluster plan SPEC -o json")).Output)!.AsArray();

        Assert.Equal("w1", (string?)Assert.Single(plans, plan => plan!["skipped"] is not null)!["host"]);
    });

    [Fact]
    public Task Removing_it_needs_gone_and_then_no_command_brings_it_back() => Scene.Play(async cluster =>
    {
        SwitchOff(cluster);

        Assert.Contains("add --gone", (await cluster.Run("cluster remove w1 SPEC LOGIN")).Error, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Failed, (await cluster.Run("cluster replace w1 --start-anew SPEC LOGIN")).Code);
        Assert.Contains("w1", cluster.Described);
        Assert.Equal(0, (await cluster.Run("cluster remove w1 --gone SPEC LOGIN")).Code);
        Assert.Equal(0, (await cluster.Run("cluster replace c1 --start-anew SPEC LOGIN")).Code);

        Assert.Equal(["lb", "c0", "c1", "c2", "w0"], cluster.Described);
    });

    [Fact]
    public Task Other_machines_are_removed() => Scene.Play(async cluster =>
    {
        SwitchOff(cluster);

        Assert.Equal(0, (await cluster.Run("cluster remove c1 SPEC LOGIN")).Code);
        Assert.Equal(0, (await cluster.Run("cluster remove w0 SPEC LOGIN")).Code);

        Assert.Equal(["lb", "c0", "c2", "w1"], cluster.Described);
    });

    [Fact]
    public Task Destroy_names_it_and_clears_it_when_it_is_back() => Scene.Play(async cluster =>
    {
        SwitchOff(cluster);

        var ran = await cluster.Run("cluster destroy --yes --skip w1 SPEC");
        cluster.Unreachable.Clear();

        Assert.Equal((0, "removed from lb, c0, c1, c2, w0; not answering, and skipped: w1\n"), (ran.Code, ran.Output));
        Assert.Contains("w1 does not answer, and keeps its pods, data and keys", ran.Error, StringComparison.Ordinal);
        Assert.Equal("removed from w1\n", (await cluster.Run("cluster destroy --yes SPEC")).Output);
    });

    private static void SwitchOff(StandInCluster cluster)
    {
        cluster.Unreachable["w1"] = StandInCluster.NoRoute;
        cluster.Api.Apply("{apiVersion: v1, kind: Node, metadata: {name: w1}, status: {conditions: [{type: Ready, status: Unknown}]}}");
    }
}
