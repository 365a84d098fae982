using Daytwo.Crds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.AdmissionRules.Canary;
using Daytwo.Operator.AdmissionRules.Observation;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;

namespace Daytwo.Operator.AdmissionRules.Effects;

/// <summary>Reads what a decision is based on: the rule and its exceptions from the cache, its policies from the API.</summary>
internal sealed class Observer(
    PolicyReader policies,
    Informer<AdmissionRule> rules,
    Informer<RuleException> exceptions,
    CanaryKeeper canary,
    CanaryRounds rounds,
    WebhookCanaryKeeper webhooks,
    RefusalMemory refusals,
    Replicas replicas,
    FieldChecker fields)
{
    /// <exception cref="ApiErrorException">The API refuses to return a policy.</exception>
    public async ValueTask<Seen> Observe(ObjectKey key, CancellationToken ct)
    {
        var rule = rules.Store.Get(key);
        if (rule is null)
        {
            fields.Forget(key.Name);
        }

        // An exception without its spec may be about any rule.
        exceptions.Store.List().Where(exception => exception.Spec.Rules is [] || exception.Spec.Rules.Contains(key.Name)).RequireReadable();
        var report = rule is null ? null : await fields.Of(rule, ct);
        // The status is written before any policy.
        var isNew = rule is { Status.Conditions: null };
        var made = isNew ? await policies.ReadWatched(key.Name, ct) : await policies.Read(key.Name, ct);
        // Read before the proof: a round that ends in between would look as if it had left this rule out.
        var awaitsProof = rounds.IsWaiting(key.Name);
        if (awaitsProof)
        {
            policies.KeepForNextStep(key.Name, made);
        }

        return new Seen(
            key.Name, rule, exceptions.Store.List(), made, refusals.Of(key.Name), canary.Proof, webhooks.Proof, replicas.Reports)
        {
            Reach = replicas.Reach,
            Fields = report,
            AwaitsProof = awaitsProof,
        };
    }
}
