using System.Text;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.LocalCluster;
using Daytwo.Tests.Support.Receiving;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Backups;

/// <summary>Whoever writes an EtcdBackup chooses its endpoint. Without a Secret, the user's own credentials would sign for that.</summary>
[Collection(ChangedEnvironment.Collection)]
public sealed class OwnCredentialsTests : IDisposable
{
    private readonly ChangedEnvironment _environment = new(("AWS_ACCESS_KEY_ID", "key"), ("AWS_SECRET_ACCESS_KEY", "secret"));

    public void Dispose() => _environment.Dispose();

    [Theory]
    [InlineData("no", 1), InlineData(null, 2)]
    public async Task Endpoint_of_a_backup_gets_no_request_unless_the_user_agrees(string? answer, int code)
    {
        await using var server = new LoopbackReceiver { Answer = LoopbackReceiver.Http(403, "") };

        var ran = await List(server.Url, answer);

        Assert.Empty(server.Requests);
        Assert.Equal(code, ran.Code);
        Assert.Contains($"--s3-endpoint {server.Url}", ran.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("yes", false, "Type yes")]
    [InlineData(null, true, "^daytwo: s3://")]
    [InlineData("no", true, "^daytwo: s3://")]
    public async Task Endpoint_that_the_user_confirms_or_names_is_asked(string? answer, bool namesEndpoint, string said)
    {
        await using var server = new LoopbackReceiver { Answer = LoopbackReceiver.Http(403, "") };

        var ran = await List(server.Url, answer, namesEndpoint ? ["--s3-endpoint", server.Url] : []);

        Assert.NotEmpty(server.Requests);
        Assert.Matches(said, ran.Error);
    }

    /// <param name="answer">What the user types; null without a terminal.</param>
    private static async Task<Ran> List(string endpoint, string? answer, params string[] options)
    {
        var backup = $$"""
            {"metadata": {"name": "prod"}, "spec": {"store": {"s3": {"bucket": "backups", "region": "us-east-1", "endpoint": "{{endpoint}}"} } } }
            """;
        var api = new CannedApi(_ => (200, $$"""{"items": [{{backup}}]}"""));
        using var folder = new ScratchFolder();
        await File.WriteAllTextAsync(
            folder.Path + "/kubeconfig",
            "{current-context: a, clusters: [{name: a, cluster: {server: 'https://127.0.0.1:1'}}], contexts: [{name: a, context: {cluster: a}}]}");
        using var error = new StringWriter();
        using var input = new MemoryStream(Encoding.UTF8.GetBytes(answer + "\n"));
        var around = DaytwoProgram.Surroundings(TextWriter.Null, error) with
        {
            Api = (_, _) => new ApiLink(api),
            Input = input,
            CanAsk = answer is not null,
        };
        var code = await CommandRun.Invoke(["backup", "list", "--kubeconfig", folder.Path + "/kubeconfig", .. options], around);
        return new Ran(code, "", error.ToString());
    }
}
