using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Cli;
using Daytwo.Kubernetes.Transport;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Clusters;

/// <summary>What would make a later step fail is refused while the cluster is still whole.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class LookBeforeDestroyingTests
{
    private const string ReplaceC1 = "cluster replace c1 --start-anew SPEC LOGIN";

    [Theory]
    [InlineData("cluster remove w1 SPEC LOGIN", 401)]
    [InlineData("cluster remove w1 SPEC LOGIN", 403)]
    [InlineData("cluster remove c1 SPEC LOGIN", 401)]
    [InlineData("cluster remove c1 --api-down SPEC LOGIN", 401)]
    [InlineData("cluster replace w1 --start-anew SPEC LOGIN", 401)]
    [InlineData(ReplaceC1, 403)]
    public Task Login_that_the_API_refuses_removes_nothing(string command, int code) => Scene.Play(async cluster =>
    {
        cluster.Intercept = _ => Scene.Refusal(code);

        await IsRefused(cluster, command, $"refused with {code}");
    });

    [Theory]
    [InlineData("cluster remove w1 SPEC LOGIN", "delete", "hosts", "delete hosts w1")]
    [InlineData("cluster remove w1 SPEC LOGIN", "create", "pods", "create pods/eviction")]
    [InlineData("cluster remove c1 --gone SPEC LOGIN", "patch", "configmaps", "patch configmaps cluster in daytwo-joining")]
    [InlineData(ReplaceC1, "update", "leases", "update leases daytwo-control-plane in daytwo-system")]
    [InlineData(ReplaceC1, "list", "nodes", "list nodes")]
    public Task Right_that_a_later_step_needs_is_asked_for_first(string command, string verb, string resource, string named) =>
        Scene.Play(async cluster =>
        {
            cluster.Intercept = Scene.Without(verb, resource);

            await IsRefused(cluster, command, $"may not {named}, which");
        });

    [Theory]
    [InlineData("cluster remove w1 SPEC LOGIN")]
    [InlineData("cluster replace w1 --start-anew SPEC LOGIN")]
    public Task Worker_with_a_local_volume_leaves_only_with_consent(string command) => Scene.Play(async cluster =>
    {
        const string volumes =
            """
            {"metadata": {}, "items": [{"metadata": {"name": "pv"}, "spec": {"claimRef": {"namespace": "shop", "name": "db", "uid": "1"},
              "nodeAffinity": {"required": {"nodeSelectorTerms": [
                {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["w1"]}]}]}}}}]}
            """;
        cluster.Intercept = request => request.Path.Contains("/persistentvolumes", StringComparison.Ordinal)
            ? Scene.Json(200, volumes)
            : null;

        await IsRefused(cluster, command, "PersistentVolume pv of shop/db with the disk of w1: add --delete-emptydir-data");
        Assert.Equal(0, (await cluster.Run(command + " --delete-emptydir-data")).Code);
    });

    [Fact]
    public Task Login_that_is_no_administrator_is_enough_when_it_has_the_rights() => Scene.Play(async cluster =>
    {
        cluster.Intercept = Scene.Without("delete", "secrets");

        Assert.Equal(0, (await cluster.Run(ReplaceC1)).Code);
    });

    [Theory]
    [InlineData("package", "c1 lacks ip")]
    [InlineData("package of another", "w0 lacks runc")]
    [InlineData("program", "kube-scheduler v1.36.3: dl.k8s.io could not be reached")]
    [InlineData("digest", "digests.kube-apiserver.v1.36.3 is 0000")]
    [InlineData("flag", "flags.kube-apiserver: kube-apiserver on c0 would not start: Error: unknown flag: --event-tll=2h")]
    [InlineData("balancer", "lb: the connection was lost")]
    [InlineData("controller", "c2: the connection was lost")]
    [InlineData("login", "Permission denied")]
    [InlineData("foreign service", "c1 runs kubelet.service, which Daytwo did not set up")]
    [InlineData("foreign machine", "c1: this machine is c1 of the cluster 'stage'")]
    public Task Replace_keeps_a_machine_that_it_could_not_set_up_again(string obstacle, string named) => Scene.Play(async cluster =>
    {
        await Place(cluster, obstacle);

        await IsRefused(cluster, ReplaceC1, named);
    });

    [Fact]
    public Task Lost_machine_stays_in_etcd_when_its_successor_is_not_fit() => Scene.Play(async cluster =>
    {
        cluster.Lose("c1");
        cluster["c1"].Files.Delete("/usr/sbin/ip");

        await IsRefused(cluster, "cluster replace c1 SPEC LOGIN", "'daytwo cluster remove c1 --gone', then 'daytwo cluster apply'");
    });

    [Fact]
    public Task Machine_that_has_lost_the_data_of_its_member_is_replaced_and_not_applied() => Scene.Play(async cluster =>
    {
        cluster.Lose("c1");

        var applied = await cluster.Run("cluster apply SPEC LOGIN");

        Assert.Equal((1, false), (applied.Code, cluster.IsSetUp("c1")));
        Assert.Contains("c1 is a member of etcd, and has no data in /var/lib/etcd", applied.Error, StringComparison.Ordinal);
        Assert.Equal(0, (await cluster.Run("cluster replace c1 SPEC LOGIN")).Code);
    });

    [Fact]
    public Task Member_is_not_wiped_when_its_successor_has_no_room_on_the_disk_of_etcd() => Scene.Play(async cluster =>
    {
        cluster.Etcd.FreeBytes = 40L << 20;

        await IsRefused(cluster, ReplaceC1, "c1 has room for 105 MiB on the disk of /var/lib/etcd; 129 are needed");
    });

    [Fact]
    public Task New_balancer_of_an_adopted_cluster_gets_an_agent_and_the_cluster_gets_nothing() => Scene.Play(async (cluster, run) =>
    {
        await cluster.Adopt();
        cluster.Lose("lb");

        var ran = await cluster.Run("cluster replace lb SPEC LOGIN");

        Assert.True(ran.Code == 0, ran.Error);
        Assert.Equal(["daytwo-agent.service"], cluster["lb"].Services.Started);
        Assert.Empty(run.Api.Requests);
    });

    /// <summary>With both others down, the machine may have the only good copy of the data.</summary>
    [Theory]
    [InlineData("c2")]
    [InlineData("c0", "c2")]
    public Task Controller_is_not_wiped_when_the_others_could_not_remove_its_member(params string[] stopped) => Scene.Play(async cluster =>
    {
        foreach (var name in stopped)
        {
            await cluster[name].Services.Disable("etcd.service", default);
        }

        await IsRefused(cluster, "cluster remove c1 SPEC LOGIN", "c2: etcd does not answer");
    });

    [Fact]
    public Task One_of_two_members_is_not_wiped() => Scene.Play(async cluster =>
    {
        Assert.Equal(0, (await cluster.Run("cluster remove c2 SPEC LOGIN")).Code);

        await IsRefused(cluster, "cluster remove c1 SPEC LOGIN", "etcd would have no quorum without c1: it needs 2 of its 2 members");
    });

    [Fact]
    public Task Controller_is_not_wiped_while_another_member_is_full() => Scene.Play(async cluster =>
    {
        cluster.Etcd.Alarms.Add(new MemberAlarm("c0", MemberAlarm.NoSpace));

        await IsRefused(cluster, ReplaceC1, "run 'daytwo etcd defragment' first");
    });

    [Fact]
    public Task Damaged_member_is_replaced_although_it_keeps_the_API_down() => Scene.Play(async cluster =>
    {
        cluster.Etcd.Alarms.Add(new MemberAlarm("c1", MemberAlarm.Corrupt));
        cluster.Intercept = _ => cluster.Etcd.Alarms.Count > 0 ? throw new ApiUnreachableException("the balancer has no backend") : null;
        var holder = "";
        cluster.BeforeOrder = (_, verb) => Task.FromResult(holder = verb == "add-member" ? cluster.LeaseHolder : holder);

        var ran = await cluster.Run(ReplaceC1);

        Assert.True(ran.Code == 0, ran.Error);
        Assert.Contains("an alarm keeps etcd from taking writes: continuing without the Lease", ran.Error, StringComparison.Ordinal);
        Assert.StartsWith("daytwo cluster replace", holder, StringComparison.Ordinal);
        Assert.Equal(["c0", "c1", "c2"], cluster.Etcd.Members);
    });

    [Theory]
    [InlineData("cluster destroy --yes SPEC", "w1")]
    [InlineData("cluster remove w1 SPEC LOGIN", "w1")]
    [InlineData(ReplaceC1, "w0")]
    [InlineData(ReplaceC1, "lb")]
    public Task Machine_that_something_else_is_changing_stops_a_removal_before_it_begins(string command, string busy) =>
        Scene.Play(async cluster =>
        {
            await using var other = await cluster[busy].Connect();
            await other.Ask(Verbs.RequestCertificates, new HostState(busy), default);

            await IsRefused(cluster, command, $"{busy}: another daytwo is changing this machine");
        });

    [Fact]
    public Task Replacement_waits_for_the_step_that_a_worker_has_begun() => Scene.Play(async cluster =>
    {
        var other = await cluster["w0"].Connect();
        await other.Ask(Verbs.RequestCertificates, new HostState("w0"), default);
        var tries = 0;
        cluster.BeforeOrder = (machine, verb) => (machine, verb) == ("w0", Verbs.RequestCertificates.Name) && ++tries == 3
            ? other.DisposeAsync().AsTask()
            : Task.CompletedTask;

        var ran = await cluster.Run(ReplaceC1);

        Assert.True(ran.Code == 0, ran.Error);
        Assert.Contains("w0: wait for another daytwo to finish", ran.Error, StringComparison.Ordinal);
    });

    [Fact]
    public Task Wiped_worker_is_set_up_after_the_step_that_a_controller_has_begun_since_the_checks() => Scene.Play(async cluster =>
    {
        var other = await cluster["c1"].Connect();
        int? tries = null;
        cluster.BeforeOrder = async (machine, verb) =>
        {
            if (verb == "remove")
            {
                await other.Ask(Verbs.RequestCertificates, new HostState("c1"), default);
                tries = 0;
            }
            else if ((machine, verb) == ("c1", Verbs.RequestCertificates.Name) && ++tries == 3)
            {
                await other.DisposeAsync();
            }
        };

        var ran = await cluster.Run(ReplaceC1.Replace("c1", "w0", StringComparison.Ordinal));

        Assert.True(ran.Code == 0, ran.Error);
        Assert.Contains("c1: wait for another daytwo to finish", ran.Error, StringComparison.Ordinal);
    });

    [Fact]
    public Task Successor_joins_etcd_although_a_worker_has_become_busy_since_the_checks() => Scene.Play(async cluster =>
    {
        await using var other = await cluster["w0"].Connect();
        cluster.BeforeOrder = (_, verb) => verb == "remove"
            ? other.Ask(Verbs.RequestCertificates, new HostState("w0"), default)
            : Task.CompletedTask;

        var ran = await cluster.Run(ReplaceC1);

        Assert.Contains("w0: another daytwo is changing this machine", ran.Error, StringComparison.Ordinal);
        Assert.Equal(["c0", "c1", "c2"], cluster.Etcd.Members);
        Assert.Contains("kube-apiserver.service", cluster["c1"].Services.Started);
    });

    [Fact]
    public Task Destroy_removes_nothing_when_one_machine_is_of_another_cluster() => Scene.Play(async cluster =>
    {
        await Place(cluster, "foreign machine");

        await IsRefused(cluster, "cluster destroy --yes SPEC", "c1: this machine is c1 of the cluster 'stage'");
    });

    [Theory]
    [InlineData("cluster apply SPEC", "clusters: [", "line 2")]
    [InlineData("cluster apply SPEC", "name: prod\nbalancer: {}", "it is not a kubeconfig")]
    [InlineData("certs rescue SPEC", "kind: Config\nusers: {a: b}", "its 'users' is not a list")]
    [InlineData("certs rescue SPEC", "kind: Config\nusers: []\nusers: []", "users")]
    public Task Kubeconfig_that_cannot_be_read_is_refused_before_any_machine_is_asked(string command, string text, string named) =>
        Scene.Play(async cluster =>
        {
            File.WriteAllText(cluster.Kubeconfig, text);

            var ran = await cluster.Run(command + " LOGIN");

            Assert.Equal(ExitCode.Usage, ran.Code);
            Assert.Contains(named, ran.Error, StringComparison.Ordinal);
            Assert.Empty(cluster.Orders);
            Assert.Equal(text, File.ReadAllText(cluster.Kubeconfig));
        });

    [Theory]
    [InlineData("cluster apply SPEC", "missing/config", "cannot write")]
    [InlineData("certs rescue SPEC", "missing/config", "cannot write")]
    [InlineData("certs rescue SPEC", "", "it is not a regular file")]
    public Task Kubeconfig_that_cannot_be_written_is_refused_before_any_machine_is_asked(string command, string file, string named) =>
        Scene.Play(async cluster =>
        {
            var ran = await cluster.Run($"{command} --kubeconfig {cluster.PathOf(file)}");

            Assert.Equal(ExitCode.Usage, ran.Code);
            Assert.Contains(named, ran.Error, StringComparison.Ordinal);
            Assert.Empty(cluster.Orders);
        });

    private static async Task IsRefused(StandInCluster cluster, string command, string named)
    {
        var before = cluster.State;

        var ran = await cluster.Run(command);

        Assert.True(ran.Code == ExitCode.Failed && ran.Error.Contains(named, StringComparison.Ordinal), $"exit {ran.Code}: {ran.Error}");
        Assert.Equal(before, cluster.State);
        Assert.Equal("", cluster.LeaseHolder);
    }

    private static async Task Place(StandInCluster cluster, string obstacle)
    {
        const string profile = "/var/lib/daytwo/host.json";
        switch (obstacle)
        {
            case "package":
                cluster["c1"].Files.Delete("/usr/sbin/ip");
                break;
            case "package of another":
                cluster["w0"].Files.Delete("/usr/sbin/runc");
                break;
            case "program":
                cluster.MissingPrograms.Add("kube-scheduler");
                break;
            case "digest":
                File.AppendAllText(cluster.SpecFile, $"digests: {{kube-apiserver: {{v1.36.3: '{new string('0', 64)}'}}}}\n");
                break;
            case "flag":
                File.AppendAllText(cluster.SpecFile, "flags: {kube-apiserver: {event-tll: 2h}}\n");
                cluster["c0"].Files.Write("/opt/api", "#!/bin/sh\necho \"Error: unknown flag: $1\" >&2; exit 1\n", MachineFiles.Executable);
                cluster["c0"].Services.Starts["kube-apiserver.service"] = "/opt/api --secure-port=6443";
                break;
            case "balancer":
                cluster.Unreachable["lb"] = StandInCluster.NoRoute;
                break;
            case "controller":
                cluster.Unreachable["c2"] = StandInCluster.NoRoute;
                break;
            case "login":
                cluster.Unreachable["w0"] = "admin@10.240.0.20: Permission denied (publickey).";
                break;
            case "foreign service":
                await cluster["c1"].Services.Restart("kubelet.service", default);
                break;
            default:
                cluster["c1"].Write(profile, cluster["c1"].Files.Read(profile)!.Replace("prod", "stage", StringComparison.Ordinal));
                break;
        }
    }
}
