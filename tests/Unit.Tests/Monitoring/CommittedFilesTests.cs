using Daytwo.MonitoringGen;

namespace Daytwo.Unit.Tests.Monitoring;

public sealed class CommittedFilesTests
{
    private const string Remedy = "run: dotnet run --project tools MonitoringGen config/monitoring";

    [Fact]
    public void Committed_files_are_what_the_topics_generate()
    {
        foreach (var (file, text) in MonitoringFiles.All())
        {
            var path = Repository.Path("config", "monitoring", file);
            Assert.True(File.Exists(path), $"{path} is missing; {Remedy}");
            Assert.True(File.ReadAllText(path) == text, $"{path} differs from what the topics generate; {Remedy}");
        }
    }

    [Fact]
    public void Every_alert_has_a_heading_that_it_links_to()
    {
        var headings = File.ReadLines(Repository.Path(MonitoringFiles.Runbook.Split('/'))).Where(line => line.StartsWith('#'));

        Assert.Empty(Topic.All.SelectMany(topic => topic.Alerts).Select(alert => "### " + alert.Name).Except(headings));
    }
}
