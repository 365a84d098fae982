using Daytwo.Backup;

namespace Daytwo.Operator.EtcdBackups.Observation;

/// <summary>One attempt of a run, in this process. Times are measured by a clock that does not jump.</summary>
/// <param name="Id">The run's id.</param>
/// <param name="Number">The attempt, from 1.</param>
/// <param name="Elapsed">How long it has been running.</param>
/// <param name="Progress">The latest report; null before the first.</param>
/// <param name="Outcome">How it ended; null while it runs.</param>
/// <param name="CancellingFor">How long ago it was cancelled; null when it was not.</param>
internal sealed record RunAttempt(
    string Id, int Number, TimeSpan Elapsed, BackupProgress? Progress, RunOutcome? Outcome, TimeSpan? CancellingFor)
{
    public bool IsRunning => Outcome is null;

    public bool Cancelling => CancellingFor is not null;
}

/// <summary>How an attempt ended.</summary>
internal abstract record RunOutcome
{
    private RunOutcome()
    {
    }

    /// <param name="Snapshot">The copy that the store now holds.</param>
    /// <param name="Duration">How long the attempt took.</param>
    /// <param name="Concern">A problem with the source that did not stop the backup, and what to do; null when there is none.</param>
    public sealed record Succeeded(StoredSnapshot Snapshot, TimeSpan Duration, string? Concern = null) : RunOutcome
    {
        /// <summary>Of the snapshot; null when only the store says what it is.</summary>
        public string? Sha256 { get; init; }

        public SnapshotLock Lock { get; init; }
    }

    /// <param name="Reason">A reason of conditions.</param>
    /// <param name="Message">What failed, where, and what to do.</param>
    /// <param name="Final">Whether another attempt of this run cannot succeed.</param>
    public sealed record Failed(string Reason, string Message, bool Final = false) : RunOutcome;
}

/// <summary>What became of the lock that a spec asks for.</summary>
internal enum SnapshotLock
{
    NotWanted,
    Enforced,

    /// <summary>The store took the snapshot, but has no locks.</summary>
    Ignored,

    /// <summary>The store does not tell whether it has locks.</summary>
    Unknown,
}
