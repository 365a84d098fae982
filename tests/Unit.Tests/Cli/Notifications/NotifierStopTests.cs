using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Operator.Receivers;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Daytwo.Status.Notifications;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Cli.Notifications;

/// <summary>The operator is told to stop in the middle of a call.</summary>
public sealed class NotifierStopTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Call_that_ends_in_time_is_recorded_so_that_the_next_leader_does_not_repeat_it() =>
        Assert.Empty((await StopDuringCall(new FakeTimeProvider(), _ => Task.FromResult<ReceiverFailure?>(null))).Queue);

    [Fact]
    public async Task Call_that_hangs_is_left_to_the_next_leader() =>
        Assert.Single((await StopDuringCall(TimeProvider.System, new TaskCompletionSource<ReceiverFailure?>().Task.WaitAsync)).Queue);

    private static async Task<Ledger> StopDuringCall(TimeProvider time, Func<CancellationToken, Task<ReceiverFailure?>> answer)
    {
        using var api = new EmbeddedApi(new EmbeddedApiOptions());
        using var stop = new CancellationTokenSource();
        var store = new LedgerStore(new KubernetesClient(new EmbeddedApiTransport(api)), "default");
        await store.Write(new Ledger([], [new Notification(new ConcernKey("Host", "c1", "Silent"), DateTimeOffset.UnixEpoch)]), Ct);
        var notifier = new ConcernNotifier(
            _ => Task.FromResult(new Look([], IsComplete: true)),
            async (_, ct) =>
            {
                await stop.CancelAsync();
                ct.ThrowIfCancellationRequested();
                return await answer(ct);
            },
            store,
            new RuntimeServices(time, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance));

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => notifier.Run(stop.Token));

        return await store.Read(Ct);
    }
}
