using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Admission;

/// <summary>Which requests the rule checks or changes, and how.</summary>
[Rule(
    "(has(self.validations) && self.validations.size() > 0) || (has(self.mutations) && self.mutations.size() > 0) || (has(self.auditAnnotations) && self.auditAnnotations.size() > 0)",
    "the rule does nothing: give at least one of validations, mutations, auditAnnotations")]
[Rule(
    "!has(self.mutations) || self.mutations.size() == 0 || self.match.resourceRules.exists(r, r.operations.exists(o, o != 'DELETE'))",
    "mutations never run on DELETE, the only operation of match: add CREATE, UPDATE or CONNECT to match.resourceRules, or remove mutations",
    FieldPath = ".mutations")]
[Rule(
    "!has(self.variables) || !has(self.params) || !has(self.params.values) || self.params.values.all(p, !self.variables.exists(v, v.name == p.name))",
    "a name is used by both variables and params.values, which become variables too: rename one of them",
    FieldPath = ".variables")]
[Rule(
    "self.outlet == 'Webhook' || !has(self.validations) || !self.validations.exists(v, has(v.reason) && v.reason == 'Unauthorized')",
    "admission policies do not accept the reason 'Unauthorized': use Forbidden, Invalid or RequestEntityTooLarge, or outlet: Webhook",
    FieldPath = ".validations")]
public sealed record AdmissionRuleSpec
{
    /// <summary>
    /// The requests that the rule applies to. It never applies to leases, nodes, certificate signing requests, access and token reviews,
    /// webhook configurations, admission policies, this API group, and the namespaces kube-system and daytwo-system.
    /// </summary>
    [Required]
    public RuleMatch Match { get => field ?? new(); init; }

    /// <summary>Values that expressions can use: given here, or kept in a ConfigMap.</summary>
    public RuleParams? Params { get; init; }

    /// <summary>Named expressions, used as variables.NAME. Each is evaluated on first use, and can use earlier variables.</summary>
    [Length(0, 64), ListType("map", "name")]
    public IReadOnlyList<RuleVariable>? Variables { get; init; }

    /// <summary>What must be true of a request. The user sees the message of the first that fails; a webhook shows all.</summary>
    [Length(0, 64), ListType("atomic")]
    public IReadOnlyList<RuleValidation>? Validations { get; init; }

    /// <summary>What to write to the audit log for each matching request.</summary>
    [Length(0, 20), ListType("map", "key")]
    public IReadOnlyList<RuleAuditAnnotation>? AuditAnnotations { get; init; }

    /// <summary>Changes applied to objects in order, before validation. Only in mode Enforce.</summary>
    [Length(0, 32), ListType("atomic")]
    public IReadOnlyList<RuleMutation>? Mutations { get; init; }

    /// <summary>Whether mutations run again after a later change to the object. With IfNeeded, mutations must be idempotent.</summary>
    [Default]
    public ReinvocationPolicy ReinvocationPolicy { get; init; }

    /// <summary>
    /// What happens to a request that fails a validation. Enforce refuses it. Warn warns the user. Audit records it in the audit log.
    /// Shadow is like Audit, but a webhook only counts the request. Only Enforce ever refuses or changes a request, even if an expression
    /// fails.
    /// </summary>
    [Default]
    public RuleMode Mode { get; init; }

    /// <summary>
    /// What enforces the rule. Policy: admission policies in the apiserver. Webhook: 'daytwo webhooks'. Both: the policies, then the
    /// webhook, and their verdicts are compared. After a change, the old outlet stays until the new one is seen to work.
    /// </summary>
    [Default]
    public RuleOutlet Outlet { get; init; }

    /// <summary>
    /// What every outlet does when an expression fails, as on a missing field. Fail: the request breaks the rule. Ignore: the request is
    /// allowed. Outside mode Enforce, rules that use a ConfigMap, audit annotations or custom resources always ignore failures, since the
    /// API would refuse the request. It is also the default of webhook.failurePolicy.
    /// </summary>
    [Default]
    public FailurePolicy FailurePolicy { get; init; }

    /// <summary>How the apiserver calls the webhook, for outlets Webhook and Both.</summary>
    public RuleWebhook? Webhook { get; init; }
}

/// <summary>What happens to a request that breaks a rule.</summary>
public enum RuleMode
{
    Enforce,
    Warn,
    Audit,
    Shadow,
}

/// <summary>What enforces a rule.</summary>
public enum RuleOutlet
{
    Policy,
    Webhook,
    Both,
}

/// <summary>What happens to a request when an expression fails.</summary>
public enum FailurePolicy
{
    Fail,
    Ignore,
}

/// <summary>Whether mutations run again when the object was changed after them.</summary>
public enum ReinvocationPolicy
{
    Never,
    IfNeeded,
}
