using System.Text.Json.Serialization;
using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.AdmissionRules.Decisions;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Status;

/// <summary>What <c>daytwo status</c> reports about one AdmissionRule.</summary>
/// <param name="InForce">Whether every apiserver applies it.</param>
public sealed record RuleState(string Name, RuleMode Mode, bool InForce)
{
    private const string UnknownField = Reasons.UnknownField;

    private const string NotReached = "requests may pass unchecked until every apiserver has reached the webhooks";

    /// <summary>New rules and changes reach all apiservers within seconds.</summary>
    private static readonly TimeSpan Late = TimeSpan.FromMinutes(5);

    /// <summary>What needs a person; null when nothing does.</summary>
    public string? Problem => Concern?.Problem;

    public bool Good => Problem is null;

    [JsonIgnore]
    public Concern? Concern { get; private init; }

    /// <summary>Names a field that the rule reads and the objects do not have. The rule is in force all the same.</summary>
    public string? Warning { get; init; }

    /// <summary>Whether requests are refused when no webhook answers; null for a rule that no webhook serves.</summary>
    public bool? FailsClosed { get; init; }

    /// <summary>The same in words, with the cause.</summary>
    public string? WithoutWebhook { get; init; }

    public static RuleState Of(AdmissionRule rule, DateTimeOffset now)
    {
        var conditions = rule.Status.Conditions ?? [];
        var ready = conditions.FirstOrDefault(condition => condition.Type == ConditionTypes.Ready);
        var isStalled = conditions.Any(condition => condition is { Type: ConditionTypes.Stalled, Status: "True" });
        var since = ready?.LastTransitionTime ?? rule.Metadata.CreationTimestamp;
        var isFault = ready is not { Status: "True" } && (isStalled || since is null || now - since > Late);
        var misspelt = conditions.FirstOrDefault(found => found is { Type: ConditionTypes.Degraded, Status: "True", Reason: UnknownField });
        var state = new RuleState(rule.Metadata.Name, rule.Spec.Mode, ready is { Status: "True" })
        {
            Concern = isFault ? NotInForce(rule.Metadata.Name, ready) with { Since = since } : Misspelt(rule.Metadata.Name, misspelt),
            Warning = misspelt?.Message,
        };
        return EntryPlan.IsServed(rule) ? state.WithFailure(WebhookFailure.Of(rule), conditions) : state;
    }

    private RuleState WithFailure(WebhookFailure failure, IReadOnlyList<Condition> conditions) =>
        failure.Refuses && !conditions.Any(condition => condition is { Type: WebhookFailure.Condition, Status: "True" })
            ? this with { FailsClosed = false, WithoutWebhook = NotReached }
            : this with { FailsClosed = failure.Refuses, WithoutWebhook = failure.Words };

    /// <summary>Such a rule refuses everything, or checks nothing.</summary>
    private static Concern? Misspelt(string name, Condition? degraded) => degraded?.Message is { } message
        ? new(nameof(AdmissionRule), name, message, $"daytwo rules explain {name}") { Reason = UnknownField, Quotes = degraded.Type }
        : null;

    private static Concern NotInForce(string name, Condition? ready) => ready is null
        ? Concern.Described(nameof(AdmissionRule), name, "no operator has processed it yet; check that 'daytwo operator' is running")
        : Concern.Quoting(nameof(AdmissionRule), name, ready, "is not in force: ");
}
