using Daytwo.Crds.Admission.Status;
using Daytwo.Operator.AdmissionRules.Effects;
using Daytwo.Operator.AdmissionRules.Observation;
using Daytwo.Rules;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.AdmissionRules.Decisions;

/// <summary>Decides about AdmissionRules.</summary>
internal sealed class AdmissionRuleDecisions : IRules<Seen, AdmissionRuleStatus, Effect>
{
    public static Decision<AdmissionRuleStatus, Effect> Decide(Seen seen, DateTimeOffset wall)
    {
        if (seen.Rule is not { Metadata.DeletionTimestamp: null } rule)
        {
            return CleaningDecisions.Decide(seen, wall);
        }

        var draft = new Draft(seen, rule, RuleRenderer.Render(rule, seen.Exceptions, wall), wall);
        ExceptionDecisions.Apply(draft);
        var (policy, webhook) = OutletDecisions.Apply(draft);
        TrafficDecisions.Apply(draft);
        TrafficConditionDecisions.Apply(draft, policy);
        ConditionDecisions.Apply(draft, policy, webhook);
        return draft.Finish();
    }
}
