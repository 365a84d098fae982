using System.Text.Json.Nodes;
using Daytwo.Crds;

namespace Daytwo.Cluster.Tests.Crds;

/// <summary>No operator runs here, so the tests report in its place. <c>EtcdBackupTests</c> runs the example with one.</summary>
public sealed class CSharpExampleTests(InstalledKinds kinds)
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public void Page_shows_only_code_of_the_example()
    {
        var example = Unindented(File.ReadAllText(Repository.Path("tests", "Cluster.Tests", "Crds", "CSharpExample.cs")));
        var blocks = File.ReadAllText(Repository.Path("docs", "reference/csharp.md")).Split("```csharp\n")[1..];

        Assert.NotEmpty(blocks);
        Assert.All(blocks, block => Assert.Contains(Unindented(block.Split("```")[0]), example, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Example_returns_the_snapshot_of_a_complete_backup() =>
        Assert.Equal("taken", await BackUp(ConditionTypes.Complete, """{"id": "1", "snapshot": "taken"}"""));

    [Fact]
    public async Task Example_throws_the_message_of_a_failed_backup()
    {
        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() => BackUp(ConditionTypes.Failed, lastSuccess: "null"));

        Assert.Equal("example: as reported", failure.Message);
    }

    [Fact]
    public async Task Records_of_Crds_work_without_the_typed_classes()
    {
        var installation = await kinds.Get();
        using var kubernetes = installation.OfficialClient();

        var backup = await CSharpExample.CreateFromJson(kubernetes, "example-json", CSharpExample.Spec(), Ct);

        await installation.Delete("example-json");
        Assert.Equal("example-json", backup.Metadata.Name);
        Assert.Equal("etcd-backups", backup.Spec.Store.S3?.Bucket);
    }

    private static string Unindented(string text) => string.Join('\n', text.Trim().Split('\n').Select(line => line.Trim()));

    private async Task<string> BackUp(string condition, string lastSuccess)
    {
        var installation = await kinds.Get();
        using var kubernetes = installation.OfficialClient();
        var status = JsonNode.Parse($$"""
            {"lastSuccess": {{lastSuccess}}, "conditions": [
              {"type": "{{condition}}", "status": "True", "reason": "Test", "message": "as reported",
               "lastTransitionTime": "2026-03-01T12:00:00Z"}]}
            """)!;
        try
        {
            var snapshot = CSharpExample.BackUp(kubernetes, "example", CSharpExample.Spec(), Ct);
            var report = await Eventually.Last(
                () => installation.Report("etcdbackups", "example", status), answer => answer.Code != 404 || snapshot.IsCompleted);
            Assert.True(report.Accepted || snapshot.IsCompleted, report.Message);
            return await Eventually.Within(snapshot);
        }
        finally
        {
            await installation.Delete("example");
        }
    }
}
