using System.Collections.Frozen;
using Daytwo.Crds;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.AdmissionRules.ApiServers;
using Daytwo.Operator.AdmissionRules.Observation;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Operator.AdmissionRules.Canary;

/// <summary>
/// Proves on each apiserver that it calls the webhooks as the rules ask, reaches them and trusts them: by a dry run that only the webhooks
/// answer (<see cref="WebhookCanary"/>). One canary serves all rules; replicas write it.
/// </summary>
/// <param name="rules">As the informer has them.</param>
/// <param name="replicas">What webhook replicas say of themselves, the dead too.</param>
internal sealed class WebhookCanaryKeeper(
    EndpointApiServers servers,
    ReachKeeper reached,
    Func<IEnumerable<AdmissionRule>> rules,
    Func<IEnumerable<RuleException>> exceptions,
    Func<IEnumerable<ReplicaReport>> replicas,
    string ns,
    TimeProvider time) : IDisposable
{
    private readonly SemaphoreSlim _gate = new(1, 1);
    private volatile CanaryResult _proof = CanaryResult.None;

    public CanaryResult Proof => _proof;

    /// <summary>Asks each apiserver once, with one request, and stores the answers in <see cref="Proof"/>.</summary>
    /// <returns>Null, or why the list of apiservers that reach the webhooks could not be written.</returns>
    public async Task<ApiError?> Ask(CancellationToken ct)
    {
        await _gate.WaitAsync(ct);
        try
        {
            var served = rules().Where(EntryPlan.IsServed).ToList();
            var plan = EntryPlan.Of(served, [.. exceptions()], time.GetUtcNow());
            var asked = served.Select(WebhookStates.Of).Concat(WebhookStates.Of(replicas(), time.GetUtcNow())).ToFrozenSet();
            var (closed, open) = (Expected(plan, closed: true), Expected(plan, closed: false));
            var answers = await Task.WhenAll((await servers.List(ct)).Select(server => Probe(server, closed, open, ct)));
            var (reach, error) = closed is [] ? (null, null) : await reached.Take(answers, ct);
            _proof = _proof.After(asked, [.. answers.Select(answer => answer.ToProof(reach is { ByAll: true }))], time.GetUtcNow());
            return error;
        }
        finally
        {
            _gate.Release();
        }
    }

    public void Dispose() => _gate.Dispose();

    /// <summary>For each phase that has entries, the answers that prove them: with the conditions that users wrote, or without.</summary>
    private static string[][] Expected(EntryPlan plan, bool closed)
    {
        EntryPlan[] forms = [plan, plan.WithoutWrittenConditions()];
        return
        [
            .. Enum.GetValues<AdmissionPhase>()
                .Select(phase => forms.Select(form => WebhookCanary.Expected(phase, form, closed)).OfType<string>().ToArray())
                .Where(answers => answers.Length > 0),
        ];
    }

    private async Task<CallAnswer> Probe(KnownApiServer server, string[][] closed, string[][] open, CancellationToken ct)
    {
        if (closed is [])
        {
            // Rules that neither change nor judge anything have no entries: nothing is called.
            return new CallAnswer(server.Name, null, null);
        }

        try
        {
            var lease = new LeaseWrite(new ObjectMetaWrite { Name = WebhookCanary.LeaseName }, new LeaseSpec());
            var answer = await server.Client.CreateDryRun(Lease.Resource, ns, lease, KubernetesJson.Default.LeaseWrite, ct);
            return answer.Error is { } error
                ? new CallAnswer(server.Name, CallFailure.Explain(error.Message), CallFailure.IsOne(error.Message) ? false : null)
                : Read(server.Name, answer.Warnings, closed, open);
        }
        catch (ApiUnreachableException e)
        {
            return new CallAnswer(server.Name, e.Message, null);
        }
    }

    private static CallAnswer Read(string server, IReadOnlyList<string> warnings, string[][] closed, string[][] open) =>
        Says(warnings, closed) ? new CallAnswer(server, null, Reached: true)
        : Says(warnings, open) ? new CallAnswer(server, null, Reached: true, IsOpen: true)
        : new CallAnswer(server, "it does not call the webhooks for the newest rules yet", warnings.Any(WebhookCanary.IsOne) ? true : null);

    private static bool Says(IReadOnlyList<string> warnings, string[][] expected) =>
        expected.All(answers => answers.Any(says => warnings.Any(warning => warning.Contains(says, StringComparison.Ordinal))));
}
