using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.AdmissionRules.Canary;

namespace Daytwo.Unit.Tests.Operator.AdmissionRules;

/// <summary>When entries may refuse requests that no webhook answers.</summary>
public sealed class ReachKeeperTests
{
    private readonly FakeTimeProvider _clock = new();
    private readonly LeaseApi _api = new();
    private bool _alive = true;

    [Fact]
    public async Task What_was_proven_outlives_the_operator_and_is_written_once()
    {
        Assert.False(await ByAll(Keeper(), ("a", true), ("b", null)));
        Assert.True(await ByAll(Keeper(), ("a", true), ("b", true)));
        var writes = _api.Writes;

        Assert.True(await ByAll(Keeper(), ("a", null), ("b", false)));

        Assert.Equal((2, 2), (writes, _api.Writes));
    }

    [Fact]
    public async Task Apiserver_that_does_not_reach_replicas_that_live_opens_rules_after_a_while_and_closes_them_when_it_does()
    {
        var keeper = Keeper();
        await ByAll(keeper, ("a", true));

        Assert.True(await ByAll(keeper, ("a", false)));
        _clock.Advance(ReachKeeper.Timeout);
        Assert.False(await ByAll(keeper, ("a", false)));

        Assert.True(await ByAll(keeper, ("a", true)));
    }

    [Fact]
    public async Task Dead_replicas_open_nothing()
    {
        var keeper = Keeper();
        await ByAll(keeper, ("a", true));
        _alive = false;

        await ByAll(keeper, ("a", false));
        _clock.Advance(ReachKeeper.Timeout * 100);

        Assert.True(await ByAll(keeper, ("a", false)));
    }

    [Fact]
    public async Task Apiserver_that_was_added_opens_rules_until_it_reaches_the_webhooks()
    {
        var keeper = Keeper();
        await ByAll(keeper, ("a", true));

        Assert.False(await ByAll(keeper, ("a", true), ("new", false)));
        Assert.True(await ByAll(keeper, ("a", true), ("new", true)));
    }

    private ReachKeeper Keeper() => new(new KubernetesClient(_api), () => _alive, "daytwo-system", _clock);

    private static async Task<bool> ByAll(ReachKeeper keeper, params (string Server, bool? Reached)[] answers)
    {
        var (reach, error) = await keeper.Take(
            [.. answers.Select(answer => new CallAnswer(answer.Server, null, answer.Reached))], TestContext.Current.CancellationToken);
        Assert.Null(error);
        return reach.ByAll;
    }

    /// <summary>An API that holds one Lease.</summary>
    private sealed class LeaseApi : IApiTransport
    {
        private const string NotFound =
            """{"kind":"Status","apiVersion":"v1","status":"Failure","message":"not found","reason":"NotFound","code":404}""";

        private string? _lease;

        public int Writes { get; private set; }

        public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
        {
            if (request.Method != HttpMethod.Get)
            {
                var written = JsonNode.Parse(Encoding.UTF8.GetString(request.Body.Span))!;
                // Whoever replaces names the version it has read.
                Assert.Equal(_lease is null ? null : $"{Writes}", (string?)written["metadata"]!["resourceVersion"]);
                written["metadata"]!["resourceVersion"] = $"{++Writes}";
                _lease = written.ToJsonString();
            }

            return new(
                new ApiResponse(_lease is null ? 404 : 200, new MemoryStream(Encoding.UTF8.GetBytes(_lease ?? NotFound)))
                {
                    ContentType = "application/json",
                });
        }
    }
}
