using System.Net;
using System.Text.Json.Nodes;
using Daytwo.Cli.Tests.Support;
using Daytwo.Embedded;
using Daytwo.Embedded.Http;
using Daytwo.LocalCluster;

namespace Daytwo.Cli.Tests.Objects;

public sealed class BackupRecoverTests : IAsyncLifetime
{
    private readonly SavedFile _file = new();
    private readonly ScratchFolder _folder = new();
    private readonly EmbeddedApi _api = new(new EmbeddedApiOptions());
    private EmbeddedServer? _server;

    private string Kubeconfig => Path.Combine(_folder.Path, "kubeconfig");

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

    private Task<Ran> Recover(string file, params string[] words) =>
        DaytwoProgram.Run(["backup", "recover", "--file", file, "--kubeconfig", Kubeconfig, "-n", "shop", .. words]);
}
