using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Description;
using Daytwo.Agent.Procedures.Members;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Agent.Procedures.Renewal;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Bootstrap.Upkeep;

namespace Daytwo.Cluster.Tests.Restoring;

/// <summary>etcd on machines of its own.</summary>
public sealed class ExternalEtcdTests
{
    private const string Host = "/k8s/daytwo.dev/hosts/c0";
    private const string Secret = "/k8s/secrets/default/one";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public Task Only_member_is_restored_and_gets_its_data_back() => RestoreAndUndo("e0");

    [Theory]
    [Trait("tier", "long")]
    [InlineData("e2")]
    [InlineData("c1")]
    public Task Three_members_are_restored_also_when_one_is_on_a_controller(string third) => RestoreAndUndo("e0", "e1", third);

    [Fact]
    public async Task Key_that_one_controller_lacks_stops_the_restore_with_nothing_stopped()
    {
        await using var cluster = new SplitCluster("e0");
        await cluster.Start();
        var revision = await cluster.Put(Secret, Encrypted.Value(Secret, "key1"));
        cluster["c1"].Write("/pki/encryption.yaml", Encrypted.Configuration("key2"));

        var refused = await Assert.ThrowsAsync<BootstrapException>(async () => await cluster.Restore(await cluster.Snapshot(), revision));

        Assert.StartsWith("c1: kube-apiserver cannot read the Secrets", refused.Message, StringComparison.Ordinal);
        Assert.Empty(cluster["c0"].Services.Started);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Restore_that_has_stopped_only_one_apiserver_continues_or_is_undone(bool undo)
    {
        await using var cluster = new SplitCluster("e0");
        await cluster.Start();
        var revision = await cluster.Put("/saved", []);
        var snapshot = await cluster.Snapshot();
        await cluster.Put("/unsaved", []);
        // Recalling the retired keys is the first thing that c1 does to close its API, and it cannot write them.
        cluster["c1"].Write("/pki/encryption.yaml.retired", Encrypted.Configuration("key0"));
        cluster["c1"].Write("/pki/encryption.yaml.daytwo-new/in-the-way", "");
        await Assert.ThrowsAsync<BootstrapException>(() => cluster.Restore(snapshot, revision));
        Assert.Equal("without " + SplitCluster.Api, cluster["c0"].Services.Started[^1]);
        cluster["c1"].Files.DeleteFolder("/pki/encryption.yaml.daytwo-new");

        await (undo ? cluster.Restore().Undo(await cluster.Restore().PlanUndo(Ct), Ct) : cluster.Restore(snapshot, revision));

        Assert.Equal(undo, (await cluster.Values("e0")).ContainsKey("/unsaved"));
        Assert.All(["c0", "c1"], name => Assert.Equal(SplitCluster.Api, cluster[name].Services.Started[^3]));
    }

    [Fact]
    [Trait("tier", "long")]
    public async Task Last_member_becomes_a_cluster_only_when_the_others_are_named_and_gone()
    {
        await using var cluster = new SplitCluster("e0", "e1", "e2");
        await cluster.Start();
        await cluster.Put("/kept", []);
        var whole = cluster.Spec;
        await Refused("e1 answers, and its etcd still has", "e1");
        cluster.Spec = whole with { Etcd = [whole.Etcd![0]] };
        await Refused("etcd has 3 members, and the spec has machines for 1");
        cluster.Spec = whole;
        cluster.Off.UnionWith(["e1", "e2", "c1"]);
        await Task.WhenAll(cluster.Off.Select(name => cluster.Machine(name).Components[EtcdServices.Etcd].Kill(Ct)));

        var restore = cluster.Restore([.. cluster.Off]);
        await restore.Apply(await restore.PlanFrom("e0", Ct), _ => Task.FromResult(Stream.Null), Ct);

        await cluster.Put("/written", []);
        Assert.Equal(["/kept", "/written"], (await cluster.Values("e0")).Keys);

        async Task Refused(string reason, params string[] without)
        {
            var refused = await Assert.ThrowsAsync<BootstrapException>(() => cluster.Restore(without).PlanFrom("e0", Ct));
            Assert.StartsWith(reason, refused.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Controller_drills_with_a_fetched_etcd_and_its_own_keys()
    {
        await using var cluster = new SplitCluster("e0");
        await cluster.Start();
        var revision = await cluster.Put(Secret, Encrypted.Value(Secret, "key1"));
        using var snapshot = new MemoryStream(await cluster.Snapshot());
        var order = new SnapshotDrill(snapshot.Length, await Store("etcdutl")) { Server = await Store("etcd") };

        var result = await new RestoreDrill(await EtcdServices.WithSandbox(cluster.Machine("c0"))).Run(order, snapshot, Ct);

        Assert.Equal(new DrillResult(revision, 1, "its Secrets can be decrypted with key1 (aesgcm)"), result);
        var member = await DrillModel.Read(cluster.Machine("e0"), Ct);
        Assert.Equal(member.Version, (await DrillModel.Read(cluster.Machine("c0"), Ct)).Version);
        Assert.False(cluster["c0"].Files.HasFolder(Sandbox.Folder));

        async Task<string> Store(string name)
        {
            await using var program = File.OpenRead((await cluster.Find(name, null, Ct)).Path);
            return await new ProgramStore(cluster["c0"].Files).Add(null, program, Ct);
        }
    }

    [Fact]
    public async Task Member_that_its_machine_cannot_log_in_to_is_an_obstacle()
    {
        await using var cluster = new SplitCluster("e0");
        await cluster.Start();
        var host = cluster["e0"];
        host.Run(9, EtcdServices.Etcd, host.Services.Starts[EtcdServices.Etcd].Split(' '));
        Assert.Empty(await Obstacles(cluster.Machine("e0")));

        host.Write("/pki/ca.pem", DrillCertificate.Create(TimeProvider.System.GetUtcNow()).Certificate);

        var obstacle = Assert.Single(await new RestoreChecks(cluster.Machine("e0")).Obstacles(Ct));
        Assert.StartsWith("this machine cannot log in to its etcd", obstacle, StringComparison.Ordinal);
    }

    [Fact]
    public async Task New_certificate_of_an_apiserver_is_tried_at_its_etcd()
    {
        const string Client = "/pki/client.pem";
        await using var cluster = new SplitCluster("e0");
        await cluster.Start();
        var host = cluster["c0"];
        host.Run(9, SplitCluster.Api, host.Services.Starts[SplitCluster.Api].Split(' '));
        var trial = new ClientTrial(cluster.Machine("c0"), await DescriptionReader.Files(host.Machine, Ct));
        var (good, forServers) = (cluster["c1"].Files.Read(Client)!, host.Files.Read("/pki/server.pem")!);

        await trial.LogIn(Client, good, good, Ct);

        await Assert.ThrowsAsync<HostException>(() => trial.LogIn(Client, forServers, forServers, Ct));
    }

    private static async Task<string[]> Obstacles(Machine machine) =>
    [
        .. await new RestoreChecks(machine).Obstacles(Ct),
        .. await new RestoreDrill(machine).Obstacles(Ct),
        .. await new MemberDefragmentation(machine).Obstacles(Ct),
    ];

    private static async Task ChecksPass(SplitCluster cluster)
    {
        var sessions = new Dictionary<string, HostSession>();
        foreach (var machine in cluster.Spec.Machines)
        {
            Assert.Empty(await Obstacles(cluster.Machine(machine.Name)));
            Assert.Empty(cluster[machine.Name].Tree("/var/lib"));
            sessions[machine.Name] = await cluster.Open(machine, Ct);
        }

        Assert.Empty(await RestorePreflight.Between(sessions, Ct));
        await Task.WhenAll(sessions.Values.Select(session => session.DisposeAsync().AsTask()));
    }

    private static async Task RestoreAndUndo(params string[] members)
    {
        await using var cluster = new SplitCluster(members);
        await cluster.Start();
        await ChecksPass(cluster);
        await cluster.Put(Host, "{}"u8.ToArray());
        var revision = await cluster.Put(Secret, Encrypted.Value(Secret, "key1"));
        var snapshot = await cluster.Snapshot();
        await cluster.Put("/unsaved", []);
        var whenEtcdStarted = new List<string>();
        cluster["e0"].Services.OnRestart = () => whenEtcdStarted.Add(cluster["c0"].Services.Started[^1]);

        await cluster.Restore(snapshot, revision);
        Assert.All(await Task.WhenAll(members.Select(cluster.Values)), values => Assert.Equal([Host, Secret], values.Keys));
        Assert.Contains("restoreEpoch", (await cluster.Values("e0"))[Host], StringComparison.Ordinal);
        await cluster.Restore().Undo(await cluster.Restore().PlanUndo(Ct), Ct);

        Assert.All(await Task.WhenAll(members.Select(cluster.Values)), values => Assert.Equal([Host, Secret, "/unsaved"], values.Keys));
        Assert.Equal(["without " + SplitCluster.Api, "without " + SplitCluster.Api], whenEtcdStarted);
        Assert.All(["c0", "c1"], name => Assert.Equal(2, cluster[name].Services.Started.Count(unit => unit == SplitCluster.Api)));
        Assert.All(cluster["e0"].Services.Started, unit => Assert.EndsWith(EtcdServices.Etcd, unit, StringComparison.Ordinal));
        await using var upkeep = new MembersBySsh(cluster.Spec, cluster.Open, (_, _) => { });
        Assert.Equal(members.Order(), (await upkeep.Read(Ct)).Select(member => member.Name).Order());
    }
}
