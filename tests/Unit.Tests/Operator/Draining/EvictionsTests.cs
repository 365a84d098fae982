using System.Text.Json;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.Draining;
using Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

namespace Daytwo.Unit.Tests.Operator.Draining;

/// <summary>All pods have the same controller. The API lets every pod go but db.</summary>
public sealed class EvictionsTests
{
    private readonly FakeTimeProvider _clock = new(Given.Now);
    private readonly CannedApi _api;
    private readonly Evictions _evictions;
    private string[] _present = ["web", "db"];

    public EvictionsTests()
    {
        _api = new CannedApi(Answer);
        _evictions = new Evictions(new KubernetesClient(_api), _clock);
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Pods_that_were_not_asked_are_listed_at_every_look()
    {
        var first = await _evictions.Read("w0", Ct);
        _present = ["web", "new"];

        Assert.Equal((2, null, 0), (first.Pods.Count, first.AskedAt, first.Refusals.Count));
        Assert.Equal(["web", "new"], await Left());
        Assert.All(_api.Requests, request => Assert.Contains("w0", request.Path, StringComparison.Ordinal));
    }

    [Theory, InlineData(false, "POST", "/eviction"), InlineData(true, "DELETE", "")]
    public async Task Every_pod_is_asked_and_what_keeps_one_is_remembered_for_its_node(bool deletes, string method, string part)
    {
        PlacedPod[] pods = [Pod("db"), Pod("web")];

        await (deletes ? _evictions.Delete("w0", pods, Ct) : _evictions.Evict("w0", pods, Ct));

        Assert.Equal(
            [$"{method} /api/v1/namespaces/shop/pods/db{part}", $"{method} /api/v1/namespaces/shop/pods/web{part}"],
            _api.Requests.Select(request => $"{request.Method} {request.Path}").Order(StringComparer.Ordinal));
        _clock.Advance(TimeSpan.FromSeconds(3));
        var drain = await _evictions.Read("w0", Ct);
        Assert.Equal((Given.Now, Given.Now.AddSeconds(3)), (drain.AskedAt, drain.ReadAt));
        Assert.Matches("shop/db.*refused", Assert.Single(drain.Refusals));
        Assert.Null((await _evictions.Read("w1", Ct)).AskedAt);
    }

    [Theory, InlineData(0, false), InlineData(999, false), InlineData(1000, true), InlineData(-1, true)]
    public async Task Pods_that_were_asked_are_listed_once_a_second_or_when_the_clock_was_set_back(int milliseconds, bool isListed)
    {
        await _evictions.Evict("w0", [Pod("web")], Ct);
        Assert.Equal(["web", "db"], await Left());
        _present = [];

        _clock.AdjustTime(Given.Now.AddMilliseconds(milliseconds));

        Assert.Equal(isListed ? 0 : 2, (await Left()).Length);
    }

    [Theory, InlineData(false, "db"), InlineData(true, "db successor")]
    public async Task Successor_on_the_same_node_counts_only_in_a_drain_that_begins_anew(bool forgets, string left)
    {
        await Left();
        if (forgets)
        {
            _evictions.Forget("w0");
        }

        await _evictions.Evict("w0", [Pod("web")], Ct);
        _present = ["db", "successor"];

        Assert.Equal(left.Split(' '), await Left());
    }

    [Fact]
    public async Task Node_that_begins_anew_has_no_refusals()
    {
        await _evictions.Evict("w0", [Pod("db")], Ct);

        _evictions.Forget("w0");

        var drain = await _evictions.Read("w0", Ct);
        Assert.Equal((null, 0), (drain.AskedAt, drain.Refusals.Count));
    }

    private static PlacedPod Pod(string name) =>
        Given.PodOn("w0", name).With($"metadata: {{uid: {name}, ownerReferences: [{{kind: Job, uid: job, controller: true}}]}}");

    private async Task<string[]> Left() => [.. (await _evictions.Read("w0", Ct)).Pods.Select(pod => pod.Metadata.Name)];

    private (int, string) Answer(ApiRequest request)
    {
        if (request.Method == HttpMethod.Get)
        {
            var pods = _present.Select(name => JsonSerializer.Serialize(Pod(name), PlacedPod.Resource.Json));
            return (200, $$"""{"items": [{{string.Join(',', pods)}}]}""");
        }

        return request.Path.Contains("/db", StringComparison.Ordinal) ? CannedApi.Refusal(403, "Forbidden") : (200, "{}");
    }
}
