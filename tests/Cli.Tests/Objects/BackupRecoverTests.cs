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

    private Task<Ran> Recover(string file, params string[] words) =>
        DaytwoProgram.Run(["backup", "recover", "--file", file, "--kubeconfig", Kubeconfig, "-n", "shop", .. words]);
}
