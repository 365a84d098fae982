using Daytwo.Crds.Admission;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Operator.AdmissionRules.Decisions;

/// <summary>
/// Which outlets a rule is in: those of its spec, and one that it has left until the new one was seen to work. Meanwhile the old outlet
/// follows every change of the rule and its exceptions.
/// </summary>
internal static class OutletDecisions
{
    private const string PolicyStays = "The admission policies stay until every apiserver calls the webhook";
    private const string WebhookStays = "The webhook stays until every apiserver enforces the admission policies";

    /// <returns>The state of the rule in each outlet; null for one that is not reported.</returns>
    public static (OutletVerdict? Policy, OutletVerdict? Webhook) Apply(Draft draft) =>
        draft.Rule.Spec.Outlet == RuleOutlet.Webhook ? WebhookFirst(draft) : PolicyFirst(draft);

    private static (OutletVerdict? Policy, OutletVerdict? Webhook) WebhookFirst(Draft draft)
    {
        // A binding that somebody deletes meanwhile comes back.
        var takesOver = PolicyDecisions.Bindings(draft).Count > 0 || draft.Find(OutletChange.Condition)?.Reason == Reasons.PolicyStays;
        var webhook = WebhookDecisions.Apply(draft, takesOver);
        var stays = takesOver && !webhook.Ready;
        var policy = PolicyDecisions.Apply(draft, wants: stays);
        WebhookDecisions.ReportFailure(draft);
        draft.Toggle(OutletChange.Condition, stays, Reasons.PolicyStays, PolicyStays);
        return (policy, stays ? webhook with { Message = $"{webhook.Message}. {PolicyStays}" } : webhook);
    }

    private static (OutletVerdict? Policy, OutletVerdict? Webhook) PolicyFirst(Draft draft)
    {
        var policy = PolicyDecisions.Apply(draft, wants: true)!;
        var stays = OutletChange.WaitsForPolicies(draft.Rule) && !policy.Ready;
        var webhook = draft.Rule.Spec.Outlet == RuleOutlet.Both ? WebhookDecisions.Apply(draft, takesOver: false) : null;
        if (webhook is not null || stays)
        {
            WebhookDecisions.ReportFailure(draft);
        }
        else
        {
            // This is what lets the replicas drop the rule.
            draft.Status = draft.Status with { WebhookCalls = null };
            draft.Toggle(WebhookFailure.Condition, false, "", "");
        }

        draft.Toggle(OutletChange.Condition, stays, Reasons.WebhookStays, WebhookStays);
        return (stays ? policy with { Message = $"{policy.Message}. {WebhookStays}" } : policy, webhook);
    }
}
