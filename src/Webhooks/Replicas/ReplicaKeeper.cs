using System.Threading.Channels;
using Daytwo.Crds.Admission.Status;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.Rules.Webhooks;
using Daytwo.Runtime;
using Daytwo.Webhooks.Certificates;
using Microsoft.Extensions.Logging;

namespace Daytwo.Webhooks.Replicas;

/// <summary>
/// Keeps a replica reachable: goes through its certificates, the webhook configurations and its Lease whenever something changed or is due.
/// </summary>
internal sealed class ReplicaKeeper
{
    private readonly WebhooksOptions _options;
    private readonly RuntimeServices _services;
    private readonly ReplicaView _view;
    private readonly ServingCertificates _certificates;
    private readonly ILoadedRules _rules;
    private readonly ReplicaLease _lease;
    private readonly ConfigurationKeeper _configurations;
    private readonly Signal _signal = new();
    private readonly ILogger _logger;

    public ReplicaKeeper(
        KubernetesClient client,
        WebhooksOptions options,
        RuntimeServices services,
        ReplicaView view,
        ServingCertificates certificates,
        ILoadedRules rules)
    {
        (_options, _services, _view, _certificates, _rules) = (options, services, view, certificates, rules);
        _logger = services.Loggers.CreateLogger("Daytwo.Webhooks");
        _lease = new ReplicaLease(client, options, _logger);
        _configurations = new ConfigurationKeeper(client, options, services, view, _logger);
        services
            .Metrics.Gauge(
                "daytwo_webhook_certificate_expiration_timestamp_seconds",
                "When the certificate being served expires, since the Unix epoch in seconds.")
            .With()
            .ReadFrom(() => certificates.NotAfter?.ToUnixTimeSeconds() ?? 0);
        view.Subscribe(_signal.Set);
        rules.Subscribe(_signal.Set);
    }

    /// <summary>Why apiservers would not call or not trust this replica now; null when they do both.</summary>
    public string? Distrust()
    {
        if (!_view.Synced)
        {
            return "the webhook configurations have not been read yet";
        }

        if (_view.Configurations is not { } configurations)
        {
            return $"the webhook configurations named {EntryRendering.ConfigurationName} do not exist: apply config/webhooks";
        }

        return _certificates.ServingAuthority is not { } authority ? "apiservers do not trust a certificate of this replica yet"
            : !TrustedAuthorities.Of(configurations).Contains(authority) ? "a webhook configuration lacks the CA of this replica"
            : _rules.Plan is { } plan && _configurations.IsUnwritten(plan) ? "the webhook configurations have no entries for the rules yet"
            : null;
    }

