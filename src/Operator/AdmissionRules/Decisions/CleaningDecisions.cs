using Daytwo.Crds;
using Daytwo.Crds.Admission.Status;
using Daytwo.Operator.AdmissionRules.Effects;
using Daytwo.Operator.AdmissionRules.Observation;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.AdmissionRules.Decisions;

/// <summary>
/// The policies of a rule are deleted with it: bindings first, so that no policy is ever half in force. Garbage collection would do it too,
/// where it runs. No finalizer: deleting a rule works when the operator does not.
/// </summary>
internal static class CleaningDecisions
{
    public static Decision<AdmissionRuleStatus, Effect> Decide(Seen seen, DateTimeOffset wall) =>
        new(seen.Rule is { } held ? Withdrawn(held, wall) : new AdmissionRuleStatus(), Next(seen, seen.Made), null, []);

    /// <summary>The next to delete of these objects; null when none is ours.</summary>
    public static Effect? Next(Seen seen, IEnumerable<MadeObject> unwanted) =>
        unwanted.Where(made => made.IsOf(seen.Name) && made.Metadata.DeletionTimestamp is null)
            .OrderByDescending(made => made.Type.Kind.EndsWith("Binding", StringComparison.Ordinal))
            .Select(made => new Effect.Delete(made))
            .FirstOrDefault();

    /// <summary>Somebody else's finalizer can keep a deleted rule for ever. It must not look as if it were in force.</summary>
    private static AdmissionRuleStatus Withdrawn(AdmissionRule rule, DateTimeOffset wall)
    {
        var finalizers = string.Join(", ", rule.Metadata.Finalizers ?? []);
        var message = $"The rule was deleted and its policies with it. The object stays until these finalizers are removed: {finalizers}";
        var conditions = new ConditionList(rule.Status.Conditions, rule.Metadata.Generation, wall)
            .Remove(ConditionTypes.PolicyReady)
            .Set(ConditionTypes.Ready, ConditionStatus.False, Reasons.Deleting, message);
        return rule.Status with { ObservedGeneration = rule.Metadata.Generation, Conditions = conditions.ToList() };
    }
}
