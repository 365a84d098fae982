using Daytwo.Crds;
using Daytwo.Crds.Admission;

namespace Daytwo.Rules.Webhooks;

/// <summary>
/// A rule that leaves the outlet Webhook stays in it until the operator has seen its policies in force. Replicas read that from the
/// status, which says what was before the change for as long as the operator has not answered to it.
/// </summary>
public static class OutletChange
{
    /// <summary>The condition that is true while the outlet that a rule has left still enforces it.</summary>
    public const string Condition = "ChangingOutlet";

    /// <summary>Whether the spec asks for policies that cannot take over from the webhook yet.</summary>
    public static bool WaitsForPolicies(AdmissionRule rule)
    {
        var conditions = rule.Status.Conditions ?? [];
        var policy = conditions.FirstOrDefault(condition => condition.Type == ConditionTypes.PolicyReady);
        if (rule.Spec.Outlet == RuleOutlet.Webhook || rule.Status.WebhookCalls is null || policy is { Status: "True" })
        {
            return false;
        }

        // A rule that had both outlets before is only being edited: its policies make the changes, and the webhook must not repeat them.
        return rule.Spec.Outlet == RuleOutlet.Policy || policy is null || conditions.Any(condition => condition.Type == Condition);
    }

    /// <summary>The rule as webhooks take it.</summary>
    public static AdmissionRule AsServed(AdmissionRule rule) =>
        WaitsForPolicies(rule) ? rule with { Spec = rule.Spec with { Outlet = RuleOutlet.Webhook } } : rule;
}
