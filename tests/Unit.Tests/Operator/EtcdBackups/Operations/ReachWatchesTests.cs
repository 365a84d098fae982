using System.Threading.Channels;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.EtcdBackups.Operations;
using Daytwo.Runtime;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Operations;

public sealed class ReachWatchesTests : IAsyncDisposable
{
    private static readonly ObjectKey Key = new("yearly");
    private static readonly ReachTarget Target = new("bucket");
    private static readonly Prerequisites Down = new("StoreUnreachable", "connection refused");
    private readonly QuickTime _time = new();
    private readonly Channel<Prerequisites> _reported = Channel.CreateUnbounded<Prerequisites>();
    private readonly ReachWatches _watches;
    private int _checks;

    public ReachWatchesTests()
    {
        _watches = new ReachWatches(_time);
        _watches.Changed = _ => _reported.Writer.TryWrite(_watches.Look("uid", Target).Found!);
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync() => await _watches.End();

    [Fact]
    public async Task Result_is_reported_when_it_changes()
    {
        Start([Prerequisites.Met, Prerequisites.Met, Down, Down, Down, Prerequisites.Met]);

        Assert.Equal([Prerequisites.Met, Down, Prerequisites.Met], [await Next(), await Next(), await Next()]);
    }

    [Fact]
    public async Task Single_failure_among_good_checks_is_not_reported()
    {
        Start([Prerequisites.Met, Down, Prerequisites.Met, Prerequisites.Met, new Prerequisites("SecretMissing", "gone")]);

        Assert.Equal(["", "SecretMissing"], [(await Next()).Reason ?? "", (await Next()).Reason ?? ""]);
    }

    [Fact]
    public async Task Check_without_a_result_changes_nothing()
    {
        Start([null, Prerequisites.Met, null, null, Down, Down]);

        Assert.Equal([Prerequisites.Met, Down], [await Next(), await Next()]);
    }

    [Fact]
    public async Task Check_that_never_returns_is_reported_and_not_started_again()
    {
        _time.AnswersLate = true;
        _watches.Start(Key, "uid", Target, _ =>
        {
            Interlocked.Increment(ref _checks);
            return new TaskCompletionSource<Prerequisites?>().Task;
        });

        Assert.Equal("ReachTimeout", (await Next()).Reason);
        await _time.Waited(5, Ct);
        Assert.Equal(1, _checks);
    }

    [Fact]
    public async Task Another_target_and_another_object_of_the_name_are_unknown_at_first()
    {
        Start([Prerequisites.Met]);
        await Next();

        Assert.Equal(Reach.Unknown, _watches.Look("uid", new ReachTarget("other bucket")));
        Assert.Equal(Reach.Unknown, _watches.Look("other uid", Target));
        _watches.Forget(Key, "other uid");
        Assert.Equal(Reach.Unknown, _watches.Look("uid", Target));
    }

    /// <summary>The last finding goes on.</summary>
    private void Start(Prerequisites?[] findings) => _watches.Start(
        Key, "uid", Target, _ => Task.FromResult(findings[Math.Min(Interlocked.Increment(ref _checks), findings.Length) - 1]));

    private ValueTask<Prerequisites> Next() => _reported.Reader.ReadAsync(Ct);

    /// <summary>
    /// Every wait is over after a moment, save that for an answer, which always comes in time unless the test wants it late.
    /// </summary>
    private sealed class QuickTime : TimeProvider
    {
        private int _waits;

        public bool AnswersLate { get; set; }

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Interlocked.Increment(ref _waits);
            var wait =
                dueTime == Waits.ReachAnswer && !AnswersLate ? Timeout.InfiniteTimeSpan : TimeSpan.FromMilliseconds(dueTime.TotalSeconds);
            return base.CreateTimer(callback, state, wait, period);
        }

        public async Task Waited(int times, CancellationToken ct)
        {
            for (var until = Volatile.Read(ref _waits) + times; Volatile.Read(ref _waits) < until;)
            {
                await Task.Delay(1, ct);
            }
        }
    }
}
