using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.EtcdBackups.Operations;
using Daytwo.Operator.Receivers;
using Daytwo.Runtime;
using Daytwo.Runtime.Election;
using Daytwo.Runtime.Machines;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Operations;

public sealed class PingsTests
{
    private static readonly ObjectKey Key = new("", "nightly");
    private static readonly PingCall First = new("run", 1);
    private static readonly MonotonicClock Clock = new(TimeProvider.System);

    [Fact]
    public async Task Call_runs_in_the_background_one_at_a_time_and_reports_its_end()
    {
        var (answer, changed) = (new TaskCompletionSource<ReceiverFailure?>(), new TaskCompletionSource<ObjectKey>());
        using var pings = new Pings(LeaderFence.Open(Clock)) { Changed = changed.SetResult };

        Assert.True(pings.Start(Key, "uid", First, _ => answer.Task));
        Assert.False(pings.Start(Key, "uid", new PingCall("run", 2), _ => answer.Task));
        Assert.Equal(First, pings.Look("uid"));
        answer.SetResult(ReceiverFailure.Rejected);

        Assert.Equal(Key, await changed.Task);
        Assert.Equal(First with { HasEnded = true, Failure = ReceiverFailure.Rejected }, pings.Look("uid"));
        pings.Forget(Key, null);
        Assert.Null(pings.Look("uid"));
    }

    [Fact]
    public async Task Call_that_hangs_ends_with_the_leadership_and_has_no_result()
    {
        using var pings = new Pings(LeaderFence.Open(Clock));
        pings.Start(Key, "uid", First, new TaskCompletionSource<ReceiverFailure?>().Task.WaitAsync);

        await pings.End();

        Assert.Equal(First, pings.Look("uid"));
        Assert.False(pings.Start(Key, "other", First, _ => Task.FromResult<ReceiverFailure?>(null)));
    }

    [Fact]
    public void Process_that_does_not_lead_calls_nothing()
    {
        using var pings = new Pings(new LeaderFence(Clock));

        Assert.False(pings.Start(Key, "uid", First, _ => Task.FromResult<ReceiverFailure?>(null)));
    }
}
