using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.EtcdBackups.Operations;
using Daytwo.Runtime;
using Daytwo.Runtime.Election;
using Daytwo.Runtime.Machines;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Operations;

public sealed class AttemptsTests : IDisposable
{
    private static readonly ObjectKey Key = new("nightly");
    private readonly TaskCompletionSource<RunOutcome> _first = new();
    private readonly Attempts _attempts = new(
        TimeProvider.System, LeaderFence.Open(new MonotonicClock(TimeProvider.System)), NullLogger.Instance);
    private readonly SemaphoreSlim _changed = new(0);
    private int _started;

    public AttemptsTests() => _attempts.Changed = _ => _changed.Release();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose() => _changed.Dispose();

    [Fact]
    public async Task Same_attempt_starts_once()
    {
        Assert.True(Start("run-1", 1));
        Assert.True(Start("run-1", 1));
        _first.SetResult(new RunOutcome.Failed("X", "x"));
        await _changed.WaitAsync(Ct);

        Assert.Equal(1, _started);
        Assert.True(Start("run-1", 1));
        Assert.Equal(new RunOutcome.Failed("X", "x"), _attempts.Look("uid")!.Outcome);
    }

    [Fact]
    public void Second_attempt_waits_for_the_first_to_end()
    {
        Assert.True(Start("run-1", 1));
        Assert.False(Start("run-1", 2));
        Assert.False(Start("run-2", 1));
    }

    [Fact]
    public async Task Cancelled_attempt_fails_with_the_given_reason()
    {
        Start("run-1", 1, ct => Task.Delay(Timeout.Infinite, ct));
        _attempts.Cancel("uid", "run-1", "DeadlineExceeded", "too long");
        await _changed.WaitAsync(Ct);

        Assert.Equal(new RunOutcome.Failed("DeadlineExceeded", "too long"), _attempts.Look("uid")!.Outcome);
    }

    [Fact]
    public async Task Attempt_that_throws_has_failed_and_blocks_nothing()
    {
        Start("run-1", 1, _ => throw new InvalidOperationException("a bug"));
        await _changed.WaitAsync(Ct);

        Assert.Equal(new RunOutcome.Failed("InternalError", "a bug"), _attempts.Look("uid")!.Outcome);
        Assert.True(Start("run-1", 2));
    }

    [Fact]
    public async Task Nothing_runs_after_the_end_and_nothing_starts()
    {
        Start("run-1", 1, ct => Task.Delay(Timeout.Infinite, ct));
        await _attempts.End();

        Assert.False(_attempts.Look("uid")!.IsRunning);
        Assert.False(Start("run-1", 2));
    }

    [Fact]
    public void Nothing_starts_without_leadership()
    {
        var follower = new Attempts(TimeProvider.System, new LeaderFence(new MonotonicClock(TimeProvider.System)), NullLogger.Instance);

        Assert.False(follower.Start(Key, "uid", "run-1", 1, (_, _) => _first.Task));
    }

    [Fact]
    public async Task New_object_with_the_same_name_inherits_nothing()
    {
        Start("run-1", 1, ct => Task.Delay(Timeout.Infinite, ct));
        _attempts.Forget(Key, exceptUid: "uid-2");
        await _changed.WaitAsync(Ct);

        Assert.Null(_attempts.Look("uid"));
        Assert.True(_attempts.Start(Key, "uid-2", "run-1", 1, (_, _) => _first.Task));
    }

    private bool Start(string id, int number, Func<CancellationToken, Task>? work = null) =>
        _attempts.Start(Key, "uid", id, number, async (_, ct) =>
        {
            Interlocked.Increment(ref _started);
            if (work is not null)
            {
                await work(ct);
            }

            return await _first.Task;
        });
}
