using System.Globalization;
using Daytwo.Crds;
using Daytwo.Crds.Admission.Status;
using Daytwo.Operator.AdmissionRules.Effects;
using Daytwo.Operator.AdmissionRules.Observation;
using Daytwo.Rules.Webhooks;
using ConditionStatus = Daytwo.Runtime.Conditions.ConditionStatus;

namespace Daytwo.Operator.AdmissionRules.Decisions;

/// <summary>
/// The outlet Webhook: served by the replicas of <c>daytwo webhooks</c>, ready when every live one has loaded exactly what the rule is
/// rendered to now, and every apiserver was seen to call them as the rule asks.
/// </summary>
internal static class WebhookDecisions
{
    /// <param name="takesOver">Whether policies are removed once this outlet is ready.</param>
    public static OutletVerdict Apply(Draft draft, bool takesOver)
    {
        if (!draft.Rendered.IsRenderable)
        {
            var first = draft.Rendered.Findings[0];
            return new OutletVerdict(
                false, Stalled: true, Reasons.CannotBeRendered, $"{first.Field}: {first.Message} ({Meanwhile(draft)})");
        }

        var agreement = WebhookAgreement.Of(draft.Seen.Name, RuleDigest.Of(draft.Rendered), draft.Seen.Replicas, draft.Wall);
        draft.Status = draft.Status with
        {
            WebhookCalls = new WebhookCallStatus
            {
                LoadedBy = agreement.LoadedBy,
                PendingOn = agreement.PendingOn is [] ? null : agreement.PendingOn,
            },
        };
        // The digest is the same in every outlet, so a replica may report it from before the change.
        var behind = draft.Seen.Replicas.FirstOrDefault(report => takesOver && report.IsLive(draft.Wall) && !report.HasSeen(draft.Rule));
        return agreement switch
        {
            { IsReached: true } when behind is not null => new OutletVerdict(
                false,
                Stalled: false,
                Reasons.NotYetInForce,
                $"{behind.Replica}: has not confirmed the change of the outlet yet; if it is older than the operator, upgrade it"),
            { IsReached: true } => Prove(draft, agreement.LoadedBy.Count),
            { Refused: { } refused } => new OutletVerdict(false, Stalled: true, Reasons.RefusedByWebhook, refused),
            { PendingOn: [var first, ..] } => new OutletVerdict(false, Stalled: false, Reasons.NotYetInForce, first),
            _ => Nobody(draft),
        };
    }

    /// <summary>Says what happens when no webhook answers. Also while the rule leaves the outlet: the reason is its memory.</summary>
    public static void ReportFailure(Draft draft)
    {
        var failure = WebhookFailure.Of(draft.Rule);
        if (failure.Refuses && draft.Seen.Reach is not { ByAll: true })
        {
            var once = "Once every apiserver was seen to reach the webhooks";
            draft.Set(WebhookFailure.Condition, false, Reasons.NotYetInForce, $"{once}: when no webhook answers, {failure.Words}");
        }
        else
        {
            draft.Set(WebhookFailure.Condition, failure.Refuses, failure.Source.ToString(), $"When no webhook answers, {failure.Words}");
        }
    }

    /// <summary>A rule that was ready stays so while replicas come and go and apiservers are asked about them.</summary>
    private static OutletVerdict Prove(Draft draft, int replicas)
    {
        var (rule, proof) = (WebhookStates.Of(draft.Rule), draft.Seen.WebhookProof);
        var standing = ProofDecisions.Judge(
            draft, [rule, .. WebhookStates.Of(draft.Seen.Replicas, draft.Wall)], proof, new Effect.ProveWebhooks());
        draft.Status = draft.Status with
        {
            WebhookCalls = draft.Status.WebhookCalls! with { ActiveOn = standing.ActiveOn, PendingOn = standing.PendingOn },
        };
        var stays =
            standing.Patient && proof.Proven.Contains(rule) && draft.Find(ConditionTypes.WebhookReady) is { Status: ConditionStatus.True };
        if (standing.Proven || stays)
        {
            return new OutletVerdict(
                true,
                Stalled: false,
                Reasons.InForce,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{replicas} webhook replica(s) enforce the rule, and {proof.Servers.Count} apiserver(s) call them"));
        }

        return new OutletVerdict(
            false,
            Stalled: false,
            Reasons.NotYetInForce,
            standing.Pending is [var first, ..]
                ? $"Not yet enforced by {first.Server}: {first.Pending}{WhileOpen(draft)}"
                : "The webhook replicas have loaded the rule; checking whether every apiserver calls them");
    }

    /// <summary>Whether requests are refused when no webhook answers. Unknown is yes: what was in force before stays so.</summary>
    private static bool FailsClosed(Draft draft) => WebhookFailure.Of(draft.Rule).Refuses && draft.Seen.Reach is not { ByAll: false };

    private static string WhileOpen(Draft draft) =>
        WebhookFailure.Of(draft.Rule).Refuses && !FailsClosed(draft)
            ? ". The failure policy Fail takes effect once every apiserver has reached the webhooks: until then, requests that no webhook answers are allowed"
            : "";

    /// <summary>
    /// What happens to requests while the rule cannot be rendered: replicas that have an earlier version keep enforcing it.
    /// </summary>
    private static string Meanwhile(Draft draft)
    {
        var live = draft.Seen.Replicas.Where(report => report.IsLive(draft.Wall)).ToList();
        var asBefore = live.Count(report => report.Rules.TryGetValue(draft.Seen.Name, out var said) && ReplicaReport.Judges(said));
        return live.Count == 0 ? "no webhook replica is alive"
            : asBefore == live.Count ? "the webhook replicas enforce the previous version of the rule until they restart"
            : asBefore == 0
                ? "no webhook replica has an earlier version of the rule: requests are allowed, whatever the failure policy"
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{asBefore} of {live.Count} webhook replicas enforce the previous version of the rule; the others have restarted since and allow requests");
    }

    private static OutletVerdict Nobody(Draft draft)
    {
        if (draft.Seen.Replicas.MaxBy(replica => replica.RenewedAt) is not { } last)
        {
            return new OutletVerdict(
                false,
                Stalled: true,
                Reasons.OutletMissing,
                "no webhook replica is running: apply config/webhooks, or set spec.outlet to Policy, which gives the same verdicts");
        }

        var meanwhile = FailsClosed(draft) ? "refused" : "allowed without being checked";
        return new OutletVerdict(
            false,
            Stalled: true,
            Reasons.ReplicasSilent,
            string.Create(
                CultureInfo.InvariantCulture,
                $"no webhook replica is alive; the last one, {last.Replica}, was seen at {last.RenewedAt:yyyy-MM-dd'T'HH:mm:ss'Z'}. Until one is back, requests that the rule applies to are {meanwhile}: check the pods and logs of the Deployment daytwo-webhooks, or set spec.outlet to Policy"));
    }
}
