using Daytwo.Cli.Proof.Explaining;
using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Crds.Admission.Status;
using Daytwo.Kubernetes.Objects;
using Daytwo.Status;

namespace Daytwo.Unit.Tests.Cli.Status;

/// <summary>What is reported about requests that no webhook answers.</summary>
public sealed class RuleStateTests
{
    [Theory]
    [InlineData(RuleOutlet.Policy, "", "", null)]
    [InlineData(RuleOutlet.Webhook, "True", "FollowsRule", true)]
    [InlineData(RuleOutlet.Webhook, "False", "KeptFromEarlierRelease", false)]
    [InlineData(RuleOutlet.Both, "", "", false)]
    public void Status_and_explanation_agree_with_what_the_rule_does(RuleOutlet outlet, string holds, string reason, bool? failsClosed)
    {
        var rule = Rule(outlet, holds, reason);

        var state = RuleState.Of(rule, DateTimeOffset.UnixEpoch);

        Assert.Equal(failsClosed, state.FailsClosed);
        Assert.Equal(failsClosed, state.WithoutWebhook?.Contains("are refused", StringComparison.Ordinal));
        Assert.Equal(state.WithoutWebhook, RuleExplanation.Of(rule, [], DateTimeOffset.UnixEpoch).WithoutWebhook);
    }

    [Fact]
    public void Rule_is_not_reported_as_closed_before_apiservers_reached_the_webhooks() =>
        Assert.False(RuleState.Of(Rule(RuleOutlet.Webhook, "False", "NotYetInForce"), DateTimeOffset.UnixEpoch).FailsClosed);

    /// <param name="holds">The status of the condition FailsClosed; empty for none.</param>
    private static AdmissionRule Rule(RuleOutlet outlet, string holds, string reason)
    {
        Condition[] conditions =
        [
            new() { Type = ConditionTypes.WebhookReady, Status = "True" },
            new() { Type = "FailsClosed", Status = holds, Reason = reason },
        ];
        return new AdmissionRule
        {
            Metadata = new ObjectMeta { Name = "r" },
            Spec = new AdmissionRuleSpec { Outlet = outlet, Validations = [new RuleValidation { Expression = "true", Message = "m" }] },
            Status = new AdmissionRuleStatus { Conditions = [.. conditions.Where(condition => condition.Status.Length > 0)] },
        };
    }
}
