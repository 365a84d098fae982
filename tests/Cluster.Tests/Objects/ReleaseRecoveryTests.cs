using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Objects.RoundTrips;
using Daytwo.Cluster.Tests.Support;

namespace Daytwo.Cluster.Tests.Objects;

/// <summary>With the real Helm, and a chart that has hooks, a definition, a webhook and objects outside of its namespace.</summary>
public sealed class ReleaseRecoveryTests(PlainTripCluster cluster) : IClassFixture<PlainTripCluster>
{
    private static readonly string Chart = Path.Combine(AppContext.BaseDirectory, "Objects", "testdata", "chart");

    private string _name = "";

    private Kubectl Kubectl => cluster.Kubectl;

    [Theory]
    [InlineData("continuous", "--keep-history=false")]
    [InlineData("snapshots", "--keep-history")]
    public async Task Release_can_be_upgraded_and_rolled_back_after_its_uninstall_is_undone(string backup, string history)
    {
        await Install(backup, "--set=legacy=true");
        (await RunHelm("upgrade", _name, Chart, "--set=port=81")).Good();
        await cluster.Apply($"{{apiVersion: {_name}.example.com/v1, kind: Route, metadata: {{name: home, namespace: default}}, spec: {{to: web}}}}");
        var before = await Objects();
        await Uninstall(backup, history);

        (await Recover(backup, $"release/{_name}", "-n", _name)).Good();

        Assert.Equal(before, await Objects());
        Assert.Equal("web", await Kubectl.Succeeds("get", $"routes.{_name}.example.com/home", "-n", "default", "-o", "jsonpath={.spec.to}"));
        (await RunHelm("upgrade", _name, Chart, "--set=port=82")).Good();
        Assert.Equal("gate:82", await Image());
        (await RunHelm("rollback", _name, "1")).Good();
        Assert.Equal("gate:80", await Image());
    }

    [Fact]
    public async Task Work_after_an_uninstall_that_was_rolled_back_is_no_part_of_it()
    {
        await Install("resumed");
        // As Helm leaves the record when a hook of the uninstall fails.
        await Kubectl.Succeeds("label", "secret/sh.helm.release.v1.resumed.v1", "status=uninstalling", "--overwrite", "-n", _name);
        (await RunHelm("rollback", _name, "1")).Good();
        (await RunHelm("upgrade", _name, Chart, "--set=port=81,legacy=true")).Good();
        var before = await Objects();
        await Kubectl.Succeeds("delete", "namespace", _name, "--timeout=120s");
        await cluster.Store("continuous");

        (await Recover("continuous", $"namespace/{_name}")).Good();

        Assert.Equal((before, "gate:81"), (await Objects(), await Image()));
    }

    [Fact]
    public async Task Later_installation_that_is_overwritten_ends_with_the_rollback_that_the_command_names()
    {
        await Install("twice");
        await Uninstall("continuous");
        (await RunHelm("install", _name, Chart, "--set=port=81")).Good();
        (await RunHelm("upgrade", _name, Chart, "--set=port=82")).Good();
        await cluster.Store("continuous");

        var said = (await Recover("continuous", $"release/{_name}", "-n", _name, "--overwrite")).Output;
        (await RunHelm("rollback", _name, "1")).Good();
        (await RunHelm("upgrade", _name, Chart, "--reuse-values")).Good();

        Assert.Contains("run 'helm rollback twice 1 -n twice'.", said, StringComparison.Ordinal);
        Assert.Equal("gate:80", await Image());
    }

    [Fact]
    public async Task Namespace_alone_brings_nothing_cluster_wide_and_names_the_command_that_does()
    {
        await Install("named");
        var before = await Objects();
        await Uninstall("continuous");

        var report = JsonNode.Parse((await Recover("continuous", $"namespace/{_name}", "-o", "json")).Good())!;

        Assert.Equal("", await Kubectl.Succeeds("get", "clusterrole", _name, "--ignore-not-found"));
        var related = report["related"]!.AsArray();
        Assert.Equal(
            ["clusterrolebindings", "clusterroles", "customresourcedefinitions", "roles", "validatingwebhookconfigurations"],
            related.Select(row => ((string)row!["resource"]!).Split('.')[0]));
        var command = Assert.Single(related.Select(row => (string)row!["command"]!).Distinct());
        (await DaytwoProgram.Run([.. command.Split(' ')[1..], "--yes"])).Good();
        Assert.Equal(before, await Objects());
    }

