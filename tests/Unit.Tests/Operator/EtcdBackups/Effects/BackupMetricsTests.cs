using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Runtime.Metrics;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Effects;

public sealed class BackupMetricsTests
{
    private readonly MetricsRegistry _registry = new();
    private readonly BackupMetrics _metrics;

    public BackupMetricsTests() => _metrics = new BackupMetrics(_registry, TimeProvider.System);

    [Fact]
    public void Rpo_metric_follows_the_condition()
    {
        Assert.Equal(
            [" 1", " 0", null, " 1", null],
            new[] { "True", "False", "Unknown", "True", null }.Select(condition =>
            {
                _metrics.Show("nightly", Status(condition));
                return Value("rpo_met{name=\"nightly\"}");
            }));
    }

    [Theory]
    [InlineData("True", " 1")]
    [InlineData("False", " 0")]
    [InlineData("Unknown", " 0")]
    public void What_is_not_known_to_be_ready_is_not(string condition, string metric)
    {
        Condition[] conditions = [.. new[] { "Ready", "Degraded" }.Select(
            type => new Condition { Type = type, Status = condition, Reason = "Why", Message = "because" })];

        _metrics.Show("nightly", new EtcdBackupStatus { Conditions = conditions });

        Assert.Equal(metric, Value("ready{name=\"nightly\"}"));
        Assert.Equal(metric, Value("degraded{name=\"nightly\"}"));
    }

    [Fact]
    public void Attempt_is_stuck_that_goes_on_minutes_after_it_was_cancelled()
    {
        var backup = new EtcdBackup { Metadata = new ObjectMeta { Name = "nightly" } };

        Assert.Equal(
            [" 0", " 0", " 1"],
            new int?[] { null, 1, 2 }.Select(minutes =>
            {
                TimeSpan? cancelling = minutes is { } since ? TimeSpan.FromMinutes(since) : null;
                var attempt = new RunAttempt("run", 1, TimeSpan.FromHours(1), null, null, cancelling);
                _metrics.Show(new Seen(backup, [], Prerequisites.Met, attempt, StoreView.Unknown));
                return Value("attempt_stuck{name=\"nightly\"}");
            }));
    }

    [Fact]
    public void Deleted_object_leaves_no_metrics()
    {
        var failed = Status("False") with { LastRun = new LastRun { Id = "run", Result = RunResult.Failed, Reason = "StoreFull" } };
        _metrics.Show("nightly", failed);
        _metrics.Count("nightly", Status("False") with { CurrentRun = new CurrentRun { Id = "run" } }, failed);
        Assert.Equal(" 1", Value("failures_total{name=\"nightly\",reason=\"StoreFull\"}"));

        _metrics.Forget("nightly");

        Assert.DoesNotContain("nightly", _registry.ToText(), StringComparison.Ordinal);
    }

    private static EtcdBackupStatus Status(string? rpoMet) => new()
    {
        Conditions = rpoMet is null ? [] : [new Condition { Type = "RPOMet", Status = rpoMet, Reason = "Why", Message = "because" }],
        LastSuccess = new LastSuccess { Revision = 7, StartedAt = DateTimeOffset.UnixEpoch, VerifiedAt = DateTimeOffset.UnixEpoch },
    };

    /// <summary>The rest of the line that starts with a metric; null when there is none.</summary>
    private string? Value(string metric) =>
        _registry
            .ToText()
            .Split('\n')
            .FirstOrDefault(l => l.StartsWith("daytwo_etcdbackup_" + metric, StringComparison.Ordinal))
            ?.Split('}')[1];
}
