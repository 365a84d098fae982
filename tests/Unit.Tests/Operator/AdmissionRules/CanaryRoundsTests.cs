using System.Threading.Channels;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.AdmissionRules.Canary;
using Daytwo.Operator.AdmissionRules.Observation;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Operator.AdmissionRules;

public sealed class CanaryRoundsTests : IAsyncDisposable
{
    private readonly Channel<Round> _begun = Channel.CreateUnbounded<Round>();
    private readonly Channel<string> _answered = Channel.CreateUnbounded<string>();
    private readonly CancellationTokenSource _stop = new();
    private readonly CanaryRounds _rounds;
    private readonly Task _running;

    public CanaryRoundsTests()
    {
        _rounds = new CanaryRounds(Ask, TimeProvider.System, NullLogger.Instance);
        _running = _rounds.Run(rule => _answered.Writer.TryWrite(rule), _stop.Token);
    }

    [Fact]
    public async Task Rules_that_come_during_a_round_share_the_next_one()
    {
        Join("a");
        var first = await Next(_begun);
        Join("b");
        Join("c");

        first.End.SetResult(null);

        Assert.Equal(("a", "b c"), (first.Uids, (await Next(_begun)).Uids));
        Assert.Equal("a", await Next(_answered));
        Assert.Equal((false, true, true), (_rounds.IsWaiting("a"), _rounds.IsWaiting("b"), _rounds.IsWaiting("c")));
    }

    [Fact]
    public async Task Round_that_is_refused_or_breaks_is_repeated_and_answers_no_rule()
    {
        Join("a");

        (await Next(_begun)).End.SetResult(new ApiError(ApiErrorKind.Forbidden, 403, "Forbidden", "no", [], null));
        (await Next(_begun)).End.SetException(new IOException("the connection broke"));
        var third = await Next(_begun);

        Assert.False(_answered.Reader.TryPeek(out _));
        third.End.SetResult(null);
        Assert.Equal("a", await Next(_answered));
    }

    [Fact]
    public async Task Workers_wait_for_the_first_round_and_not_for_its_repetitions()
    {
        Join("a");
        var first = await Next(_begun);
        Assert.False(_rounds.FirstRound.IsCompleted);

        first.End.SetException(new IOException("the connection broke"));
        await Next(_begun);

        Assert.True(_rounds.FirstRound.IsCompletedSuccessfully);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running;
        _stop.Dispose();
    }

    private static ValueTask<T> Next<T>(Channel<T> channel) => channel.Reader.ReadAsync(TestContext.Current.CancellationToken);

    private void Join(string rule) => _rounds.Join(rule, [new ObjectState(rule, 1)]);

    private Task<ApiError?> Ask(IEnumerable<ObjectState> states, CancellationToken ct)
    {
        var round = new Round(string.Join(' ', states.Select(state => state.Uid).Order(StringComparer.Ordinal)), new());
        _begun.Writer.TryWrite(round);
        return round.End.Task.WaitAsync(ct);
    }

    private sealed record Round(string Uids, TaskCompletionSource<ApiError?> End);
}
