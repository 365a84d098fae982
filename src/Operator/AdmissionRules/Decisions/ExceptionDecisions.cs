using Daytwo.Crds.Admission.Status;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.AdmissionRules.Decisions;

/// <summary>Counts the exceptions, and decides again when the next one expires.</summary>
internal static class ExceptionDecisions
{
    public static void Apply(Draft draft)
    {
        var exceptions = draft.Rendered.Exceptions;
        draft.WakeAt(exceptions.NextExpiry);
        var before = draft.Status.Exceptions;
        draft.Status = draft.Status with
        {
            Exceptions = new ExceptionSummary
            {
                Active = exceptions.Active.Count,
                Expired = exceptions.Expired.Count,
                NextExpiry = exceptions.NextExpiry,
            },
        };
        if (before?.NextExpiry is { } end && end <= draft.Wall)
        {
            foreach (var exception in exceptions.Expired.Where(exception => exception.Spec.ExpiresAt >= end))
            {
                draft.Notify(
                    NoticeLevel.Normal,
                    Reasons.ExceptionExpired,
                    "EndException",
                    $"RuleException {exception.Metadata.Name} of {exception.Spec.Owner} has expired: the rule applies again to the requests that were exempt");
            }
        }
    }
}
