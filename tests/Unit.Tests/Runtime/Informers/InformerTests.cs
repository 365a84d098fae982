using Daytwo.Kubernetes;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;
using Daytwo.Unit.Tests.Runtime.Support;

namespace Daytwo.Unit.Tests.Runtime.Informers;

public sealed class InformerTests : IAsyncDisposable
{
    private readonly ManualTime _time = new();
    private readonly ThingApi _api = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly Informer<Thing> _informer;
    private Task _running = Task.CompletedTask;

    public InformerTests() => _informer = new Informer<Thing>(new KubernetesClient(_api), Thing.Resource, TestServices.Create(_time));

    [Fact]
    public async Task Informer_reports_what_exists_then_what_changes()
    {
        _api.Put("a", "1");
        await Start();
        Assert.Equal("1", Value("a"));
        _api.Put("a", "2");
        _api.Put("b", "3");
        await Eventually.True(() => Value("a") == "2" && Value("b") == "3", "both changes seen");
        _api.Delete("a");
        await Eventually.True(() => Value("a") is null, "deletion seen");
    }

    [Fact]
    public async Task Broken_watch_is_resumed_and_misses_nothing()
    {
        await Start();
        _api.Break();
        await Reopened(2);
        _api.Put("a", "1");
        await Eventually.True(() => Value("a") == "1", "change after the break seen");
    }

    [Fact]
    public async Task Expired_version_is_followed_by_a_list_that_finds_what_was_missed()
    {
        _api.Put("gone", "1");
        await Start();
        _api.Refusal = (410, "Expired");
        _api.Break();
        _api.Delete("gone");
        _api.Put("new", "2");
        await Reopened(2);
        _api.Refusal = null;
        await Reopened(3);
        await Eventually.True(() => Value("gone") is null && Value("new") == "2", "both missed changes seen");
    }

    [Fact]
    public async Task Restored_etcd_is_listed_again_although_its_versions_are_lower()
    {
        _api.Put("changed", "new");
        _api.Put("lost", "new");
        await Start();
        _api.Restore(50, ("changed", "old"));
        await _time.AdvanceUntil(() => Value("changed") == "old" && Value("lost") is null, "the restored state seen");
        _api.Put("changed", "newer");
        await _time.AdvanceUntil(() => Value("changed") == "newer", "a change after the restore seen");
    }

    [Fact]
    public async Task Object_of_a_restored_etcd_is_reported_even_when_version_and_generation_are_equal()
    {
        _api.Restore(50, ("a", "before"));
        await Start();
        var changes = new System.Collections.Concurrent.ConcurrentQueue<string>();
        _informer.Subscribe(change => changes.Enqueue($"{change.Before?.Value} {change.After?.Value} {change.AfterGap}"));
        _api.Put("b");
        await Eventually.True(() => Value("b") is not null, "change seen");
        _api.Restore(50, ("a", "after"));
        await _time.AdvanceUntil(() => changes.Contains("before after True"), "the other object under the same version reported");
    }

    [Fact]
    public async Task Informer_that_cannot_follow_says_why_until_it_can_again()
    {
        await Start();
        Assert.Null(_informer.Failure);
        _api.Refusal = (403, "Forbidden");
        _api.Break();
        await _time.AdvanceUntil(
            () =>
            _informer.Failure?.Contains("Forbidden", StringComparison.Ordinal) == true, "the refusal reported");
        _api.Refusal = null;
        await _time.AdvanceUntil(() => _informer.Failure is null, "the failure forgotten");
    }

    [Fact]
    public async Task Subscriber_with_a_bug_does_not_end_the_informer()
    {
        await Start();
        _informer.Subscribe(change => throw new InvalidOperationException("a bug"));
        _api.Put("a", "1");
        await _time.AdvanceUntil(() => _informer.Failure == "a bug", "the bug reported");
        await Reopened(2);
        _api.Put("b", "2");
        await _time.AdvanceUntil(() => Value("b") == "2", "the next change seen");
    }

    [Fact]
    public async Task Silent_watch_is_replaced()
    {
        await Start();
        _api.Mute = true;
        _api.Put("a", "1");
        _time.Advance(TimeSpan.FromMinutes(6));
        _api.Mute = false;
        await Reopened(2);
        _api.Put("a", "2");
        await Eventually.True(() => Value("a") == "2", "change seen by the new watch");
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Eventually.Within(_running);
        _stop.Dispose();
    }

    private async Task Start()
    {
        _running = _informer.Run(_stop.Token);
        await Eventually.Within(_informer.WaitForSync(CancellationToken.None));
    }

    /// <summary>Lets back-offs pass until that many watches were opened.</summary>
    private Task Reopened(int count) => _time.AdvanceUntil(() => _api.Opened >= count, $"{count} watches opened");

    private string? Value(string name) => _informer.Store.Get(new ObjectKey("ns", name))?.Value;
}
