using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Rules.Webhooks;
using Microsoft.Extensions.Logging;

namespace Daytwo.Operator.AdmissionRules.Effects;

/// <summary>
/// Keeps the webhook configurations to what rules ask for while no replica is alive to do it. Otherwise a rule that failed closed would go
/// on refusing requests after it was deleted or set to another mode, which is what people do when the webhooks are down.
/// </summary>
/// <remarks>A watch that went blind would make replicas look dead and rules gone, so both are read
/// again before anything is written.</remarks>
/// <param name="replicas">What is said of the replicas.</param>
internal sealed class OrphanWatch(KubernetesClient client, Replicas replicas, string ns, TimeProvider time, ILogger logger)
{
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(5);

    /// <summary>Watches until cancelled. Clusters whose apiservers never reached a webhook cost nothing.</summary>
    public async Task Run(CancellationToken ct)
    {
        while (!ct.IsCancellationRequested)
        {
            await Task.Delay(Period, time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!ct.IsCancellationRequested
                && replicas.Reach is { } reach
                && !replicas.Reports.Any(report => report.IsLive(time.GetUtcNow())))
            {
                await Mend(reach.ByAll, ct);
            }
        }
    }

    private async Task Mend(bool closed, CancellationToken ct)
    {
        try
        {
            var leases = await client.List(
                Lease.Resource, new ListRequest { Namespace = ns, LabelSelector = ReplicaReport.LabelSelector }, ct);
            if (leases.Required().All.Any(replicas.IsNews))
            {
                return;
            }

            var rules = (await client.List(Kinds.AdmissionRules, new ListRequest(), ct)).Required().RequireAll();

            // An exception that cannot be read exempts nothing here: it must not keep a deleted rule in the entries.
            var exceptions = (await client.List(Kinds.RuleExceptions, new ListRequest(), ct)).Required().All;
            var plan = EntryPlan.Of(rules, [.. exceptions], time.GetUtcNow());
            foreach (var phase in Enum.GetValues<AdmissionPhase>())
            {
                await Mend(phase, plan, closed, ct);
            }
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            logger.OrphansNotMended(e.Message);
        }
    }

    private async Task Mend(AdmissionPhase phase, EntryPlan plan, bool closed, CancellationToken ct)
    {
        var resource = DynamicObject.Resource(ConfigurationType.Of(phase));
        var found = await client.Get(resource, null, EntryRendering.ConfigurationName, ct);
        if (found.OrNull() is not { } live
            || live.Json["webhooks"] is not JsonArray entries
            || OrphanedEntries.Mend(phase, plan, entries, closed) is not { } mended)
        {
            return;
        }

        var body = (JsonObject)live.Json.DeepClone();
        body["webhooks"] = mended;
        (body["metadata"] as JsonObject)?.Remove("managedFields");
        var refusal = (await client.Replace(resource, null, live.Metadata.Name, body, KubernetesJson.Default.JsonObject, ct)).Error;
        if (refusal is { Kind: ApiErrorKind.Invalid } && plan.HasWrittenConditions)
        {
            await Mend(phase, plan.WithoutWrittenConditions(), closed, ct);
        }
        else if (refusal is not null)
        {
            logger.OrphansNotMended(refusal.ToString());
        }
        else
        {
            logger.OrphansMended(resource.Type.Kind);
        }
    }
}
