using Daytwo.Crds.Admission;
using Daytwo.Rules.Rendering;

namespace Daytwo.Unit.Tests.Rules.Rendering;

public sealed class FailureRenderingTests
{
    [Theory]
    [InlineData(RuleMode.Warn)]
    [InlineData(RuleMode.Audit)]
    [InlineData(RuleMode.Shadow)]
    public void Failures_are_ignored_where_the_api_would_refuse_for_them_in_a_mode_that_refuses_nothing(RuleMode mode)
    {
        AdmissionRuleSpec[] unsafeRules =
        [
            Spec("") with { Params = new RuleParams { ConfigMap = new ConfigMapParams { Name = "limits" } } },
            Spec("") with { AuditAnnotations = [new RuleAuditAnnotation { Key = "a", ValueExpression = "object.missing" }] },
            Spec("example.com"),
            Spec("*"),
        ];

        Assert.All(unsafeRules, spec => Assert.Equal(FailurePolicy.Ignore, FailureRendering.Of(spec with { Mode = mode })));
        Assert.All(unsafeRules, spec => Assert.Equal(FailurePolicy.Fail, FailureRendering.Of(spec with { Mode = RuleMode.Enforce })));
    }

    [Theory]
    [InlineData("", "v1", MatchPolicy.Equivalent)]
    [InlineData("apps", "v1", MatchPolicy.Equivalent)]
    [InlineData("networking.k8s.io", "v1", MatchPolicy.Equivalent)]
    [InlineData("example.com", "*", MatchPolicy.Equivalent)]
    [InlineData("example.com", "v1", MatchPolicy.Exact)]
    public void Failing_expression_is_reported_where_nothing_else_can_fail(string group, string version, MatchPolicy matchPolicy)
    {
        var spec = Spec(group, version, matchPolicy) with { Mode = RuleMode.Warn };

        Assert.Equal(FailurePolicy.Fail, FailureRendering.Of(spec));
        Assert.Equal(FailurePolicy.Ignore, FailureRendering.Of(spec with { FailurePolicy = FailurePolicy.Ignore }));
    }

    private static AdmissionRuleSpec Spec(string group, string version = "v1", MatchPolicy matchPolicy = MatchPolicy.Equivalent) =>
        new()
        {
            Match = new RuleMatch
            {
                MatchPolicy = matchPolicy,
                ResourceRules =
                [
                    new RuleResources
                    {
                        ApiGroups = [group],
                        ApiVersions = [version],
                        Resources = ["things"],
                        Operations = [AdmissionOperation.Create],
                    },
                ],
            },
        };
}
