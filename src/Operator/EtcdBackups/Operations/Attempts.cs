using Daytwo.Backup;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Runtime;
using Daytwo.Runtime.Election;
using Microsoft.Extensions.Logging;

namespace Daytwo.Operator.EtcdBackups.Operations;

/// <summary>The attempts that this process runs in the background, the latest of each object by its UID.</summary>
/// <remarks>
/// Guarantees: an object has at most one attempt at a time; to start the same attempt again does nothing; nothing starts without
/// leadership, and nothing runs after <see cref="End"/>. All of this is lost with the process; what must last is in statuses and stores.
/// </remarks>
internal sealed class Attempts(TimeProvider time, LeaderFence fence, ILogger logger)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Attempt> _attempts = new(StringComparer.Ordinal);
    private bool _ended;

    /// <summary>Called on any thread when an object should be reconciled because of progress or an outcome.</summary>
    public Action<ObjectKey> Changed { get; set; } = _ => { };

    public RunAttempt? Look(string uid)
    {
        lock (_gate)
        {
            return _attempts.GetValueOrDefault(uid)?.View(time);
        }
    }

    /// <param name="work">Runs the attempt. Exceptions count as failures.</param>
    /// <returns>False when this process does not lead, or another attempt of the object still runs.</returns>
    public bool Start(
        ObjectKey key, string uid, string id, int number, Func<IProgress<BackupProgress>, CancellationToken, Task<RunOutcome>> work)
    {
        lock (_gate)
        {
            var latest = _attempts.GetValueOrDefault(uid);
            if (latest is not null && latest.Id == id && latest.Number == number)
            {
                return true;
            }

            if (_ended || !fence.IsOpen || latest is { Outcome: null })
            {
                return false;
            }

            latest?.Stop.Dispose();
            var attempt = new Attempt(this, key, id, number, time.GetTimestamp());
            _attempts[uid] = attempt;
            attempt.Work = Task.Run(() => Run(attempt, work));
            return true;
        }
    }

    /// <summary>Cancels an attempt of that run, which then fails with this reason.</summary>
    public void Cancel(string uid, string id, string reason, string message)
    {
        lock (_gate)
        {
            if (_attempts.GetValueOrDefault(uid) is { } attempt && attempt.Id == id)
            {
                Cancel(attempt, reason, message);
            }
        }
    }

    /// <summary>Cancels and forgets the attempts of all objects of that name except one; a null UID excepts none.</summary>
    public void Forget(ObjectKey key, string? exceptUid)
    {
        lock (_gate)
        {
            foreach (var (uid, attempt) in _attempts.Where(a => a.Value.Key == key && a.Key != exceptUid).ToArray())
            {
                Cancel(attempt, Reasons.ObjectDeleted, "The EtcdBackup was deleted.");
                _attempts.Remove(uid);
            }
        }
    }

    /// <summary>Cancels everything for good and waits until nothing runs.</summary>
    public async Task End()
    {
        Attempt[] running;
        lock (_gate)
        {
            _ended = true;
            running = [.. _attempts.Values];
            foreach (var attempt in running)
            {
                Cancel(attempt, Reasons.Interrupted, "The operator stopped, or another replica took over.");
            }
        }

        await Task.WhenAll(running.Select(a => a.Work));
    }

    private async Task Run(Attempt attempt, Func<IProgress<BackupProgress>, CancellationToken, Task<RunOutcome>> work)
    {
        RunOutcome outcome;
        try
        {
            outcome = await work(attempt, attempt.Stop.Token);
        }
        catch (OperationCanceledException) when (attempt.Stop.IsCancellationRequested)
        {
            outcome = attempt.Cancelled ?? new RunOutcome.Failed(Reasons.Interrupted, "The attempt was cancelled.");
        }
        catch (Exception e)
        {
            // Whatever it is, the attempt is over, and the next one must not wait for it.
            var (reason, message) = FailureReasons.Describe(e);
            outcome = new RunOutcome.Failed(reason, message);
            if (reason == FailureReasons.InternalError)
            {
                logger.AttemptCrashed(e, attempt.Key, attempt.Id);
            }
        }

        lock (_gate)
        {
            attempt.Outcome = outcome;
        }

        Changed(attempt.Key);
    }

    private void Cancel(Attempt attempt, string reason, string message)
    {
        if (attempt.Outcome is not null)
        {
            return;
        }

        if (attempt.Cancelled is null)
        {
            (attempt.Cancelled, attempt.CancelledAt) = (new RunOutcome.Failed(reason, message), time.GetTimestamp());
        }

        _ = attempt.Stop.CancelAsync();
    }

    private void Report(Attempt attempt, BackupProgress progress)
    {
        lock (_gate)
        {
            var isNews = attempt.Progress?.Stage != progress.Stage || time.GetElapsedTime(attempt.ReportedAt) >= Waits.Progress;
            attempt.Progress = progress;
            if (!isNews)
            {
                return;
            }

            attempt.ReportedAt = time.GetTimestamp();
        }

        Changed(attempt.Key);
    }

    /// <summary>One attempt. Times are timestamps of the time provider.</summary>
    private sealed class Attempt(Attempts owner, ObjectKey key, string id, int number, long startedAt) : IProgress<BackupProgress>
    {
        public ObjectKey Key { get; } = key;

        public string Id { get; } = id;

        public int Number { get; } = number;

        public CancellationTokenSource Stop { get; } = new();

        public BackupProgress? Progress { get; set; }

        public long ReportedAt { get; set; }

        public RunOutcome? Outcome { get; set; }

        /// <summary>The outcome that it was cancelled with.</summary>
        public RunOutcome.Failed? Cancelled { get; set; }

        public long CancelledAt { get; set; }

        public Task Work { get; set; } = Task.CompletedTask;

        public void Report(BackupProgress value) => owner.Report(this, value);

        public RunAttempt View(TimeProvider time) =>
            new(Id, Number, time.GetElapsedTime(startedAt), Progress, Outcome, Cancelled is null ? null : time.GetElapsedTime(CancelledAt));
    }
}
