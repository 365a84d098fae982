using Daytwo.Crds;
using Daytwo.Crds.Exceptions;
using Daytwo.Rules.Exceptions;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.RuleExceptions;

/// <summary>Reports whether an exception is active. It takes effect through the AdmissionRules that it names.</summary>
internal sealed class RuleExceptionDecisions : IRules<RuleExceptionSeen, RuleExceptionStatus, NoEffect>
{
    /// <summary>Helm and Flux apply an exception and its rule in any order, and give up on what is Stalled.</summary>
    private static readonly TimeSpan WaitForRule = TimeSpan.FromMinutes(2);

    public static Decision<RuleExceptionStatus, NoEffect> Decide(RuleExceptionSeen seen, DateTimeOffset wall)
    {
        var conditions = new ConditionList(seen.Exception.Status.Conditions, seen.Exception.Metadata.Generation, wall);
        var wakeAt = Report(seen, wall, conditions);
        return new Decision<RuleExceptionStatus, NoEffect>(
            new RuleExceptionStatus { ObservedGeneration = seen.Exception.Metadata.Generation, Conditions = conditions.ToList() },
            null,
            wakeAt,
            []);
    }

    /// <returns>When to decide again.</returns>
    private static DateTimeOffset? Report(RuleExceptionSeen seen, DateTimeOffset wall, ConditionList conditions)
    {
        if (seen.Exception.Metadata.DeletionTimestamp is not null)
        {
            const string Deleted = "The exception was deleted and has no effect. The object stays until its finalizers are removed";
            conditions.False(ConditionTypes.Active, "Deleting", Deleted).False(ConditionTypes.Ready, "Deleting", Deleted);
            return null;
        }

        return ExceptionSet.Holds(seen.Exception, wall) ? Holding(seen, wall, conditions) : Over(conditions);
    }

    private static DateTimeOffset? Over(ConditionList conditions)
    {
        conditions
            .True(ConditionTypes.Expired, "TimeIsOver", "The exception has expired: it has no effect and can be deleted")
            .False(ConditionTypes.Active, "Expired", "The exception has expired");
        // Expiring is what an exception is meant to do. It must not fail the release that it is a part of.
        Ready(conditions, "Expired", "The exception has expired as planned, and can be deleted");
        return null;
    }

    /// <returns>When it expires, or when another one does and makes room for it.</returns>
    private static DateTimeOffset? Holding(RuleExceptionSeen seen, DateTimeOffset wall, ConditionList conditions)
    {
        var end = seen.Exception.Spec.ExpiresAt;
        var use = RuleUse.Of(seen, wall);
        conditions.False(ConditionTypes.Expired, "NotYet", $"It expires at {end:yyyy-MM-dd'T'HH:mm:ss'Z'}");
        if (use.Reason is not { } reason)
        {
            const string Holds =
                "Every rule that it names exists and applies it. Whether a rule is in force is in the status of that rule";
            Ready(conditions.True(ConditionTypes.Active, "Holds", Holds), "Holds", Holds);
            return end;
        }

        var waitsUntil = reason == "RuleNotFound" ? WaitsUntil(conditions, seen.Exception, wall) : null;
        conditions
            .False(ConditionTypes.Active, reason, use.Message)
            .False(ConditionTypes.Ready, reason, use.Message)
            .Remove(waitsUntil is null ? ConditionTypes.Reconciling : ConditionTypes.Stalled)
            .True(waitsUntil is null ? ConditionTypes.Stalled : ConditionTypes.Reconciling, reason, use.Message);
        return new[] { end, use.ChangesAt, waitsUntil }.Min();
    }

    /// <summary>Null when it has waited long enough for a missing rule. A stalled one waits again after a change of its spec.</summary>
    private static DateTimeOffset? WaitsUntil(ConditionList before, RuleException exception, DateTimeOffset wall)
    {
        if (before.Get(ConditionTypes.Stalled) is { } stalled && stalled.ObservedGeneration == exception.Metadata.Generation)
        {
            return null;
        }

        var until = (before.Get(ConditionTypes.Reconciling)?.LastTransitionTime ?? wall) + WaitForRule;
        return until > wall ? until : null;
    }

    private static void Ready(ConditionList conditions, string reason, string message) =>
        conditions.True(ConditionTypes.Ready, reason, message).Remove(ConditionTypes.Reconciling).Remove(ConditionTypes.Stalled);
}
