using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Crds.Admission.Status;

namespace Daytwo.Status.Dashboard.Redacting;

/// <summary>Rules without their names, expressions and messages.</summary>
internal static class RedactedRules
{
    public static AdmissionRule Of(AdmissionRule rule, Aliases names) => new()
    {
        Metadata = Redaction.Meta(rule.Metadata, names.Of(nameof(AdmissionRule), rule.Metadata.Name)),
        Spec = new AdmissionRuleSpec
        {
            Mode = rule.Spec.Mode,
            Outlet = rule.Spec.Outlet,
            FailurePolicy = rule.Spec.FailurePolicy,
            Webhook = rule.Spec.Webhook,
        },
        Status = new AdmissionRuleStatus
        {
            Conditions = Redaction.Conditions(rule.Status.Conditions),
            Findings = rule.Status.Findings?
                .Select(finding => new RuleFinding { Level = finding.Level, Message = Redaction.Text(finding.Message) })
                .ToArray(),
            WebhookCalls = rule.Status.WebhookCalls is null ? null : new WebhookCallStatus(),
            Exceptions = rule.Status.Exceptions,
            CountedSince = rule.Status.CountedSince,
            Counters = rule.Status.Counters,
        },
    };
}
