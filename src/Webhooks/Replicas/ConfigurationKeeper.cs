using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Results;
using Daytwo.Rules.Webhooks;
using Daytwo.Runtime;
using Daytwo.Runtime.Metrics;
using Daytwo.Webhooks.Configurations;
using Microsoft.Extensions.Logging;

namespace Daytwo.Webhooks.Replicas;

/// <summary>
/// Keeps both webhook configurations in sync with rules and replicas. All replicas write the same content, so order does not matter.
/// </summary>
internal sealed class ConfigurationKeeper
{
    private readonly WebhooksOptions _options;
    private readonly RuntimeServices _services;
    private readonly ReplicaView _view;
    private readonly Dictionary<AdmissionPhase, ConfigurationWriter> _writers;
    private readonly ILogger _logger;
    private readonly CounterFamily _writes;

    public ConfigurationKeeper(KubernetesClient client, WebhooksOptions options, RuntimeServices services, ReplicaView view, ILogger logger)
    {
        (_options, _services, _view, _logger) = (options, services, view, logger);
        _writers = Enum.GetValues<AdmissionPhase>().ToDictionary(phase => phase, phase => new ConfigurationWriter(client, phase));
        _writes = services.Metrics.Counter(
            "daytwo_webhook_configuration_writes_total",
            "Writes of the webhook configurations by this replica.",
            "configuration",
            "result");
    }

    /// <summary>Whether there are rules, but no entries that would have apiservers call anybody.</summary>
    public bool IsUnwritten(EntryPlan plan) =>
        _writers.Keys.Any(phase => ConfigurationRules.IsUnwritten(phase, plan, _view.Configuration(phase)?.Json));

    /// <summary>Writes what differs, unless another replica goes first.</summary>
    /// <returns>When to call again.</returns>
    public async ValueTask<TimeSpan> Bring(EntryPlan plan, ReplicaReport own, CancellationToken ct)
    {
        var again = _options.Replica.Renew;
        var reports = _view.Reports;
        var patience = ConfigurationRules.Patience(reports, own.Replica, own.RenewedAt);
        var closed = _view.Reach?.ByAll ?? ConfigurationRules.AreClosed(_writers.Keys.Select(phase => _view.Configuration(phase)?.Json));
        foreach (var (phase, writer) in _writers)
        {
            if (_view.Configuration(phase) is not { } live)
            {
                continue;
            }

            var wanted = ConfigurationRules.Wanted(phase, plan, _options.Target, reports, own, own.RenewedAt, closed);
            if (writer.WasRefused(wanted))
            {
                // One condition that this API does not compile must not hold up all entries, and with them every new certificate.
                var wider = plan.WithoutWrittenConditions();
                wanted = ConfigurationRules.Wanted(phase, wider, _options.Target, reports, own, own.RenewedAt, closed);
            }

            var (later, tried, error) = await writer.Bring(live, wanted, patience, _services.Clock.Now, ct).ConfigureAwait(false);
            if (tried)
            {
                _writes.With(phase.ToString(), error?.Reason ?? "Success").Increment();
            }

            if (error is not null and not { Kind: ApiErrorKind.Conflict })
            {
                _logger.ConfigurationNotWritten(phase.ToString(), error.ToString());
                later = _options.Replica.Retry;
            }

            again = later < again ? later.Value : again;
        }

        return again;
    }
}
