using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Rules;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Machines;
using Daytwo.Unit.Tests.Webhooks.Support;
using Daytwo.Webhooks.Serving;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Webhooks.Serving;

public sealed class ClusterViewTests : IDisposable
{
    private readonly CancellationTokenSource _end = new();
    private readonly WatchedApi _api = new() { Get = _ => Task.FromResult((200, Young("asked"))) };
    private readonly ParameterWatches _parameters;
    private readonly ClusterView _view;

    /// <summary>What a request would have seen in the very moment of each event.</summary>
    private readonly List<string?> _atEvents = [];

    public ClusterViewTests()
    {
        var client = new KubernetesClient(_api);
        var services = new RuntimeServices(new FakeTimeProvider(), new SeededRandom(1), new(), NullLoggerFactory.Instance);
        var namespaces = new Informer<RawObject>(client, RawObject.Resource(Namespace.Resource.Type), services);
        namespaces.Subscribe(_ => _atEvents.Add(Seen()));
        _parameters = new ParameterWatches(client, services);
        _view = new ClusterView(client, namespaces, _parameters);
        _ = namespaces.Run(_end.Token);
    }

    [Fact]
    public void Request_without_a_namespace_needs_none() => Assert.Equal((true, false), (_view.Knows(""), _view.Knows("young")));

    [Fact]
    public async Task Namespace_that_was_asked_for_follows_the_watch_as_soon_as_that_has_it()
    {
        await _api.List("namespaces");
        await _view.Learn("young", _end.Token);
        await _api.Deliver("namespaces", "ADDED", DefaultNamespace.Json);
        await _api.Deliver("namespaces", "ADDED", Young("watched"));
        await _api.Deliver("namespaces", "DELETED", Young("watched"));

        Assert.Equal(["asked", "watched", null], _atEvents);
        Assert.False(_view.Knows("young"));
    }

    [Fact]
    public async Task Answer_that_the_watch_has_overtaken_never_shows()
    {
        await _api.List("namespaces", Young("watched"));
        await _view.Learn("young", _end.Token);
        Assert.Equal("watched", Seen());

        await _api.Deliver("namespaces", "DELETED", Young("watched"));
        Assert.Equal(["watched", null], _atEvents);
    }

    [Theory]
    [InlineData(403, "Forbidden")]
    [InlineData(500, "InternalError")]
    public async Task Namespace_that_the_API_refuses_to_show_is_not_taken_for_missing(int code, string reason)
    {
        _api.Get = _ => Task.FromResult(CannedApi.Refusal(code, reason));

        await Assert.ThrowsAsync<OperationCanceledException>(async () => await _view.Learn("young", _end.Token));
    }

    [Fact]
    public async Task ConfigMaps_are_watched_once_and_only_while_a_rule_refers_to_them()
    {
        ParameterReference kept = new("kept", null, null), dropped = new("dropped", null, null);
        _parameters.Follow([kept, dropped, kept], () => { });
        await _api.List("/kept/configmaps");
        await _api.List("/dropped/configmaps", """{"metadata":{"name":"words","namespace":"dropped"}}""");
        Assert.NotNull(_parameters.Get("dropped", "words"));

        _parameters.Follow([kept], () => { });
        Assert.Equal([true, false], Open());
        Assert.Equal((true, false, null), (_parameters.IsSynced(kept), _parameters.IsSynced(dropped), _parameters.Get("dropped", "words")));

        _parameters.Follow([kept, dropped], () => { });
        Assert.Equal([true, false, true], Open());
        Assert.False(_parameters.IsSynced(dropped));

        IEnumerable<bool> Open() => _api.Watches.Skip(1).Select(watch => watch.IsOpen);
    }

    public void Dispose()
    {
        _end.Cancel();
        _end.Dispose();
        _parameters.Dispose();
    }

    private static string Young(string source) => $$"""{"metadata":{"name":"young"},"source":"{{source}}"}""";

    private string? Seen() => _view.TryGetNamespace("young", out var ns) && ns.TryGet("source", out var source) ? source.AsString : null;
}
