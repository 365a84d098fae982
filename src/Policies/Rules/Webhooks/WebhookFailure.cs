using Daytwo.Crds;
using Daytwo.Crds.Admission;

namespace Daytwo.Rules.Webhooks;

/// <summary>What happens to the requests of a rule when no webhook answers, and why. Entries, status and reports all ask here.</summary>
public sealed record WebhookFailure(WebhookFailurePolicy Policy, FailureSource Source)
{
    /// <summary>The condition of a rule that says it. Its reason is the source, and so the memory of what a rule has kept.</summary>
    public const string Condition = "FailsClosed";

    public bool Refuses => Policy == WebhookFailurePolicy.Fail;

    /// <summary>No default locks out the pod network, which the webhooks need to start.</summary>
    public bool SparesPodNetwork => Refuses && Source == FailureSource.FollowsRule;

    /// <summary>Completes "When no webhook answers, ".</summary>
    public string Words => Source switch
    {
        FailureSource.ModeRefusesNothing => "requests pass unchecked, since only mode Enforce refuses any",
        FailureSource.KeptFromEarlierRelease =>
            "requests pass unchecked, as before Daytwo's upgrade; to refuse them, set webhook.failurePolicy to Fail",
        FailureSource.SetForWebhook when Refuses => "requests are refused (webhook.failurePolicy is Fail)",
        FailureSource.SetForWebhook => "requests pass unchecked (webhook.failurePolicy is Ignore)",
        _ when Refuses => "requests are refused, except those that start the pod network (failurePolicy is Fail)",
        _ => "requests pass unchecked (failurePolicy is Ignore)",
    };

    public static WebhookFailure Of(AdmissionRule rule)
    {
        var (spec, set) = (rule.Spec, rule.Spec.Webhook?.FailurePolicy);
        if (spec.Mode != RuleMode.Enforce)
        {
            return new WebhookFailure(WebhookFailurePolicy.Ignore, FailureSource.ModeRefusesNothing);
        }

        // A stored Ignore is kept too: it may be the API's former default, which replacing the rule with its own manifest removes.
        if (spec.FailurePolicy == FailurePolicy.Fail && set != WebhookFailurePolicy.Fail && IsOfEarlierRelease(rule))
        {
            return new WebhookFailure(WebhookFailurePolicy.Ignore, FailureSource.KeptFromEarlierRelease);
        }

        if (set is { } policy)
        {
            return new WebhookFailure(policy, FailureSource.SetForWebhook);
        }

        var own = spec.FailurePolicy == FailurePolicy.Fail ? WebhookFailurePolicy.Fail : WebhookFailurePolicy.Ignore;
        return new WebhookFailure(own, FailureSource.FollowsRule);
    }

    /// <summary>
    /// Nothing in the spec tells a rule that was written when webhooks failed open by default. Its status does: operators of that time
    /// reported on its webhook without <see cref="Condition"/>. A condition is the memory because no older CRD prunes it.
    /// </summary>
    private static bool IsOfEarlierRelease(AdmissionRule rule)
    {
        var conditions = rule.Status.Conditions ?? [];
        return conditions.FirstOrDefault(condition => condition.Type == Condition) is { } said
            ? said.Reason == nameof(FailureSource.KeptFromEarlierRelease)
            : conditions.Any(condition => condition.Type == ConditionTypes.WebhookReady);
    }
}

/// <summary>What decides about requests that no webhook answers. The names are reasons of a condition.</summary>
public enum FailureSource
{
    FollowsRule,
    SetForWebhook,
    KeptFromEarlierRelease,
    ModeRefusesNothing,
}
