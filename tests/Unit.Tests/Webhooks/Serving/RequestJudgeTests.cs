using System.Text;
using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Rules.Webhooks;
using Daytwo.Runtime.Metrics;
using Daytwo.Unit.Tests.Webhooks.Support;
using Daytwo.Webhooks.Reviews;
using Daytwo.Webhooks.Serving;

namespace Daytwo.Unit.Tests.Webhooks.Serving;

public sealed class RequestJudgeTests : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero));
    private readonly MetricsRegistry _metrics = new();
    private readonly RecordedLog _log = new();
    private readonly RequestJudge _judge;

    public RequestJudgeTests() => _judge = new RequestJudge(new DefaultNamespace(), new VerdictRecorder(_time, _log), _time);

    public void Dispose() => _log.Dispose();

    [Fact]
    public void Request_that_a_rule_has_nothing_against_passes() =>
        Assert.Same(Verdict.Pass, Judge(AdmissionPhase.Validate, SampleReviews.CreatePod(), Serve(SampleRules.FixedTags())));

    [Fact]
    public void Enforced_rule_refuses_in_its_name()
    {
        var verdict = Judge(AdmissionPhase.Validate, Refused, Serve(SampleRules.FixedTags()));

        Assert.Equal("AdmissionRule 'fixed-tags' denied request: images need a fixed tag", verdict.Refusal!.Message);
    }

    [Fact]
    public void Warning_rule_warns_and_lets_pass()
    {
        var verdict = Judge(AdmissionPhase.Validate, Refused, Serve(SampleRules.FixedTags(RuleMode.Warn)));

        Assert.Null(verdict.Refusal);
        Assert.Equal(["Validation failed for AdmissionRule 'fixed-tags': images need a fixed tag"], verdict.Warnings);
    }

    /// <summary>A namespace that cannot be read is no reason to refuse, where nothing is.</summary>
    [Theory]
    [InlineData(RuleMode.Enforce, true, 0)]
    [InlineData(RuleMode.Warn, false, 1)]
    [InlineData(RuleMode.Audit, false, 0)]
    [InlineData(RuleMode.Shadow, false, 0)]
    public void Only_an_enforced_rule_refuses_what_it_cannot_judge(RuleMode mode, bool refuses, int warnings)
    {
        var judge = new RequestJudge(new DefaultNamespace(), new VerdictRecorder(_time, _log), _time);
        var request = SampleReviews.Request(Refused) with { Namespace = "unknown" };

        var verdict = judge.Judge(AdmissionPhase.Validate, new Candidates([Serve(SampleRules.FixedTags(mode))]), request, Patience);

        Assert.Equal((refuses, warnings), (verdict.Refusal is not null, verdict.Warnings.Count));
    }

    [Fact]
    public void Rule_in_shadow_says_nothing_to_the_client() =>
        Assert.Same(Verdict.Pass, Judge(AdmissionPhase.Validate, Refused, Serve(SampleRules.FixedTags(RuleMode.Shadow))));

    [Theory]
    [InlineData(RuleMode.Warn, true, true)]
    [InlineData(RuleMode.Warn, false, false)]
    [InlineData(RuleMode.Enforce, true, false)]
    public void What_is_said_is_put_beside_what_the_policy_says_where_both_go_to_the_audit_log(RuleMode mode, bool inForce, bool noted)
    {
        var rule = Serve(SampleRules.FixedTags(mode, RuleOutlet.Both));
        rule.PolicyInForce = inForce;

        Assert.Equal(
            noted, Judge(AdmissionPhase.Validate, Refused, rule).AuditAnnotations.Any(annotation => annotation.Key == LoggedVerdicts.Key));
    }

    [Fact]
    public void Every_rule_that_refuses_is_named()
    {
        var verdict = Judge(AdmissionPhase.Validate, Refused, Serve(SampleRules.FixedTags()), Serve(SampleRules.Asking("false")));

        Assert.Equal(
            "AdmissionRule 'fixed-tags' denied request: images need a fixed tag; AdmissionRule 'asking' denied request: no",
            verdict.Refusal!.Message);
    }

    [Fact]
    public void Rule_that_changes_answers_a_patch()
    {
        var verdict = Judge(AdmissionPhase.Mutate, SampleReviews.CreatePod(), Serve(SampleRules.Labels()));

        Assert.Equal("""[{"op":"add","path":"/metadata/labels","value":{"seen":"yes"}}]""", Encoding.UTF8.GetString(verdict.Patch.Span));
    }

    [Fact]
    public void Rule_whose_policy_changes_answers_none() =>
        Assert.True(Judge(AdmissionPhase.Mutate, SampleReviews.CreatePod(), Serve(SampleRules.Labels(RuleOutlet.Both))).Patch.IsEmpty);

    [Fact]
    public void Change_that_fails_refuses_in_the_name_of_the_rule()
    {
        var verdict = Judge(
            AdmissionPhase.Mutate,
            SampleReviews.CreatePod(),
            Serve(SampleRules.Labels(expression: "[JSONPatch{op: 'remove', path: '/metadata/absent'}]")));

        Assert.StartsWith("AdmissionRule 'labels' could not change the object: ", verdict.Refusal!.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(AdmissionPhase.Validate)]
    [InlineData(AdmissionPhase.Mutate)]
    public void Verdict_that_would_come_too_late_is_none_and_is_not_counted(AdmissionPhase phase)
    {
        var rule = Serve(phase == AdmissionPhase.Validate ? SampleRules.FixedTags() : SampleRules.Labels());

        Assert.ThrowsAny<OperationCanceledException>(() =>
            _judge.Judge(phase, new Candidates([rule]), SampleReviews.Request(Refused), TimeSpan.FromSeconds(-1)));

        Assert.Null(rule.Tally.Read());
    }

    [Theory]
    [InlineData(AdmissionPhase.Mutate, RuleMode.Enforce, "/no/such", null)]
    [InlineData(AdmissionPhase.Mutate, RuleMode.Enforce, "", 500)]
    [InlineData(AdmissionPhase.Validate, RuleMode.Warn, "", null)]
    public void Ignored_failure_is_silent_unless_it_is_fatal(AdmissionPhase phase, RuleMode mode, string path, int? code)
    {
        var patches = SampleRules.Labels(expression: $"[JSONPatch{{op: 'replace', path: '{path}', value: 1}}]");
        var rule = phase == AdmissionPhase.Mutate ? patches : Failing;
        var served = Serve(rule with { Spec = rule.Spec with { Mode = mode, FailurePolicy = FailurePolicy.Ignore } });
        var verdict = Judge(phase, SampleReviews.CreatePod(), served);
        Assert.Equal((code, 0), (verdict.Refusal?.Code, verdict.Warnings.Count));
    }

    [Fact]
    public void Annotations_warnings_and_notes_of_all_rules_are_kept_and_the_first_refusal_sets_the_code()
    {
        var (rule, forbidden) = (SampleRules.Asking("false"), ValidationReason.Forbidden);
        var spec = rule.Spec with { AuditAnnotations = [new() { Key = "k", ValueExpression = "'v'" }] };
        var forbids = Serve(rule with { Spec = spec with { Validations = [new() { Expression = "false", Reason = forbidden }] } });
        ServedRule[] noted = [Serve(SampleRules.FixedTags(RuleMode.Warn)), Serve(rule with { Spec = spec with { Mode = RuleMode.Warn } })];
        Array.ForEach(noted, one => one.PolicyInForce = true);
        var verdict = Judge(AdmissionPhase.Validate, Refused, [forbids, Serve(Failing), .. noted]);
        Assert.Equal((403, 2), (verdict.Refusal!.Code, verdict.Warnings.Count));
        Assert.Equal(["v", "v"], verdict.AuditAnnotations.Where(one => one.Key == "asking.k").Select(one => one.Value));
        Assert.Equal("""{"fixed-tags":["images need a fixed tag"],"asking":["no"]}""", verdict.AuditAnnotations[^1].Value);
        Assert.Equal([new("asking.k", "v")], Judge(AdmissionPhase.Validate, Refused, forbids).AuditAnnotations);
    }

    [Fact]
    public void Only_a_request_that_a_rule_selects_is_counted()
    {
        var rule = Serve(SampleRules.FixedTags());
        Judge(AdmissionPhase.Validate, SampleReviews.CreatePod(), rule);
        Judge(AdmissionPhase.Validate, SampleReviews.CreatePod().Replace("CREATE", "UPDATE"), rule);
        Assert.Equal(1, rule.Tally.Read()?.Counters?.Allowed);
    }

    [Theory]
    [InlineData(FailurePolicy.Fail, 1)]
    [InlineData(FailurePolicy.Ignore, 0)]
    public void Rule_in_shadow_notes_its_errors_unless_they_are_ignored(FailurePolicy onFailure, int messages)
    {
        var rule = Serve(Failing with { Spec = Failing.Spec with { Mode = RuleMode.Shadow, FailurePolicy = onFailure } });
        rule.PolicyInForce = true;

        var noted = Assert.Single(Judge(AdmissionPhase.Validate, Refused, rule).AuditAnnotations);
        Assert.Equal(messages, LoggedVerdicts.Read($"{WebhookEntry.Domain}/{noted.Key}", noted.Value)["asking"].Count);
    }

    private static AdmissionRule Failing => SampleRules.Asking("object.no == 1");

    private static string Refused => SampleReviews.CreatePod(SampleRules.Latest);

    private Verdict Judge(AdmissionPhase phase, string review, params ServedRule[] rules) =>
        _judge.Judge(phase, new Candidates(rules), SampleReviews.Request(review), Patience);

    private ServedRule Serve(AdmissionRule rule) => rule.Serve(_metrics);
}
