using System.Net;
using System.Text.Json.Nodes;
using Daytwo.Cli;
using Daytwo.Embedded;
using Daytwo.Embedded.Http;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.LocalCluster;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Objects;

public sealed class BackupRecoverTests : IAsyncLifetime
{
    private const string Staging = "{apiVersion: v1, kind: Namespace, metadata: {name: staging}}";

    private readonly SavedFile _file = new();
    private readonly ScratchFolder _folder = new();
    private readonly EmbeddedApi _api = new(new EmbeddedApiOptions());
    private EmbeddedServer? _server;

    private string Kubeconfig => Path.Combine(_folder.Path, "kubeconfig");

    private KubernetesClient Client => new(new EmbeddedApiTransport(_api));

    public async ValueTask InitializeAsync() => _server = await EmbeddedServer.Start(
        _api, new EmbeddedServerOptions { Listen = new IPEndPoint(IPAddress.Loopback, 0), KubeconfigFile = Kubeconfig }, default);

    public async ValueTask DisposeAsync()
    {
        await _server!.DisposeAsync();
        _api.Dispose();
        _folder.Dispose();
        _file.Dispose();
    }

    [Theory]
    [InlineData("table")]
    [InlineData("json")]
    public async Task Unsigned_snapshot_is_called_so_before_the_question(string format)
    {
        var ran = await Recover(_file.Path, "cm/settings", "-o", format);

        Assert.Matches(@"(?s)create +configmaps/settings.*\nunsigned: .*Type yes to continue", ran.Output + ran.Error);
    }

    [Fact]
    public async Task Report_says_whether_the_snapshot_is_signed() =>
        Assert.False((bool?)JsonNode.Parse((await Recover(_file.Path, "cm/settings", "--dry-run", "-o", "json")).Output)!["signed"]);

    [Fact]
    public async Task Object_that_is_stored_under_the_name_of_another_is_not_created()
    {
        var ran = await Recover(_file.Path, "cm/old", "--yes");

        Assert.Matches("impossible +configmaps/old +shop +its stored value is another object, ConfigMap settings", ran.Output);
        Assert.DoesNotContain("configmaps/old: created", ran.Output, StringComparison.Ordinal);

        var again = await Recover(_file.Path, "cm/old", "--yes");
        Assert.DoesNotContain("Nothing is missing", again.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_the_key_of_a_secret_nothing_is_written_and_the_command_that_works_is_printed()
    {
        var ran = await Recover(_file.Path, "cm/settings", "secret/db", "--yes");

        Assert.Equal(ExitCode.Failed, ran.Code);
        Assert.EndsWith("-n shop cm/settings secret/db --yes --spec cluster.yaml\n", ran.Output, StringComparison.Ordinal);
        Assert.Matches("create +namespaces/shop", (await Recover(_file.Path, "cm/settings", "--dry-run")).Output);
    }

    [Fact]
    public async Task What_is_not_back_is_in_the_last_line_and_in_the_report()
    {
        var ran = await Recover(_file.Path, "cm/settings", "cm/old", "--yes");

        Assert.Equal(ExitCode.Failed, ran.Code);
        Assert.Contains("1 MISSING: configmaps/old.", ran.Output.TrimEnd().Split('\n')[^1], StringComparison.Ordinal);
        var report = JsonNode.Parse((await Recover(_file.Path, "cm/settings", "cm/old", "--yes", "-o", "json")).Output)!;
        Assert.False((bool)report["complete"]!);
        Assert.Equal("Missing", (string)report["objects"]!.AsArray().Single(row => (string)row!["name"]! == "old")!["result"]!);
    }

    [Theory]
    [InlineData("recover")]
    [InlineData("diff")]
    public async Task Name_that_matches_nothing_is_an_error(string verb)
    {
        var ran = await DaytwoProgram.Run(
            "backup", verb, "--file", _file.Path, "--kubeconfig", Kubeconfig, "-n", "shop", "cm/settings", "cm/typo");

        Assert.Equal((ExitCode.NotFound, ""), (ran.Code, ran.Output));
        Assert.Contains("cm/typo -n shop", ran.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--yes"), InlineData("--dry-run"), InlineData("--yes --overwrite")]
    public async Task Copy_is_not_written_into_a_namespace_that_is_in_use(string options)
    {
        await Apply(Staging);
        await Apply("{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: staging}}");

        var ran = await Copy(options.Split(' '));

        Assert.Contains("--into: the namespace staging is no copy of shop, and has secrets/login", ran.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Usage, ran.Code);
        Assert.Null(await Settings());
    }

    [Fact]
    public async Task Consent_to_write_into_a_namespace_in_use_holds_for_one_run()
    {
        await Apply(Staging);
        await Apply("{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: staging}}");

        Assert.Equal(ExitCode.Success, (await Copy("--yes", "--merge")).Code);

        Assert.NotNull(await Settings());
        Assert.Equal(ExitCode.Usage, (await Copy("--yes")).Code);
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public async Task Copy_into_a_new_or_empty_namespace_can_be_continued_but_not_by_that_of_another(bool exists)
    {
        using var two = new SavedFile(
            ("configmaps/default/other", """{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "other"}}"""),
            ("configmaps/shop/rest", """{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "rest"}}"""));
        if (exists)
        {
            await Apply(Staging);
            await Apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: staging}}");
        }

        var first = await Copy("--yes");
        var second = await Recover(two.Path, "cm/settings", "cm/rest", "--into", "staging", "--yes");
        var foreign = await DaytwoProgram.Run(
            "backup", "recover", "--file", two.Path, "--kubeconfig", Kubeconfig, "-n", "default", "cm/other", "--into", "staging", "--yes");

        Assert.All([first, second], ran => Assert.True(ran.Code == 0, ran.Output + ran.Error));
        Assert.Contains("is no copy of default", foreign.Error, StringComparison.Ordinal);
    }

    private Task<Ran> Copy(params string[] words) => Recover(_file.Path, ["cm/settings", "--into", "staging", .. words]);

    private async Task Apply(string yaml) =>
        await new ManifestWriter(Client, [Namespace.Resource.Type, Secret.Resource.Type, ConfigMap.Resource.Type], "test")
            .Apply(yaml, "the object", default);

    private async Task<ConfigMap?> Settings() => (await Client.Get(ConfigMap.Resource, "staging", "settings", default)).OrNull();

    private Task<Ran> Recover(string file, params string[] words) =>
        DaytwoProgram.Run(["backup", "recover", "--file", file, "--kubeconfig", Kubeconfig, "-n", "shop", .. words]);
}
