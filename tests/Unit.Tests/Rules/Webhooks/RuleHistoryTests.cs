using Daytwo.Crds.Admission;
using Daytwo.Rules.Webhooks;
using static Daytwo.Unit.Tests.Rules.Webhooks.InlineRules;

namespace Daytwo.Unit.Tests.Rules.Webhooks;

/// <summary>What the status of a rule tells of its past, and what follows from that for its webhook.</summary>
public sealed class RuleHistoryTests
{
    private const string Earlier = "{type: Ready}, {type: WebhookReady}";
    private const string Ignores = "webhook: {failurePolicy: Ignore}";
    private const string Called = "webhookCalls: {}, conditions: ";

    [Theory]
    [InlineData("", "{type: Ready}", "Fail FollowsRule True", "pod network")]
    [InlineData(Open, Earlier, "Ignore FollowsRule False", "(failurePolicy is Ignore)")]
    [InlineData(Ignores, "", "Ignore SetForWebhook False", "(webhook.failurePolicy is Ignore)")]
    [InlineData(Closed, Earlier, "Fail SetForWebhook False", "(webhook.failurePolicy is Fail)")]
    [InlineData(Closed + ", " + Open, "", "Fail SetForWebhook False", "(webhook.failurePolicy is Fail)")]
    [InlineData(Closed + ", mode: Warn", Earlier, "Ignore ModeRefusesNothing False", "Enforce")]
    [InlineData("", Earlier, "Ignore KeptFromEarlierRelease False", "upgrade")]
    [InlineData(Ignores, Earlier, "Ignore KeptFromEarlierRelease False", "upgrade")]
    [InlineData("", "{type: FailsClosed, reason: KeptFromEarlierRelease}", "Ignore KeptFromEarlierRelease False", "upgrade")]
    [InlineData("", Earlier + ", {type: FailsClosed, reason: FollowsRule}", "Fail FollowsRule True", "pod network")]
    public void Unanswered_requests_follow_mode_then_history_then_settings(string spec, string conditions, string expected, string names)
    {
        var failure = WebhookFailure.Of(Rule("a", spec, status: $"conditions: [{conditions}]"));
        Assert.Equal(expected, $"{failure.Policy} {failure.Source} {failure.SparesPodNetwork}");
        Assert.Contains(names, failure.Words, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(RuleOutlet.Policy, "", false)]
    [InlineData(RuleOutlet.Policy, Called + "[{type: Ready, status: 'True'}, {type: PolicyReady, status: 'False'}]", true)]
    [InlineData(RuleOutlet.Policy, Called + "[{type: PolicyReady, status: 'True'}]", false)]
    [InlineData(RuleOutlet.Webhook, Called + "[]", false)]
    [InlineData(RuleOutlet.Both, Called + "[]", true)]
    [InlineData(RuleOutlet.Both, Called + "[{type: PolicyReady, status: 'False'}]", false)]
    [InlineData(RuleOutlet.Both, Called + "[{type: PolicyReady, status: 'False'}, {type: ChangingOutlet}]", true)]
    public void Rule_that_leaves_the_webhook_stays_until_its_policies_are_in_force(RuleOutlet outlet, string status, bool waits)
    {
        var rule = Rule("a", $"outlet: {outlet}, {Open}", status: status);
        var served = waits ? RuleOutlet.Webhook : outlet;
        Assert.Equal(waits, OutletChange.WaitsForPolicies(rule));
        Assert.Equal(
            served == RuleOutlet.Policy ? [] : [served], EntryPlan.Of([rule]).Entries.Values.Select(rules => rules[0].Spec.Outlet));
    }
}
