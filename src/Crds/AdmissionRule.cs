using Daytwo.Crds.Admission;
using Daytwo.Crds.Admission.Status;
using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Crds;

/// <summary>
/// One rule about what the API admits, written once in CEL: validations, mutations, or both. It is enforced by a
/// ValidatingAdmissionPolicy and a MutatingAdmissionPolicy, by a webhook, or by both.
/// </summary>
[CustomResource("admissionrules", "ar")]
[PrinterColumn("Mode", "string", ".spec.mode", Description = "What happens to a request that breaks the rule")]
[PrinterColumn("Outlet", "string", ".spec.outlet", Description = "What enforces the rule: admission policies, a webhook, or both")]
[PrinterColumn(
    "Ready", "string", ".status.conditions[?(@.type==\"Ready\")].status", Description = "Whether every apiserver enforces the rule")]
[PrinterColumn("Exceptions", "integer", ".status.exceptions.active", Description = "RuleExceptions in force")]
[PrinterColumn("Reason", "string", ".status.conditions[?(@.type==\"Ready\")].reason")]
[PrinterColumn("Age", "date", ".metadata.creationTimestamp")]
[PrinterColumn("Next Expiry", "string", ".status.exceptions.nextExpiry", Wide = true, Description = "When the next exception expires")]
[PrinterColumn("Denied", "integer", ".status.counters.denied", Wide = true, Description = "Requests refused by the webhook")]
[PrinterColumn(
    "Shadow Denied", "integer", ".status.counters.shadowDenied", Wide = true, Description = "Requests that the webhook would have refused")]
[PrinterColumn(
    "Differences",
    "integer",
    ".status.comparison.differences",
    Wide = true,
    Description = "Live requests that the policy and the webhook answered differently")]
[PrinterColumn("Message", "string", ".status.conditions[?(@.type==\"Ready\")].message", Wide = true)]
[Rule(
    "self.metadata.name.matches('^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$')",
    @"'\'' + self.metadata.name + '\' is not the name of a rule: use at most 63 lower-case letters, digits, hyphens and dots, since it is also the value of a label'",
    Computed = true)]
public sealed record AdmissionRule : IObject
{
    public ObjectMeta Metadata { get => field ?? new(); init; }

    /// <summary>Which requests the rule checks or changes, and how.</summary>
    [Required]
    public AdmissionRuleSpec Spec { get => field ?? new(); init; }

    /// <summary>The observed state of the rule. Only the operator writes it.</summary>
    public AdmissionRuleStatus Status { get => field ?? new(); init; }
}
