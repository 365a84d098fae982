using Daytwo.Crds;
using Daytwo.Crds.Admission.Status;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.AdmissionRules.Canary;
using Daytwo.Operator.AdmissionRules.Observation;
using Daytwo.Rules;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.AdmissionRules.Effects;

/// <summary>Observes AdmissionRules, writes their status and carries out the effects of decisions.</summary>
internal sealed class AdmissionRuleEffects(
    KubernetesClient client,
    Observer observer,
    PolicyReader reader,
    PolicyWriter writer,
    StandingPolicyKeeper standing,
    CanaryRounds rounds,
    WebhookCanaryKeeper webhooks,
    RefusalMemory refusals,
    RuleMetrics metrics,
    TimeProvider time) : IEffects<Seen, AdmissionRuleStatus, Effect>
{
    public const string FieldManager = "daytwo-operator";

    private readonly StatusWriter<AdmissionRule, AdmissionRuleStatus> _status =
        new(client, Kinds.AdmissionRules, CrdsJson.Default.AdmissionRuleStatus, FieldManager) { RequiresVersion = true };

    public async ValueTask<Seen?> Observe(ReconcileContext context, CancellationToken ct)
    {
        var seen = await observer.Observe(context.Key, ct);
        if (seen.Rule is null)
        {
            metrics.Forget(seen.Name);
            refusals.Forget(seen.Name);
        }
        else
        {
            metrics.Show(seen.Name, seen.Rule.Status);
        }

        return seen;
    }

    public ObjectReference Regarding(Seen seen) =>
        seen.Rule is { } rule
            ? ObjectReference.To(Kinds.AdmissionRules.Type, rule.Metadata)
            : ObjectReference.To(Kinds.AdmissionRules.Type, new ObjectMeta { Name = seen.Name });

    /// <summary>A rule that is gone has no status.</summary>
    public bool IsCurrent(Seen seen, AdmissionRuleStatus status) =>
        seen.Rule is not { } rule || JsonEquality.Of(rule.Status, status, CrdsJson.Default.AdmissionRuleStatus);

    public ValueTask<StepOutcome> WriteStatus(ReconcileContext context, Seen seen, AdmissionRuleStatus status, CancellationToken ct)
    {
        metrics.Show(seen.Rule!.Metadata.Name, status);
        return _status.Write(context, seen.Rule, status, ct);
    }

    public async ValueTask<StepOutcome> Act(ReconcileContext context, Seen seen, Effect effect, CancellationToken ct) =>
        await standing.Before(effect, ct) is { } error ? StepOutcome.Of(error) : await Do(context, seen, effect, ct);

    private async ValueTask<StepOutcome> Do(ReconcileContext context, Seen seen, Effect effect, CancellationToken ct) => effect switch
    {
        Effect.Create create => await Create(context, seen, create, ct),
        Effect.Update update => Written(seen, update.Wanted, await writer.Update(context, update, ct)),
        Effect.Delete delete => StepOutcome.Of(await writer.Delete(context, delete, ct)),
        Effect.Prove prove => await Prove(seen, prove, ct),
        Effect.ProveWebhooks => StepOutcome.Of(await webhooks.Ask(ct)),
        _ => throw new InvalidOperationException($"Unknown effect {effect}"),
    };

    private async ValueTask<StepOutcome> Create(ReconcileContext context, Seen seen, Effect.Create create, CancellationToken ct)
    {
        var result = await writer.Create(context, create, ct);
        if (result.Succeeded(out var created))
        {
            reader.KeepForNextStep(seen.Name, [.. seen.Made, new MadeObject(create.Wanted.Type, created)]);
        }

        return Written(seen, create.Wanted, result.Error);
    }

    private async ValueTask<StepOutcome> Prove(Seen seen, Effect.Prove prove, CancellationToken ct)
    {
        reader.KeepForNextStep(seen.Name, seen.Made);
        rounds.Join(seen.Name, prove.States);
        // A new leader has no proof yet, so every further rule that this worker took meanwhile would turn not Ready.
        await rounds.FirstRound.WaitAsync(ct);
        return StepOutcome.Ok;
    }

    /// <summary>Remembers what the API would refuse again, so that the next decision reports it. Anything else is retried.</summary>
    private StepOutcome Written(Seen seen, RenderedObject wanted, ApiError? error)
    {
        if (error is { Kind: ApiErrorKind.Invalid or ApiErrorKind.Forbidden or ApiErrorKind.NotFound })
        {
            refusals.Remember(seen.Name, new Refusal(wanted.Type.Kind, wanted.Json.ToJsonString(), error, time.GetUtcNow()));
            return StepOutcome.Ok;
        }

        if (error is null)
        {
            refusals.Forget(seen.Name);
        }

        return StepOutcome.Of(error);
    }
}
