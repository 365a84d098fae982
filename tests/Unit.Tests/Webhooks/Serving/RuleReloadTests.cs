using System.Text.Json;
using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Kubernetes;
using Daytwo.Rules.Webhooks;
using Daytwo.Runtime.Machines;
using Daytwo.Unit.Tests.Webhooks.Support;
using Daytwo.Webhooks.Reviews;
using Daytwo.Webhooks.Serving;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Webhooks.Serving;

/// <summary>When rules are loaded again, and when they are not.</summary>
public sealed class RuleReloadTests : IDisposable
{
    private const string Rules = "admissionrules";
    private const string Exceptions = "ruleexceptions";
    private const string Namespaces = "namespaces";

    private static readonly AdmissionRule Rule = SampleRules.FixedTags(outlet: RuleOutlet.Both);

    private readonly CancellationTokenSource _end = new();
    private readonly FakeTimeProvider _time = new();
    private readonly WatchedApi _api = new();
    private readonly RuleLoader _loader;
    private bool _disposed;

    public RuleReloadTests()
    {
        _loader = new RuleLoader(new KubernetesClient(_api), new(_time, new SeededRandom(1), new(), NullLoggerFactory.Instance));
        foreach (var informer in _loader.Informers)
        {
            _ = informer.Run(_end.Token);
        }
    }

    private RuleException Exception => SampleRules.Exception("fixed-tags", _time.Start.AddHours(1));

    [Theory]
    [InlineData(Rules)]
    [InlineData(Exceptions)]
    [InlineData(Namespaces)]
    public async Task Nothing_is_in_force_while_one_collection_is_unread(string unread)
    {
        foreach (var read in new[] { Rules, Exceptions, Namespaces }.Except([unread]))
        {
            await _api.List(read);
        }

        Assert.Equal(0, await Loads());
    }

    [Theory]
    [InlineData("counters", false)]
    [InlineData("generation", true)]
    [InlineData("proof", true)]
    [InlineData("proof that does not hold", false)]
    [InlineData("proof among other conditions", true)]
    public async Task Rules_are_loaded_again_only_for_a_change_that_matters(string change, bool reloads)
    {
        var proof = Rule.Proven("digest").Status;
        var ready = proof.Conditions![0];
        await Start([Json(Rule)]);

        await _api.Deliver(Rules, "MODIFIED", Json(change switch
        {
            "counters" => Rule with { Status = new() { Counters = new() { Allowed = 1 } } },
            "generation" => Rule.Changed("true"),
            "proof" => Rule with { Status = proof },
            "proof that does not hold" => Rule with { Status = proof with { Conditions = [ready with { Status = "False" }] } },
            _ => Rule with { Status = proof with { Conditions = [ready with { Type = "Other" }, ready] } },
        }));

        Assert.Equal(reloads, await Reloads());
    }

    [Fact]
    public async Task Equal_generation_is_not_trusted_after_a_gap_since_the_API_may_have_been_restored()
    {
        await Start([Json(Rule)]);

        _ = _loader.Informers[0].Run(_end.Token);
        await _api.List(Rules, Json(Rule.Changed("false") with { Metadata = Rule.Metadata }));

        Assert.True(await Reloads());
    }

    [Fact]
    public async Task Rule_that_becomes_readable_within_its_generation_is_loaded_at_once()
    {
        await Start([Json(Rule).Replace("\"Both\"", "\"Future\"", StringComparison.Ordinal)]);
        Assert.NotNull(_loader.InForce.Unready());

        await _api.Deliver(Rules, "MODIFIED", Json(Rule));

        Assert.True(await Reloads());
        Assert.Null(_loader.InForce.Unready());
    }

    [Fact]
    public async Task One_exception_that_never_was_readable_keeps_a_replica_unready()
    {
        await Start([Json(Rule)], Json(Exception), """{"metadata":{"name":"odd","uid":"odd"},"spec":{"rules":1}}""");

        Assert.NotNull(_loader.InForce.Unready());
    }

    [Fact]
    public async Task Wall_clock_that_jumps_past_the_end_of_an_exception_is_noticed_within_a_minute()
    {
        await Start([Json(Rule)], Json(Exception));
        var (excepted, reloaded) = (_loader.InForce.Digests["fixed-tags"], new TaskCompletionSource());
        _ = _loader.Run(_end.Token);
        _loader.InForce.Subscribe(() => reloaded.TrySetResult());

        _time.AdjustTime(_time.Start.AddHours(2));
        _time.Advance(TimeSpan.FromMinutes(1));

        await Eventually.Within(reloaded.Task);
        Assert.NotEqual(excepted, _loader.InForce.Digests["fixed-tags"]);
    }

    [Fact]
    public async Task Rule_that_leaves_for_policies_goes_on_changing_objects_until_they_are_in_force()
    {
        await Start([Json(SampleRules.Labels(RuleOutlet.Policy) with { Status = new() { WebhookCalls = new() } })]);

        var review = ReviewReader.Read(SampleReviews.Utf8(SampleReviews.CreatePod()));
        Assert.Single(_loader.InForce.Index.Find(new(AdmissionPhase.Mutate, WebhookFailurePolicy.Fail), review).Changing);
    }

    [Fact]
    public async Task Watches_of_parameters_end_with_the_loader()
    {
        await Start([Json(Rule with { Spec = Rule.Spec with { Params = new() { ConfigMap = new() { Name = "words" } } } })]);
        var watch = Assert.Single(_api.Watches, one => one.Path.Contains("configmaps", StringComparison.Ordinal));
        Assert.True(watch.IsOpen);

        _loader.Dispose();
        _disposed = true;

        Assert.False(watch.IsOpen);
    }

    public void Dispose()
    {
        _end.Cancel();
        _end.Dispose();
        if (!_disposed)
        {
            _loader.Dispose();
        }
    }

    private static string Json(AdmissionRule rule) => JsonSerializer.Serialize(rule, Kinds.AdmissionRules.Json);

    private static string Json(RuleException exception) => JsonSerializer.Serialize(exception, Kinds.RuleExceptions.Json);

    private async Task Start(string[] rules, params string[] exceptions)
    {
        await _api.List(Rules, rules);
        await _api.List(Exceptions, exceptions);
        await _api.List(Namespaces);
        await Loads();
    }

    /// <summary>A loader that begins loads once in any case, and once more for what has changed since it stopped.</summary>
    private async Task<bool> Reloads() => await Loads() > 1;

    /// <summary>Runs the loader until it waits.</summary>
    private async Task<int> Loads()
    {
        var loads = 0;
        using var stop = new CancellationTokenSource();
        _loader.InForce.Subscribe(() => loads++);
        var run = _loader.Run(stop.Token);
        await stop.CancelAsync();
        await run;
        return loads;
    }
}
