using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

public sealed class ProbeCountTests
{
    private readonly FakeTimeProvider _clock = new();
    private readonly Queue<string> _answers = [];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory, InlineData("200 403 200", 3, 0, 200), InlineData("200 500 late 200 200", 5, 2, 600), InlineData("500 late 200", 1, 0, 600)]
    public async Task Failures_count_after_the_first_answer_with_the_longest_gap(string answers, int requests, int failed, int gap)
    {
        using var probe = Probe("https://api.test");
        await probe.Follow("next", null, Ct);
        probe.Leave("other");

        foreach (var answer in answers.Split(' '))
        {
            _answers.Enqueue(answer);
            _clock.Advance(TimeSpan.FromMilliseconds(200));
        }

        var counted = await probe.Follow("next", null, Ct);
        Assert.Equal((requests, failed, gap), (counted.Requests, counted.Failed, counted.LongestGap?.TotalMilliseconds));
        Assert.Equal((failed > 0, null), (counted.LastFault is not null, counted.Message));
    }

    [Theory, InlineData("https://api.test", "", 1), InlineData("http://api.test", "", 0), InlineData("https://api.test", "leave", 0)]
    [InlineData("https://api.test", "follow another", 1)]
    public async Task Token_is_sent_over_https_only_and_for_one_upgrade_until_it_ends(string address, string then, int sent)
    {
        using var probe = Probe(address);
        await probe.Follow("next", null, Ct);
        await probe.Follow(then == "follow another" ? "other" : "next", null, Ct);
        probe.Leave(then == "leave" ? "next" : "unknown");
        Array.ForEach(["200", "200"], _answers.Enqueue);

        _clock.Advance(TimeSpan.FromMilliseconds(200));

        Assert.Equal(sent, 2 - _answers.Count);
    }

    private BalancerProbe Probe(string address)
    {
        var cluster = $$$"""{"api":"{{{address}}}","balancer":{"name":"lb"},"controllers":[],"network":{}}""";
        var record = new ConfigMap { Data = new Dictionary<string, string> { ["cluster.yaml"] = cluster } };
        var own = new CannedApi(_ => (200, System.Text.Json.JsonSerializer.Serialize(record, ConfigMap.Resource.Json)));
        var balancer = new CannedApi(_ => _answers.Dequeue() switch
        {
            "200" => (200, """{"metadata":{},"items":[]}"""),
            "late" => throw new OperationCanceledException(),
            var code => code == "403" ? CannedApi.Refusal(403, "Forbidden") : CannedApi.Refusal(500, "InternalError"),
        });
        return new BalancerProbe(new KubernetesClient(own), _ => balancer, _clock);
    }
}
