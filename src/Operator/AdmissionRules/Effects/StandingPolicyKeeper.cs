using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Results;
using Daytwo.Rules;

namespace Daytwo.Operator.AdmissionRules.Effects;

/// <summary>
/// Creates the <see cref="StandingPolicies"/> before a policy with parameters is written, and never deletes them. A cluster without such a
/// rule gets none, since they make every apiserver cache all ConfigMaps.
/// </summary>
internal sealed class StandingPolicyKeeper(KubernetesClient client, Func<IEnumerable<AdmissionRule>> rules)
{
    private volatile bool _created;

    /// <returns>Null, or why the effect has to wait.</returns>
    public async ValueTask<ApiError?> Before(Effect effect, CancellationToken ct)
    {
        if (!IsNeeded(effect))
        {
            return null;
        }

        var error = await StandingPolicies.Create(client, ct);
        _created = error is null;
        return error;
    }

    private bool IsNeeded(Effect effect) => effect switch
    {
        Effect.Create create => StandingPolicies.AreNeededBy(create.Wanted.Json),
        Effect.Update update => StandingPolicies.AreNeededBy(update.Wanted.Json),
        // Policies of an earlier release need no write, but every new leader asks for a proof.
        Effect.Prove => !_created && rules().Any(rule => rule is { Spec.Params.ConfigMap: not null, Status.Policy: not null }),
        _ => false,
    };
}