    /// <summary>Works until cancelled. Retries for ever what the API refuses.</summary>
    public async Task Run(CancellationToken ct)
    {
        await _view.WaitForSync(ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        while (!ct.IsCancellationRequested)
        {
            var again = await Step(ct).ConfigureAwait(false);
            await _signal.Wait(again, _services.Time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Gives up the replica's Lease, so that the others forget it at once.</summary>
    public Task Leave(CancellationToken ct) => _lease.GiveUp(ct);

    /// <summary>Checks everything once.</summary>
    /// <returns>When to check again even if nothing changes.</returns>
    internal async ValueTask<TimeSpan> Step(CancellationToken ct)
    {
        try
        {
            return await Work(ct).ConfigureAwait(false);
        }
        catch (Exception e)
            when (e is IOException or ApiProtocolException || (e is OperationCanceledException && !ct.IsCancellationRequested))
        {
            _logger.Unreachable(e.Message);
            return _options.Replica.Retry;
        }
        catch (OperationCanceledException)
        {
            return TimeSpan.Zero;
        }
    }

    private async ValueTask<TimeSpan> Work(CancellationToken ct)
    {
        var wall = _services.Time.GetUtcNow();
        var configurations = _view.Configurations;
        var trusted = configurations is null ? null : TrustedAuthorities.Of(configurations);
        var again = _certificates.Advance(trusted) - wall;
        var generations = _rules.Generations;
        var own = new ReplicaReport(
            _options.Identity,
            string.Concat(_certificates.PublishedPems.Select(pem => pem.Trim() + "\n")),
            _rules.Digests,
            wall,
            _options.Replica.Duration)
        {
            Traffic = _rules.Traffic,
            Generations = generations,
        };
        // The first entries come when somebody can answer: those that fail closed would refuse everything until then.
        if (_rules.Plan is { } plan && trusted is not null && (!trusted.AreAny || _certificates.ServingAuthority is not null))
        {
            again = Shorter(again, await _configurations.Bring(plan, own, ct).ConfigureAwait(false));
        }

        // After the configurations, so that a rule reported as loaded is also called.
        own = Distrust() is null ? own : own with { Rules = own.Rules.ToDictionary(rule => rule.Key, rule => NotCalled(rule.Value)) };
        again = Shorter(again, await _lease.Publish(own, ct).ConfigureAwait(false));
        await _lease.Forget(_view.SilentFor(_options.Replica.Forget, wall), ct).ConfigureAwait(false);
        return again;
    }

    private static string NotCalled(string loaded) =>
        loaded.StartsWith(ReplicaReport.NotLoaded, StringComparison.Ordinal) ? loaded : ReplicaReport.NotCalled;

    private static TimeSpan Shorter(TimeSpan a, TimeSpan b) => a < b ? a : b;
}

/// <summary>What a replica says of the rules it serves.</summary>
internal interface ILoadedRules
{
    /// <summary>The rules as last read from the API, by entry; null before the first read.</summary>
    EntryPlan? Plan { get; }

    /// <summary>For each rule what was loaded of it, or why nothing was: as in <see cref="ReplicaReport.Rules"/>.</summary>
    IReadOnlyDictionary<string, string> Digests { get; }

    /// <summary>The generation of each rule that was seen.</summary>
    IReadOnlyDictionary<string, string> Generations { get; }

    /// <summary>What was counted of the rules by now; rules that nothing was asked about are left out.</summary>
    IReadOnlyDictionary<string, RuleTraffic> Traffic { get; }

    /// <summary>Calls back after each change.</summary>
    void Subscribe(Action changed);
}

/// <summary>The times of a replica's own Lease.</summary>
public sealed record ReplicaTimes
{
    public static ReplicaTimes Default { get; } = new();

    /// <summary>How often it is renewed.</summary>
    public TimeSpan Renew { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a replica counts as live after its last renewal.</summary>
    public TimeSpan Duration { get; init; } = TimeSpan.FromSeconds(40);

    /// <summary>
    /// How long the Lease of a dead replica is kept. Short enough for replicas that keep crashing to clean up after each other.
    /// </summary>
    public TimeSpan Forget { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>How long to wait before retrying what the API refused.</summary>
    public TimeSpan Retry { get; init; } = TimeSpan.FromSeconds(1);
}

/// <summary>Wakes one waiter; several signals before it waits count as one.</summary>
internal sealed class Signal
{
    private readonly Channel<bool> _channel = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    public void Set() => _channel.Writer.TryWrite(true);

    /// <summary>Waits for a signal or until the time is over.</summary>
    public async Task Wait(TimeSpan longest, TimeProvider time, CancellationToken ct)
    {
        using var limit = new CancellationTokenSource(longest, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, ct);
        try
        {
            await _channel.Reader.ReadAsync(either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            // The time is over.
        }
    }
}

internal static partial class ReplicaLog
{
    [LoggerMessage(2201, LogLevel.Warning, "The Kubernetes API did not answer; retrying: {Reason}")]
    public static partial void Unreachable(this ILogger logger, string reason);

    [LoggerMessage(2202, LogLevel.Warning, "Cannot write this replica's Lease; retrying: {Reason}")]
    public static partial void LeaseNotWritten(this ILogger logger, string reason);

    [LoggerMessage(
        2203, LogLevel.Warning, "Cannot delete the Lease of a replica that stopped; it no longer counts once it has expired: {Reason}")]
    public static partial void LeaseNotDeleted(this ILogger logger, string reason);

    [LoggerMessage(2204, LogLevel.Warning, "Cannot write the webhook configuration of phase {Phase}; retrying: {Reason}")]
    public static partial void ConfigurationNotWritten(this ILogger logger, string phase, string reason);
}
