using System.Diagnostics;
using Daytwo.MonitoringGen;
using Daytwo.Tests.Support.RealPrograms;

namespace Daytwo.Unit.Tests.Monitoring;

/// <summary>The committed rules, as Prometheus' own tool reads them.</summary>
public sealed class AlertTests
{
    private static readonly string Cases = Repository.Path("tests", "Unit.Tests", "Monitoring", "alerts.yaml");

    [Fact]
    public Task Rules_are_valid() => Promtool("check", "rules", "--lint-fatal", Repository.Path("config", "monitoring", "rules.yaml"));

    [Fact]
    public Task Alerts_fire_when_they_should_and_no_others() => Promtool("test", "rules", Cases);

    [Fact]
    public async Task Every_alert_has_a_case()
    {
        var cases = await File.ReadAllTextAsync(Cases, TestContext.Current.CancellationToken);

        Assert.All(
            Topic.All.SelectMany(topic => topic.Alerts),
            alert => Assert.Contains($"alertname=\"{alert.Name}\"", cases, StringComparison.Ordinal));
    }

    private static async Task Promtool(params string[] arguments)
    {
        var program = Programs.Require("promtool");
        using var process = Process.Start(
            new ProcessStartInfo(program.Path, arguments) { RedirectStandardOutput = true, RedirectStandardError = true })!;
        var said = await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.True(process.ExitCode == 0, string.Concat(said));
    }
}
