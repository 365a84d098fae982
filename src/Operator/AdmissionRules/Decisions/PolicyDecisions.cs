using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Crds.Admission.Status;
using Daytwo.Operator.AdmissionRules.Effects;
using Daytwo.Operator.AdmissionRules.Observation;
using Daytwo.Rules;
using Daytwo.Rules.Comparing;
using Daytwo.Rules.Webhooks;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.AdmissionRules.Decisions;

/// <summary>
/// The outlet Policy: what was rendered is in the API, nothing else of the rule is, and every apiserver was seen to enforce it. What cannot
/// be rendered or is refused leaves the last good policies in force.
/// </summary>
internal static class PolicyDecisions
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(1);

    /// <summary>How long a rule stays Applying while the apiservers have not answered.</summary>
    private static readonly TimeSpan LongestApplying = TimeSpan.FromSeconds(30);

    /// <summary>The same for all steps, because writing a status costs the API more than writing a policy.</summary>
    private static readonly OutletVerdict Applying =
        new(false, Stalled: false, Reasons.Applying, "Writing the policies, and checking whether every apiserver enforces them");

    /// <param name="wants">Whether the rule is to have policies; else they are removed.</param>
    /// <returns>Null when it is not.</returns>
    public static OutletVerdict? Apply(Draft draft, bool wants)
    {
        if (!draft.Rendered.IsRenderable)
        {
            var first = draft.Rendered.Findings[0];
            Relent(draft);
            return wants
                ? new OutletVerdict(false, Stalled: true, Reasons.CannotBeRendered, $"{first.Field}: {first.Message}{StillInForce(draft)}")
                : null;
        }

        var wanted = wants ? draft.Rendered.Objects : [];
        var unwanted = draft.Seen.Made.Where(made => wanted.All(rendered => rendered.Type != made.Type));
        if (CleaningDecisions.Next(draft.Seen, unwanted) is { } delete)
        {
            draft.Do(delete);
        }

        draft.Status = draft.Status with
        {
            Policy = wants
                ? new PolicyOutletStatus { Objects = [.. wanted.Select(rendered => $"{rendered.Type.Kind}/{rendered.Name}")] }
                : null,
        };
        return wants ? Bring(draft, wanted) : null;
    }

    /// <summary>The bindings of the rule that exist: a policy without one does nothing.</summary>
    public static List<MadeObject> Bindings(Draft draft) =>
    [
        .. draft.Seen.Made.Where(made =>
            made.IsOf(draft.Seen.Name) && (made.Type == PolicyTypes.ValidatingBinding || made.Type == PolicyTypes.MutatingBinding)),
    ];

    private static OutletVerdict Bring(Draft draft, IReadOnlyList<RenderedObject> wanted)
    {
        foreach (var rendered in wanted)
        {
            var made = draft.Seen.Made.FirstOrDefault(made => made.Type == rendered.Type);
            if (made is not null && !made.IsOf(draft.Seen.Name))
            {
                return new OutletVerdict(
                    false,
                    Stalled: true,
                    Reasons.NameTaken,
                    $"a {rendered.Type.Kind} named {rendered.Name} exists that does not belong to this rule: delete or rename it, or rename the rule");
            }

            if (made is null || !Shown.By(made.Live.Json, rendered.Json))
            {
                return Refused(draft, rendered) ?? Write(draft, rendered, made);
            }
        }

        return Prove(draft);
    }

    private static OutletVerdict Prove(Draft draft)
    {
        ObjectState[] states = [.. draft.Seen.Made.Where(made => made.IsOf(draft.Seen.Name)).Select(made => made.State)];
        var standing = ProofDecisions.Judge(draft, states, draft.Seen.Proof, draft.Seen.AwaitsProof ? null : new Effect.Prove(states));
        draft.Status = draft.Status with
        {
            Policy = draft.Status.Policy! with
            {
                ActiveOn = standing.ActiveOn,
                Digest = standing.Proven ? RuleDigest.Of(draft.Rendered) : null,
                PendingOn = standing.PendingOn,
            },
        };
        return standing switch
        {
            { Proven: true } => new OutletVerdict(
                true,
                Stalled: false,
                Reasons.InForce,
                string.Create(CultureInfo.InvariantCulture, $"{draft.Seen.Proof.Servers.Count} apiserver(s) enforce the policies")),
            { Pending: [var first, ..] } => new OutletVerdict(
                false, Stalled: false, Reasons.NotYetInForce, $"Not yet enforced by {first.Server}: {first.Pending}"),
            _ when IsStillApplying(draft) => Applying,
            _ => new OutletVerdict(
                false, Stalled: false, Reasons.NotYetInForce, "The policies are written; checking whether every apiserver enforces them"),
        };
    }

    private static bool IsStillApplying(Draft draft) =>
        draft.Find(ConditionTypes.PolicyReady) is { Reason: Reasons.Applying } before
        && draft.Wall - before.LastTransitionTime < LongestApplying;

    private static OutletVerdict Write(Draft draft, RenderedObject rendered, MadeObject? made)
    {
        if (made is not null
            && draft.Status.ObservedGeneration == draft.Rule.Metadata.Generation
            && draft.Status.Exceptions == draft.Rule.Status.Exceptions)
        {
            draft.Notify(
                NoticeLevel.Warning,
                Reasons.Restored,
                "UpdatePolicy",
                $"{rendered.Type.Kind} {rendered.Name} was changed by someone else or by another version of Daytwo, and is restored");
        }

        draft.Do(made is null ? new Effect.Create(rendered) : new Effect.Update(rendered, made));
        return Applying;
    }

    /// <summary>The same is not asked again before a while: what the API lacks may come.</summary>
    private static OutletVerdict? Refused(Draft draft, RenderedObject rendered)
    {
        if (draft.Seen.Refusal is not { } refusal
            || refusal.Kind != rendered.Type.Kind
            || refusal.At + RetryDelay <= draft.Wall
            || refusal.Content != rendered.Json.ToJsonString())
        {
            return null;
        }

        draft.WakeAt(refusal.At + RetryDelay);
        Relent(draft);
        return new OutletVerdict(
            false, Stalled: true, Reasons.RefusedByApi, RefusalText.Of(draft.Rule, draft.Rendered, refusal) + StillInForce(draft));
    }

    /// <summary>
    /// A rule that was taken out of mode Enforce must not go on refusing and changing requests because it has a mistake as well.
    /// </summary>
    private static void Relent(Draft draft)
    {
        if (CleaningDecisions.Next(draft.Seen, draft.Seen.Made.Where(made => Enforces(draft, made))) is { } delete)
        {
            draft.Do(delete);
        }
    }

    /// <summary>Whether a binding does what the mode of the rule forbids.</summary>
    private static bool Enforces(Draft draft, MadeObject made) =>
        draft.Rule.Spec.Mode != RuleMode.Enforce
        && (made.Type == PolicyTypes.MutatingBinding
            || (made.Type == PolicyTypes.ValidatingBinding
                && made.Live.Json["spec"]?["validationActions"] is JsonArray actions
                && actions.Any(action => (string?)action == "Deny")));

    private static string StillInForce(Draft draft)
    {
        var bindings = Bindings(draft);
        return bindings.Count == 0 ? ""
            : bindings.Any(made => Enforces(draft, made))
                ? $" (the previous policies are removed, since mode {draft.Rule.Spec.Mode} must not refuse or change anything)"
            : " (the previous policies stay in force)";
    }
}