    [Fact]
    public async Task Record_of_a_tenant_brings_back_nothing_that_does_not_name_its_release()
    {
        await Install("victim");
        await Kubectl.Succeeds("create", "namespace", "tenant");
        var record = JsonNode.Parse(await Kubectl.Succeeds("get", "secret/sh.helm.release.v1.victim.v1", "-n", _name, "-o", "json"))!;
        record["metadata"] = new JsonObject { ["name"] = "sh.helm.release.v1.victim.v1", ["namespace"] = "tenant" };
        await cluster.Apply(record.ToJsonString());
        await Uninstall("continuous");
        await Kubectl.Succeeds("delete", "secret/sh.helm.release.v1.victim.v1", "-n", "tenant");

        var report = JsonNode.Parse((await Recover("continuous", "release/victim", "-n", "tenant", "-o", "json")).Good())!;

        Assert.Equal(["namespaces", "secrets"], report["objects"]!.AsArray().Select(row => (string)row!["resource"]!));
    }

    [Fact]
    public async Task Uninstalling_a_copy_changes_nothing_of_the_original()
    {
        await Install("copied");
        await cluster.Store("snapshots");
        var before = await Objects();

        var plan = (await Recover("snapshots", $"namespace/{_name}", "--into", "copied-old")).Good();
        await Helm.Require(cluster.Kubeconfig).Run("uninstall", _name, "-n", "copied-old");

        Assert.Equal(before, await Objects());
        Assert.Contains("Helm would change and delete the original's objects", plan, StringComparison.Ordinal);
        var copy = await Kubectl.Succeeds("get", "deployment/gate", "secret/login", "-n", "copied-old", "-o", "yaml");
        Assert.DoesNotContain("meta.helm.sh", copy, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Copy_of_a_release_names_what_is_outside_of_its_namespace()
    {
        await Install("spread");
        await cluster.Store("snapshots");

        var said = (await Recover("snapshots", $"release/{_name}", "-n", _name, "--into", "spread-old")).Good();

        Assert.Matches("outside of the release's namespace, and not copied: .*clusterroles.rbac.authorization.k8s.io/spread", said);
    }

    private async Task Install(string name, params string[] options)
    {
        _name = name;
        Helm.Require();
        await cluster.Start();
        (await RunHelm(["install", name, Chart, "--create-namespace", .. options])).Good();
        await Kubectl.Succeeds("wait", "--for=condition=Established", $"crd/routes.{name}.example.com");
    }

    private async Task Uninstall(string backup, params string[] options)
    {
        await cluster.Store(backup);
        (await RunHelm(["uninstall", _name, .. options])).Good();
        await Kubectl.Succeeds("wait", "--for=delete", $"crd/routes.{_name}.example.com", "--timeout=60s");
        await Eventually.True(async () => await Kubectl.Succeeds("get", "replicasets,pods", "-n", _name, "-o", "name") == "");
        await cluster.Store(backup);
    }

    /// <summary>The names of the release's objects, and the status of its records.</summary>
    private async Task<string> Objects()
    {
        const string Columns = "custom-columns=KIND:.kind,NAME:.metadata.name,STATUS:.metadata.labels.status";
        string[] others = [$"clusterrole/{_name}", $"clusterrolebinding/{_name}", $"validatingwebhookconfiguration/{_name}", $"role/{_name}-leader"];
        return await Kubectl.Succeeds("get", "deployments,services,secrets,configmaps", "-n", _name, "-o", Columns)
            + await Kubectl.Succeeds(["get", .. others, $"crd/routes.{_name}.example.com", "-n", "kube-system", "-o", Columns]);
    }

    private Task<string> Image() =>
        Kubectl.Succeeds("get", "deployment/gate", "-n", _name, "-o", "jsonpath={.spec.template.spec.containers[0].image}");

    private Task<ProcessResult> RunHelm(params string[] words) => Helm.Require(cluster.Kubeconfig).Run([.. words, "-n", _name]);

    private Task<ProcessResult> Recover(string backup, params string[] words) => cluster.Backup(["recover", .. words, "--backup", backup, "--yes"]);
}
