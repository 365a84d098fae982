using System.Text;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi.Restoring;
using Daytwo.Cluster.Tests.Rehearsing;
using Daytwo.Etcd.Bolt;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Cluster.Tests.Restoring;

/// <summary>The check of keys before a restore, against a real etcd and apiserver.</summary>
[Trait("tier", "long")]
public sealed class GeneratedEncryptionTests
{
    private const int Rounds = 6;
    private const string Template = "template: {metadata: {labels: {a: a}}, spec: {containers: [{name: a, image: a}]}}";

    /// <summary>The apiserver becomes ready without them.</summary>
    private static readonly Dictionary<string, string> Objects = new()
    {
        ["podtemplates"] = $"apiVersion: v1, kind: PodTemplate, {Template}",
        ["replicationcontrollers"] = $"apiVersion: v1, kind: ReplicationController, spec: {{ {Template} }}",
        ["deployments.apps"] = $"apiVersion: apps/v1, kind: Deployment, spec: {{selector: {{matchLabels: {{a: a}} }}, {Template} }}",
        ["controllerrevisions.apps"] = "apiVersion: apps/v1, kind: ControllerRevision, revision: 1, data: {a: a}",
        ["poddisruptionbudgets.policy"] = "apiVersion: policy/v1, kind: PodDisruptionBudget",
        ["networkpolicies.networking.k8s.io"] = "apiVersion: networking.k8s.io/v1, kind: NetworkPolicy",
        ["ingresses.networking.k8s.io"] = "apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {rules: [host: a]}",
    };

    private static readonly string[] Providers = [Key("one", 'a'), Key("one", 'b'), Key("two", 'c'), "{identity: {}}"];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>The apiserver writes with one generated EncryptionConfiguration, and reads with others.</summary>
    [Theory]
    [InlineData(1, "v1.35.4"), InlineData(2, "v1.37.1")]
    public async Task Check_before_a_restore_misses_keys_exactly_where_the_apiserver_does(int seed, string release)
    {
        var (program, kubectl) = (Programs.Require("kube-apiserver", release), Programs.Require("kubectl").Path);
        var random = new Random(seed);
        using var folder = new ScratchFolder();
        var keys = folder.Path + "/keys.yaml";
        await File.WriteAllTextAsync(keys, Configuration(random));
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 1, TimeProvider.System, Ct);
        await using var server = await ApiServer.Start(
            program, etcd, folder.Path, TimeProvider.System, Ct, null, "--encryption-provider-config=" + keys, "--watch-cache=false");
        var login = "--kubeconfig=" + server.Kubeconfig;
        var manifests = Objects.Values.Select(one => $"---\n{{metadata: {{name: a}}, {one}}}\n")
            .Append("---\n" + RehearsedCluster.Definition("example.com", "Widget"));
        using var input = new MemoryStream(Encoding.UTF8.GetBytes(string.Concat(manifests)));
        await Command.Run(kubectl, [login, "create", "--validate=false", "-f-"], Ct, input);
        await Command.Run(kubectl, [login, "get", string.Join(',', StableResources.All.AsEnumerable())], Ct);
        var samples = await Samples(etcd, folder.Path + "/snapshot.db");

        var unreadable = 0;
        for (var round = 0; round < Rounds; round++)
        {
            var configuration = Configuration(random);
            await server.Kill();
            await File.WriteAllTextAsync(keys, configuration);
            await server.Restart(Ct);

            var refused = await Unreadable(kubectl, login);
            var check = new StoredSecrets(configuration);
            var foreseen = samples.Where(sample => check.Missing(sample) is not null).Select(sample => $"{sample.Resource}").ToArray();

            Assert.True(refused.SetEquals(foreseen), $"refused: {string.Join(' ', refused)}\nforeseen: {string.Join(' ', foreseen)}\n{configuration}");
            unreadable += refused.Count;
        }

        // Both answers must be common.
        Assert.InRange(unreadable, Rounds, Rounds * (Objects.Count - 1));
    }

    [Fact]
    public async Task Every_key_of_every_resource_is_checked()
    {
        const int Keys = 25;
        using var folder = new ScratchFolder();
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 1, TimeProvider.System, Ct);
        using var tls = EtcdTools.Tls(etcd);
        using var client = EtcdTools.Client(etcd, tls);
        foreach (var resource in StableResources.All)
        {
            for (var key = 0; key < Keys; key++)
            {
                var path = $"/registry/{StoredObjects.FolderOf(resource.Group, resource.Plural)}/{key}";
                await client.Put(Encoding.UTF8.GetBytes(path), Encoding.UTF8.GetBytes($"k8s:enc:aesgcm:v1:key{key}:sealed"), Ct);
            }
        }

        var samples = await Samples(etcd, folder.Path + "/snapshot.db");

        Assert.Equal(StableResources.All.Length * Keys, samples.Length);
    }

    [Fact]
    public async Task Stable_resources_are_those_of_the_oldest_release()
    {
        var (program, kubectl) = (Programs.Require("kube-apiserver", "v1.35.4"), Programs.Require("kubectl").Path);
        using var folder = new ScratchFolder();
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 1, TimeProvider.System, Ct);
        await using var server = await ApiServer.Start(program, etcd, folder.Path, TimeProvider.System, Ct, null);

        var served = await Command.Run(kubectl, ["--kubeconfig=" + server.Kubeconfig, "api-resources", "--verbs=watch", "-oname"], Ct);

        var stored = served.Split('\n', StringSplitOptions.RemoveEmptyEntries).Except(["events", "events.events.k8s.io"]);
        Assert.Equal(stored.Order(), StableResources.All.Select(resource => $"{resource}").Order());
    }

    private static async Task<StoredSample[]> Samples(EtcdCluster etcd, string file)
    {
        await EtcdTools.Ctl(etcd, "snapshot", "save", file);
        using var database = new FilePageSource(file);
        return SnapshotSurvey.Read(database, "/registry", [], Ct).Demands.Samples;
    }

    private static async Task<HashSet<string>> Unreadable(string kubectl, string login)
    {
        var refused = new HashSet<string>();
        foreach (var resource in Objects.Keys)
        {
            if (await Command.Complaint(kubectl, [login, "get", resource, "a"], Ct) is not null)
            {
                refused.Add(resource);
            }
        }

        return refused;
    }

    /// <summary>Entries that may repeat a resource, then wildcards. All other resources always have the same key.</summary>
    private static string Configuration(Random random)
    {
        string[] resources = [.. Enumerable.Range(0, 4).Select(_ => Some([.. Objects.Keys], 3)), Some(["'*.apps'", "'*.policy'"], 2)];
        return "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources:\n"
            + string.Concat(resources.Select(names => $"- resources: [{names}]\n  providers: [{Some(Providers, 2)}]\n"))
            + $"- resources: ['*.*']\n  providers: [{Providers[0]}]\n";

        string Some(string[] choices, int most) => string.Join(", ", random.GetItems(choices, most).Distinct());
    }

    private static string Key(string name, char secret) => $"{{aesgcm: {{keys: [{{name: {name}, secret: {new string(secret, 32)} }}] }} }}";
}
