using System.Text.RegularExpressions;
using System.Threading.Channels;
using Daytwo.Admission.Policies;
using Daytwo.Crds;
using Daytwo.Crds.Admission.Status;
using Daytwo.Rules.Webhooks;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Daytwo.Unit.Tests.Webhooks.Support;
using Daytwo.Webhooks.Reviews;
using Daytwo.Webhooks.Serving;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Webhooks.Serving;

public sealed class RuleLoaderTests : IAsyncDisposable
{
    private const string Rules = "/apis/daytwo.dev/v1alpha1/admissionrules/";

    /// <summary>Only there to end a broken test.</summary>
    private readonly CancellationTokenSource _end = new(TimeSpan.FromSeconds(30));
    private readonly Channel<bool> _changes = Channel.CreateUnbounded<bool>();
    private readonly EmbeddedCluster _cluster = new();
    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2998, 12, 31, 23, 59, 50, TimeSpan.Zero));
    private readonly RuleLoader _loader;
    private Task _work = Task.CompletedTask;

    public RuleLoaderTests()
    {
        _loader = new RuleLoader(
            _cluster.Client,
            new RuntimeServices(_time, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance));
        _loader.InForce.Subscribe(() => _changes.Writer.TryWrite(true));
    }

    private IReadOnlyDictionary<string, string> Digests => _loader.InForce.Digests;

    [Fact]
    public async Task Rules_of_the_outlet_are_in_force_and_follow_the_API()
    {
        await Install();
        await Rule("served", "outlet: Webhook");
        await Rule("policy", "outlet: Policy");
        Begin();
        await Until(() => _loader.InForce.Plan is not null);
        Assert.Equal(["served"], Digests.Keys);
        var before = Digests["served"];

        await Rule("served", "outlet: Webhook", expression: "false");
        await Until(() => Digests["served"] != before);

        await Rule("policy", "outlet: Both");
        await Until(() => Digests.ContainsKey("policy"));

        await _cluster.Delete(Rules + "served");
        await Until(() => !Digests.ContainsKey("served"));
    }

    [Fact]
    public async Task Exception_is_taken_in_when_it_is_made_and_out_when_it_is_deleted()
    {
        const string exception = "/apis/daytwo.dev/v1alpha1/ruleexceptions/e";
        await Install();
        await Rule("served", "outlet: Webhook");
        Begin();
        await Until(() => Digests.ContainsKey("served"));
        var before = Digests["served"];

        await _cluster.Apply(exception, """
            apiVersion: daytwo.dev/v1alpha1
            kind: RuleException
            metadata: {name: e}
            spec: {rules: [served], match: {names: [a]}, owner: o, reason: r, expiresAt: "2999-01-01T00:00:00Z"}
            """);
        await Until(() => Digests["served"] != before);

        await _cluster.Delete(exception);
        await Until(() => Digests["served"] == before);
    }

    [Theory]
    [InlineData("name: words, namespace: default")]
    [InlineData("name: words")]
    [InlineData("selector: {}")]
    [InlineData("selector: {matchLabels: {x: z, w: v}}")]
    [InlineData("selector: {matchExpressions: [{key: x, operator: In, values: [z, a, z]}, {key: w, operator: Exists}]}")]
    public async Task Rule_with_parameters_is_loaded_once_they_are_read(string configMap)
    {
        await Install();
        await Words();
        await Rule("served", $"outlet: Webhook\n  params: {{configMap: {{{configMap}}}}}", "params.data.a == 'b'");
        Begin();

        await Until(() => Digests.ContainsKey("served") && _loader.InForce.Unready() is null);

        Assert.False(Digests["served"].StartsWith('!'), Digests["served"]);
        Assert.Equal(new RuleCounters { Allowed = 1 }, JudgePod());
    }

    [Theory]
    [InlineData("params: {configMap: {name: other, namespace: default}}")]
    [InlineData("")]
    public async Task Rule_that_stays_as_it_was_keeps_its_parameters(string edited)
    {
        await Install();
        await Words();
        await Rule("served", "outlet: Webhook\n  params: {configMap: {name: words, namespace: default}}", "params.data.a == 'b'");
        Begin();
        await Until(() => _loader.InForce.Unready() is null);

        await Rule("served", $"outlet: Webhook\n  {edited}", "object.");
        await Until(() => _loader.InForce.Generations["served"] == "2");

        Assert.StartsWith(ReplicaReport.NotLoaded, Digests["served"], StringComparison.Ordinal);
        Assert.Equal(new RuleCounters { Allowed = 1 }, JudgePod());
    }

    [Fact]
    public async Task Rule_that_becomes_unreadable_stays_in_force_and_others_follow_the_API()
    {
        await Install();
        await Rule("served", "outlet: Webhook");
        Begin();
        await Until(() => Digests.ContainsKey("served"));
        var before = Digests["served"];

        // As a later release would add it.
        var later = CrdManifests.All.Single(crd => crd.Name == "admissionrules.daytwo.dev");
        await _cluster.Apply(
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + later.Name,
            Regex.Replace(later.Yaml, "( +)- Both\n", "$0$1- Future\n"));
        await Rule("served", "outlet: Future");
        await Rule("other", "outlet: Webhook");

        await Until(() => Digests.ContainsKey("other"));
        Assert.Equal(before, Digests["served"]);

        // A replica that never could read it does not know what is in force.
        using var fresh = new RuleLoader(_cluster.Client, new(_time, new SeededRandom(1), new(), NullLoggerFactory.Instance));
        await LoadOnce(fresh);
        Assert.NotNull(fresh.InForce.Unready());
    }

    [Theory]
    [InlineData("Policy", "type: Ready, status: 'False'", "Ignore Fail")]
    [InlineData("Policy", "type: PolicyReady, status: 'True'", "")]
    [InlineData("Webhook", "type: WebhookReady, status: 'True'", "Ignore")]
    public async Task Entries_follow_a_change_of_the_status_alone(string outlet, string condition, string policies)
    {
        await Install();
        await Rule("served", $"outlet: {outlet}");
        await Status(policies == "" ? "webhookCalls: {}" : "observedGeneration: 1");
        await LoadOnce(_loader);
        await Status($"webhookCalls: {{}}, conditions: [{{{condition}, reason: R, message: m, lastTransitionTime: '{_time.Start:s}Z'}}]");
        await Until(() => policies == string.Join(' ', _loader.InForce.Plan!.Entries.Keys.Select(entry => entry.FailurePolicy).Order()));
        Assert.Equal(policies == "" ? null : "1", _loader.InForce.Generations.GetValueOrDefault("served"));

        Task Status(string status) => _cluster.Apply(
            Rules + "served/status",
            $"{{apiVersion: daytwo.dev/v1alpha1, kind: AdmissionRule, metadata: {{name: served}}, status: {{{status}}}}}");
    }

    [Fact]
    public async Task Exception_is_taken_out_when_it_expires()
    {
        await Install();
        await Rule("served", "outlet: Webhook");
        await _cluster.Apply("/apis/daytwo.dev/v1alpha1/ruleexceptions/e", """
            {apiVersion: daytwo.dev/v1alpha1, kind: RuleException, metadata: {name: e},
              spec: {rules: [served], match: {names: [a]}, owner: o, reason: r, expiresAt: "2999-01-01T00:00:00Z"}}
            """);
        await LoadOnce(_loader);
        var excepted = Digests["served"];
        _time.Advance(TimeSpan.FromSeconds(10));
        await Until(() => Digests["served"] != excepted);
        Assert.Null(_loader.InForce.Unready());
    }

    [Fact]
    public async Task Expressions_see_the_ConfigMaps_that_rules_refer_to_once_each_and_by_name()
    {
        const string map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: #, labels: {x: z}}, data: {k: v}}";
        var (view, maps) = (_loader.Cluster, new ParamKind { ApiVersion = "v1", Kind = "ConfigMap" });
        string Names(string ns) => string.Concat(view.ListParams(maps, ns).Select(one =>
            one.TryGet("metadata", out var of) && !of.TryGet("managedFields", out _) && of.TryGet("name", out var n) ? n.AsString : "?"));
        await Install();
        await Task.WhenAll("ba".Select(name => _cluster.Apply($"/api/v1/namespaces/default/configmaps/{name}", map.Replace('#', name))));
        await Rule("one", "outlet: Webhook\n  params: {configMap: {name: b, namespace: default}}");
        await Rule("all", "outlet: Webhook\n  params: {configMap: {selector: {matchLabels: {x: z}}}}");
        Begin();
        await Until(() => _loader.InForce.Unready() is null);
        Assert.Equal(("ab", "", true), (Names("default"), Names("other"), view.TryGetScope(maps, out var namespaced) && namespaced));
        Assert.All([maps with { Kind = "Secret" }, maps with { ApiVersion = "x/v1" }], kind => Assert.False(
            view.TryGetScope(kind, out _) || view.TryGetParam(kind, "default", "b", out _) || view.ListParams(kind, "default").Any()));

        await _cluster.Delete(Rules + "all");
        await Until(() => !Digests.ContainsKey("all"));
        Assert.True(view.TryGetParam(maps, "default", "b", out var b) && b.TryGet("data", out _));
        Assert.False(view.TryGetParam(maps, "default", "a", out _));
    }

    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await _work.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _loader.Dispose();
        _cluster.Dispose();
        _end.Dispose();
    }

    private Task Install() => Task.WhenAll(CrdManifests.All.Where(crd => crd.Name.Contains("rule", StringComparison.Ordinal))
        .Select(crd => _cluster.Apply("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + crd.Name, crd.Yaml)));

    private Task Words() => _cluster.Apply(
        "/api/v1/namespaces/default/configmaps/words",
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: words, labels: {x: z, w: v}}, data: {a: b}}");

    /// <returns>What the rule "served" has counted afterwards.</returns>
    private RuleCounters? JudgePod()
    {
        var entry = _loader.InForce.Plan!.Entries.Keys.First();
        var candidates = _loader.InForce.Index.Find(entry, ReviewReader.Read(SampleReviews.Utf8(SampleReviews.CreatePod())));
        var judge = new RequestJudge(_loader.Cluster, new VerdictRecorder(_time, NullLogger.Instance), _time);
        judge.Judge(entry.Phase, candidates, SampleReviews.Request(SampleReviews.CreatePod()), TimeSpan.FromMinutes(1));
        return _loader.InForce.Traffic.GetValueOrDefault("served")?.Counters;
    }

    private void Begin() =>
        _work = Task.WhenAll([.. _loader.Informers.Select(informer => informer.Run(_end.Token)), _loader.Run(_end.Token)]);

    /// <summary>Returns when the loader has loaded what there is, and waits for more.</summary>
    private async Task LoadOnce(RuleLoader loader)
    {
        _work = Task.WhenAll([_work, .. loader.Informers.Select(informer => informer.Run(_end.Token))]);
        await Task.WhenAll(loader.Informers.Select(informer => informer.WaitForSync(_end.Token)));
        _work = Task.WhenAll(_work, loader.Run(_end.Token));
    }

    /// <summary>Looks again after each change of what is in force.</summary>
    private async Task Until(Func<bool> condition)
    {
        while (!condition())
        {
            await _changes.Reader.ReadAsync(_end.Token);
        }
    }

    private Task Rule(string name, string more, string expression = "true") => _cluster.Apply(Rules + name, $$"""
        apiVersion: daytwo.dev/v1alpha1
        kind: AdmissionRule
        metadata: {name: {{name}}}
        spec:
          match: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}
          validations: [{expression: "{{expression}}", message: m}]
          {{more}}
        """);
}
