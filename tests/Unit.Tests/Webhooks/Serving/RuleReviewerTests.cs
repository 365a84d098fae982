using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Transport;
using Daytwo.Rules;
using Daytwo.Rules.Webhooks;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Daytwo.Unit.Tests.Webhooks.Support;
using Daytwo.Webhooks.Reviews;
using Daytwo.Webhooks.Serving;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Webhooks.Serving;

/// <summary>No watch has shown any namespace here: each is asked for.</summary>
public sealed class RuleReviewerTests : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero));
    private readonly CannedApi _api;
    private readonly ParameterWatches _parameters;
    private readonly RulesInForce _rules;
    private readonly RuleReviewer _reviewer;
    private readonly WebhookEntry _entry;
    private Func<(int Status, string Json)> _answer = () => (200, DefaultNamespace.Json);

    public RuleReviewerTests()
    {
        _api = new CannedApi(request =>
            request.Path.Contains("/configmaps", StringComparison.Ordinal) ? CannedApi.Refusal(403, "Forbidden") : _answer());
        var (client, services) = (new KubernetesClient(_api),
            new RuntimeServices(_time, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance));
        _parameters = new ParameterWatches(client, services);
        var cluster = new ClusterView(
            client, new Informer<RawObject>(client, RawObject.Resource(Namespace.Resource.Type), services), _parameters);
        _rules = new RulesInForce(services.Metrics);
        _reviewer = new RuleReviewer(
            _rules, cluster, new RequestJudge(cluster, new VerdictRecorder(_time, NullLogger.Instance), _time), _time);
        var compiler = new RuleCompiler(new RuleMetrics(services.Metrics), NullLogger.Instance);
        AdmissionRule[] rules = [SampleRules.FixedTags()];
        compiler.Load(rules, [], _time.GetUtcNow());
        _rules.Put(EntryPlan.Of(rules), compiler.Loaded, _ => true);
        _entry = _rules.Plan!.Entries.Keys.Single(entry => entry.FailurePolicy == WebhookFailurePolicy.Fail);
    }

    [Fact]
    public async Task Request_that_no_rule_is_about_passes_and_nothing_is_asked()
    {
        var review = Review(SampleReviews.CreatePod(SampleRules.Latest)) with { Operation = "UPDATE" };

        Assert.Same(Verdict.Pass, await _reviewer.Answer(_entry, review, Patience));
        Assert.Empty(_api.Requests);
    }

    [Fact]
    public async Task Namespace_that_no_watch_has_shown_is_asked_for_once()
    {
        var verdict = await _reviewer.Answer(_entry, Review(SampleReviews.CreatePod(SampleRules.Latest)), Patience);
        var again = _reviewer.Answer(_entry, Review(SampleReviews.CreatePod(SampleRules.Latest)), Patience);

        Assert.Contains("images need a fixed tag", verdict.Refusal!.Message, StringComparison.Ordinal);
        Assert.True(again.IsCompletedSuccessfully);
        Assert.Equal(verdict.Refusal, (await again).Refusal);
        Assert.Equal(["/api/v1/namespaces/default"], _api.Requests.Select(request => request.Path));
    }

    [Fact]
    public async Task Namespace_that_does_not_exist_is_an_error_of_the_rule_as_on_apiservers()
    {
        _answer = () => CannedApi.Refusal(404, "NotFound");

        var verdict = await _reviewer.Answer(_entry, Review(SampleReviews.CreatePod()), Patience);

        Assert.Contains("AdmissionRule 'fixed-tags' denied request", verdict.Refusal!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task There_is_no_verdict_while_the_namespace_cannot_be_read()
    {
        _answer = () => throw new ApiUnreachableException("connection refused");

        await Assert.ThrowsAnyAsync<OperationCanceledException>(async () =>
            await _reviewer.Answer(_entry, Review(SampleReviews.CreatePod()), Patience));
    }

    [Fact]
    public async Task Time_spent_on_the_namespace_is_taken_off_the_rules_time()
    {
        _answer = () =>
        {
            // Advance would fire the timer that limits this read, and the rules would never be asked.
            _time.AdjustTime(_time.GetUtcNow() + Patience);
            return (200, DefaultNamespace.Json);
        };

        await Assert.ThrowsAnyAsync<OperationCanceledException>(async () =>
            await _reviewer.Answer(_entry, Review(SampleReviews.CreatePod()), Patience));
    }

    [Fact]
    public async Task Namespace_is_waited_for_no_longer_than_the_caller_waits()
    {
        var (silence, asked) = (new TaskCompletionSource<(int, string)>(), CancellationToken.None);
        var client = new KubernetesClient(new WatchedApi { Get = ct => silence.Task.WaitAsync(asked = ct) });
        using var loader = new RuleLoader(client, new(_time, new SeededRandom(1), new(), NullLoggerFactory.Instance));
        var judge = new RequestJudge(loader.Cluster, new VerdictRecorder(_time, NullLogger.Instance), _time);
        var answer = new RuleReviewer(_rules, loader.Cluster, judge, _time).Answer(_entry, Review(SampleReviews.CreatePod()), Patience);
        Assert.False(asked.IsCancellationRequested);

        _time.Advance(Patience);

        Assert.True(asked.IsCancellationRequested);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(answer.AsTask);
    }

    [Fact]
    public async Task Review_whose_request_cannot_be_read_is_refused_as_such()
    {
        var review = Review(SampleReviews.CreatePod()) with { Request = SampleReviews.Utf8("""{"kind":1}""") };

        await Assert.ThrowsAsync<ReviewFormatException>(async () => await _reviewer.Answer(_entry, review, Patience));
    }

    [Theory]
    [InlineData(AdmissionPhase.Validate, FailurePolicy.Fail, true)]
    [InlineData(AdmissionPhase.Validate, FailurePolicy.Ignore, false)]
    [InlineData(AdmissionPhase.Mutate, FailurePolicy.Fail, true)]
    [InlineData(AdmissionPhase.Mutate, FailurePolicy.Ignore, false)]
    public async Task Parameters_that_were_not_read_yet_are_an_error_of_the_rule_as_on_apiservers(
        AdmissionPhase phase, FailurePolicy onFailure, bool refuses)
    {
        var words = new ConfigMapParams { Name = "words", ParameterNotFoundAction = ParameterNotFoundAction.Allow };
        var rule = phase == AdmissionPhase.Mutate ? SampleRules.Labels() : SampleRules.Asking("params.data.a == 'b'");
        rule = rule with { Spec = rule.Spec with { FailurePolicy = onFailure, Params = new RuleParams { ConfigMap = words } } };
        var compiler = new RuleCompiler(new RuleMetrics(new MetricsRegistry()), NullLogger.Instance);
        compiler.Load([rule], [], _time.GetUtcNow());
        _parameters.Follow([ParameterReference.Of(rule)!], () => { });
        _rules.Put(EntryPlan.Of([rule]), compiler.Loaded, _parameters.IsSynced);

        var verdict = await _reviewer.Answer(_rules.Plan!.Entries.Keys.First(), Review(SampleReviews.CreatePod()), Patience);

        Assert.Equal(refuses, verdict.Refusal is not null);
        Assert.Equal(1, _rules.Traffic.GetValueOrDefault(rule.Metadata.Name)?.Counters?.Errors);
    }

    public void Dispose() => _parameters.Dispose();

    private static Review Review(string json) => ReviewReader.Read(SampleReviews.Utf8(json));
}
