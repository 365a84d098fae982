using Daytwo.Admission.Mutating;
using Daytwo.Admission.Validating;
using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Crds.Admission.Status;
using Daytwo.Runtime.Metrics;
using Daytwo.Unit.Tests.Webhooks.Support;
using Daytwo.Webhooks.Serving;

namespace Daytwo.Unit.Tests.Webhooks.Serving;

public sealed class VerdictRecorderTests : IDisposable
{
    private static readonly DefaultNamespace Cluster = new();
    private static readonly TimeSpan Took = TimeSpan.FromMilliseconds(1);

    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero));
    private readonly MetricsRegistry _metrics = new();
    private readonly RecordedLog _log = new();
    private readonly VerdictRecorder _recorder;

    public VerdictRecorderTests() => _recorder = new VerdictRecorder(_time, _log);

    public void Dispose() => _log.Dispose();

    [Theory]
    [InlineData(RuleMode.Enforce, "denied")]
    [InlineData(RuleMode.Warn, "warned")]
    [InlineData(RuleMode.Audit, "audited")]
    [InlineData(RuleMode.Shadow, "shadowed")]
    public void Finding_is_counted_as_what_the_mode_makes_of_it(RuleMode mode, string counted)
    {
        Validate(Serve(SampleRules.FixedTags(mode)), SampleRules.Latest);

        Assert.Contains(
            $"daytwo_rule_verdicts_total{{rule=\"fixed-tags\",outlet=\"webhook\",verdict=\"{counted}\"}} 1\n",
            _metrics.ToText(),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Verdicts_are_counted_for_the_status_of_the_rule()
    {
        var rule = Serve(SampleRules.FixedTags());
        Validate(rule, SampleRules.Latest);
        Validate(rule);

        Assert.Equal(new RuleCounters { Allowed = 1, Denied = 1 }, rule.Tally.Read()!.Counters);
    }

    [Fact]
    public void Expression_that_fails_is_counted_as_an_error()
    {
        var rule = Serve(SampleRules.Asking("object.spec.absent == 'x'"));
        Validate(rule);

        Assert.Equal(new RuleCounters { Errors = 1 }, rule.Tally.Read()!.Counters);
    }

    [Fact]
    public void What_a_policy_in_force_let_pass_and_the_webhook_would_not_is_a_difference()
    {
        var rule = Serve(SampleRules.FixedTags(outlet: RuleOutlet.Both));
        rule.PolicyInForce = true;
        Validate(rule, SampleRules.Latest);
        Validate(rule);

        var comparison = rule.Tally.Read()!.Comparison!;
        Assert.Equal((2, 1), (comparison.Requests, comparison.Differences));
        Assert.Equal(
            ("CREATE pods default/web", "images need a fixed tag", _time.GetUtcNow()),
            (comparison.LastDifference!.Request, comparison.LastDifference.Webhook, comparison.LastDifference.At));
    }

    [Theory]
    [InlineData(RuleMode.Enforce, false)]
    [InlineData(RuleMode.Warn, true)]
    public void Nothing_is_compared_with_a_policy_that_is_not_in_force_or_lets_all_pass(RuleMode mode, bool inForce)
    {
        var rule = Serve(SampleRules.FixedTags(mode, RuleOutlet.Both));
        rule.PolicyInForce = inForce;
        Validate(rule, SampleRules.Latest);

        Assert.Null(rule.Tally.Read()!.Comparison);
    }

    [Fact]
    public void What_shadow_mode_let_pass_is_logged_once_in_ten_seconds_for_a_rule()
    {
        var rule = Serve(SampleRules.FixedTags(RuleMode.Shadow));
        Validate(rule);
        Assert.Empty(_log.Lines);

        Validate(rule, SampleRules.Latest);
        Validate(rule, SampleRules.Latest);
        Assert.Equal(
            ["Information: AdmissionRule fixed-tags in shadow mode would have refused CREATE of pods default/web: images need a fixed tag"],
            _log.Lines);

        _time.Advance(TimeSpan.FromSeconds(10));
        Validate(rule, SampleRules.Latest);
        Assert.Equal(2, _log.Lines.Count);
    }

    [Theory]
    [InlineData("", "secrets", false)]
    [InlineData("example.com", "secrets", true)]
    [InlineData("", "configmaps", true)]
    public void Shadow_mode_logs_no_message_about_a_Secret(string group, string resource, bool shown)
    {
        var rule = Serve(SampleRules.FixedTags(RuleMode.Shadow));
        var request = SampleReviews.Request(SampleReviews.CreatePod(SampleRules.Latest));
        var verdict = ValidatingPolicies.Evaluate(rule.Validating, request, Cluster);

        _recorder.Validated(rule, request with { Resource = new(group, "v1", resource) }, verdict, Took);

        var line = Assert.Single(_log.Lines);
        Assert.Contains($"{resource} default/web", line, StringComparison.Ordinal);
        Assert.Equal(shown, line.Contains(verdict.Findings[0].Message, StringComparison.Ordinal));
    }

    [Fact]
    public void Change_is_counted()
    {
        var rule = Serve(SampleRules.Labels());
        Change(rule);

        Assert.Equal(new RuleCounters { Changed = 1 }, rule.Tally.Read()!.Counters);
        Assert.Contains(
            "daytwo_rule_verdicts_total{rule=\"labels\",outlet=\"webhook\",verdict=\"changed\"} 1\n",
            _metrics.ToText(),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(RuleOutlet.Webhook, "[JSONPatch{op: 'remove', path: '/metadata/absent'}]")]
    [InlineData(RuleOutlet.Both, "[JSONPatch{op: 'remove', path: '/metadata/absent'}]")]
    [InlineData(RuleOutlet.Webhook, "[JSONPatch{op: 'replace', path: '', value: [1]}]")]
    [InlineData(RuleOutlet.Both, "[JSONPatch{op: 'replace', path: '', value: [1]}]")]
    public void Change_that_fails_is_counted_as_an_error_and_nothing_else(RuleOutlet outlet, string expression)
    {
        var rule = Serve(SampleRules.Labels(outlet, expression));
        rule.PolicyInForce = outlet == RuleOutlet.Both;
        Change(rule);

        Assert.Contains("verdict=\"passed\"} 0\n", _metrics.ToText(), StringComparison.Ordinal);
        Assert.Contains("seconds_count{rule=\"labels\",outlet=\"webhook\"} 1\n", _metrics.ToText(), StringComparison.Ordinal);
        Assert.Equal(new RuleCounters { Errors = 1 }, rule.Tally.Read()!.Counters);
        Assert.Null(rule.Tally.Read()!.Comparison);
    }

    [Theory]
    [InlineData("[JSONPatch{op: 'add', path: '/metadata/labels', value: {'seen': 'yes'}}]", 1)]
    [InlineData("has(object.metadata.labels) ? [JSONPatch{op: 'remove', path: '/metadata/labels'}] : []", 0)]
    public void What_a_policy_in_force_should_have_changed_is_a_difference(string expression, int differences)
    {
        var rule = Serve(SampleRules.Labels(RuleOutlet.Both, expression));
        rule.PolicyInForce = true;
        Change(rule);

        var comparison = rule.Tally.Read()!.Comparison!;
        Assert.Equal(
            (1, differences, differences == 0 ? null : "it would still be changed"),
            (comparison.Requests, comparison.Differences ?? 0, comparison.LastDifference?.Webhook));
    }

    [Theory]
    [InlineData("has(object.a) ? [JSONPatch{op: 'remove', path: '/a'}] : []", "passed", "agreed")]
    [InlineData("[JSONPatch{op: 'add', path: '/a', value: 1}]", "differs", "different")]
    public void Compared_change_shows_in_the_metrics(string expression, string verdict, string result)
    {
        var rule = Serve(SampleRules.Labels(RuleOutlet.Both, expression));
        Change(rule);
        rule.PolicyInForce = true;
        Change(rule);
        Assert.Contains($"verdict=\"{verdict}\"}} 2\n", _metrics.ToText(), StringComparison.Ordinal);
        Assert.Contains("seconds_count{rule=\"labels\",outlet=\"webhook\"} 2\n", _metrics.ToText(), StringComparison.Ordinal);
        Assert.Contains($"result=\"{result}\"}} 1\n", _metrics.ToText(), StringComparison.Ordinal);
    }

    [Fact]
    public void Each_rule_in_shadow_has_ten_seconds_of_its_own_from_its_last_line()
    {
        var sample = new ShadowSample(_time);
        bool After(int milliseconds, string rule)
        {
            _time.Advance(TimeSpan.FromMilliseconds(milliseconds));
            return sample.Take(rule);
        }

        Assert.Equal([true, true, false, true, false], [After(0, "a"), After(0, "b"), After(9999, "a"), After(1, "a"), After(9999, "a")]);
    }

    [Fact]
    public void One_error_among_the_findings_of_an_enforced_rule_is_an_error_and_is_not_logged()
    {
        var rule = SampleRules.Asking("false");
        var failing = new RuleValidation { Expression = "object.no == 1" };
        var served = Serve(rule with { Spec = rule.Spec with { Validations = [.. rule.Spec.Validations!, failing] } });
        Validate(served);

        Assert.Equal(new RuleCounters { Errors = 1 }, served.Tally.Read()!.Counters);
        Assert.Empty(_log.Lines);
    }

    [Fact]
    public void Fatal_change_counts_against_its_own_rule_alone()
    {
        var fatal = SampleRules.Labels(expression: "[JSONPatch{op: 'replace', path: '', value: [1]}]");
        ServedRule[] rules = [Serve(SampleRules.Labels()), Serve(fatal with { Metadata = fatal.Metadata with { Name = "later" } })];
        Change(rules);

        Assert.Equal([new() { Changed = 1 }, new() { Errors = 1 }], rules.Select(rule => rule.Tally.Read()?.Counters));
    }

    private void Validate(ServedRule rule, string image = "registry.example/app:1.2.3")
    {
        var request = SampleReviews.Request(SampleReviews.CreatePod(image));
        _recorder.Validated(rule, request, ValidatingPolicies.Evaluate(rule.Validating, request, Cluster), Took);
    }

    private void Change(params ServedRule[] rules)
    {
        var (candidates, request) = (new Candidates(rules), SampleReviews.Request(SampleReviews.CreatePod()));
        MutationVerdict Evaluate(MutatingPolicy[] policies) =>
            MutatingPolicies.Evaluate(policies, request, Cluster, SchemalessTypes.Instance, new Reinvocations());
        _recorder.Changed(candidates, request, Evaluate(candidates.Changing), Evaluate(candidates.Compared), Took);
    }

    private ServedRule Serve(AdmissionRule rule) => rule.Serve(_metrics);
}
