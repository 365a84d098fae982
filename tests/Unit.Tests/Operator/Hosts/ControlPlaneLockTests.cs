using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Operator.Hosts;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Operator.Hosts;

public sealed class ControlPlaneLockTests : IAsyncDisposable
{
    private readonly FakeTimeProvider _clock = new(Given.Now);
    private readonly SweptCluster _cluster;
    private readonly ControlPlaneLock _lock;

    public ControlPlaneLockTests()
    {
        _cluster = new SweptCluster(_clock);
        _cluster.Install();
        _lock = LockOn(_cluster.Client);
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Right_is_held_for_one_owner_who_may_ask_again()
    {
        Assert.False(_lock.IsHeldFor("first"));

        Assert.Null(await Take("first"));
        Assert.Null(await Take("first"));
        Assert.Contains("first", await Take("second"), StringComparison.Ordinal);

        Assert.Equal((true, false, _lock.Identity), (_lock.IsHeldFor("first"), _lock.IsHeldFor("second"), _cluster.LeaseHolder));
    }

    [Theory, InlineData("first", null), InlineData("second", "upgrades")]
    public async Task Only_its_owner_gives_the_right_back(string releasing, string? holder)
    {
        await Take("first");

        await _lock.Release(releasing);

        Assert.Equal((holder is not null, holder), (_lock.IsHeldFor("first"), _cluster.LeaseHolder));
        Assert.Equal(holder is null, await Take("second") is null);
    }

    [Fact]
    public async Task Lease_of_another_program_stays_with_it_and_its_holder_is_named()
    {
        _cluster.GiveLease("ann");

        Assert.Contains("'ann'", await AfterTimeout(Take("first")), StringComparison.Ordinal);
        Assert.False(_lock.IsHeldFor("first"));

        await _lock.Release("first");
        Assert.Equal("ann", _cluster.LeaseHolder);
    }

    [Fact]
    public async Task Lease_that_cannot_be_written_gives_no_right()
    {
        var api = new CannedApi(request =>
            request.Method == HttpMethod.Get ? CannedApi.Refusal(404, "NotFound") : CannedApi.Refusal(403, "Forbidden"));
        await using var refused = LockOn(new KubernetesClient(api));

        Assert.Contains(Kinds.ControlPlaneLease, await AfterTimeout(refused.Take("first", Ct)), StringComparison.Ordinal);
        Assert.False(refused.IsHeldFor("first"));
    }

    [Theory, InlineData("first"), InlineData("second")]
    public async Task Right_that_was_lost_is_taken_anew(string next)
    {
        await Take("first");
        _cluster.GiveLease("ann");
        await Eventually.True(() =>
        {
            _clock.Advance(TimeSpan.FromSeconds(2));
            return !_lock.IsHeldFor("first");
        });
        _cluster.GiveLease("");

        Assert.Null(await Take(next));

        Assert.Equal((true, "upgrades"), (_lock.IsHeldFor(next), _cluster.LeaseHolder));
    }

    public async ValueTask DisposeAsync()
    {
        await _lock.DisposeAsync();
        _cluster.Dispose();
    }

    private ControlPlaneLock LockOn(KubernetesClient client) =>
        new(client, "upgrades", new RuntimeServices(_clock, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance));

    private Task<string?> Take(string owner) => Eventually.Within(_lock.Take(owner, Ct));

    private Task<string?> AfterTimeout(Task<string?> taking)
    {
        _clock.Advance(TimeSpan.FromSeconds(5));
        return Eventually.Within(taking);
    }
}
