using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Crds.Admission.Status;

/// <summary>The observed state of a rule. Everything is optional, since it is applied as a whole.</summary>
public sealed record AdmissionRuleStatus
{
    /// <summary>The metadata.generation that this status describes. It is -1 until the operator has seen the object.</summary>
    public long? ObservedGeneration { get; init => field = Generations.Observed(value); }

    /// <summary>
    /// Ready: every apiserver enforces the rule through every outlet. PolicyReady, WebhookReady: the same for one outlet. Reconciling,
    /// Stalled and Degraded have their usual meaning. Counted, Compared: whether the counters and the comparison below are kept, and where
    /// else to look. Wait with kubectl wait --for=condition=Ready.
    /// FieldsChecked: whether every field that the expressions name could be checked against a schema. FailsClosed: whether requests are
    /// refused when no webhook answers. ChangingOutlet: the previous outlet still enforces the rule.
    /// </summary>
    [ListType("map", "type")]
    public IReadOnlyList<Condition>? Conditions { get; init; }

    /// <summary>Why the rule or a part of it cannot be enforced, and what may surprise you.</summary>
    [ListType("atomic")]
    public IReadOnlyList<RuleFinding>? Findings { get; init; }

    /// <summary>The RuleExceptions that name the rule.</summary>
    public ExceptionSummary? Exceptions { get; init; }

    /// <summary>The outlet Policy. Absent when the rule does not use it.</summary>
    public PolicyOutletStatus? Policy { get; init; }

    /// <summary>
    /// The outlet Webhook: the replicas that enforce the rule, and the apiservers that call them. Absent when the rule does not use it.
    /// </summary>
    public WebhookCallStatus? WebhookCalls { get; init; }

    /// <summary>When counters and comparison started.</summary>
    public DateTimeOffset? CountedSince { get; init; }

    /// <summary>
    /// The verdicts of all webhook replicas since the rule last changed. Absent for the outlet
    /// Policy, which apiservers count in their own metrics.
    /// </summary>
    public RuleCounters? Counters { get; init; }

    /// <summary>
    /// Outlet Both: whether the webhook agreed with the policy on live requests. In mode Enforce, the webhook only sees requests that the
    /// policy allowed. A mutation differs if the webhook would still change the object after the policy. In the other modes, both verdicts
    /// are in the audit logs of the apiservers: 'daytwo rules compare-log' compares them.
    /// </summary>
    public OutletComparison? Comparison { get; init; }

    /// <summary>
    /// The outlet Webhook: the counts of each replica, which counters and comparison sum up. Absent when the rule does not use it.
    /// </summary>
    public WebhookOutletStatus? Webhook { get; init; }
}

/// <summary>The RuleExceptions that name a rule.</summary>
public sealed record ExceptionSummary
{
    /// <summary>How many are in force.</summary>
    public int? Active { get; init; }

    /// <summary>How many have expired and can be deleted.</summary>
    public int? Expired { get; init; }

    /// <summary>When the next exception expires.</summary>
    public DateTimeOffset? NextExpiry { get; init; }
}

/// <summary>A problem with a rule or one of its exceptions.</summary>
public sealed record RuleFinding
{
    /// <summary>Error: the rule cannot be enforced. Warning: it is enforced, but may surprise you.</summary>
    public FindingLevel? Level { get; init; }

    /// <summary>The field, such as spec.validations[0].expression. That of a RuleException begins with its kind and name.</summary>
    public string? Field { get; init; }

    /// <summary>What is wrong, what is allowed, what to do.</summary>
    public string? Message { get; init; }
}

/// <summary>How severe a finding is.</summary>
public enum FindingLevel
{
    Error,
    Warning,
}
