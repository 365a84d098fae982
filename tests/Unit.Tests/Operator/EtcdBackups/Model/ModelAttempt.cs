using Daytwo.Backup;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Model;

/// <summary>An attempt under way in the model.</summary>
internal sealed class ModelAttempt
{
    public required string Id { get; init; }

    public required int Number { get; init; }

    /// <summary>By the clock that does not jump.</summary>
    public required TimeSpan StartedAt { get; init; }

    public required DateTimeOffset Begun { get; init; }

    public DateTimeOffset? ScheduledAt { get; init; }

    public RunOutcome? Outcome { get; set; }

    public Effect.CancelRun? Cancelled { get; set; }

    /// <summary>By the clock that does not jump.</summary>
    public TimeSpan CancelledAt { get; set; }

    public BackupProgress? Progress { get; set; }

    public RunAttempt Seen(TimeSpan clock) =>
        new(Id, Number, clock - StartedAt, Progress, Outcome, Cancelled is null ? null : clock - CancelledAt);
}
