using System.Net;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.Rules.Webhooks;
using Daytwo.Runtime;
using Daytwo.Runtime.Hosting;
using Daytwo.Runtime.Metrics;
using Daytwo.Runtime.Probes;
using Daytwo.Webhooks.Certificates;
using Daytwo.Webhooks.Http;
using Daytwo.Webhooks.Replicas;
using Daytwo.Webhooks.Serving;
using Microsoft.Extensions.Logging;

namespace Daytwo.Webhooks;

/// <summary>
/// A webhook replica as a whole: loads rules, serves reviews, keeps itself trusted, and ends in
/// order: readiness first, then what is under way.
/// </summary>
public static class WebhooksProgram
{
    private static readonly TimeSpan LongestEnd = TimeSpan.FromSeconds(30);

    /// <param name="transport">The Kubernetes API; stays the caller's.</param>
    /// <param name="host">What metrics call the API: its address.</param>
    /// <param name="stop">Asks for the orderly end.</param>
    /// <exception cref="IOException">An address is taken.</exception>
    public static async Task Run(
        IApiTransport transport, string host, WebhooksOptions options, RuntimeServices services, CancellationToken stop)
    {
        var logger = services.Loggers.CreateLogger("Daytwo.Webhooks");
        var client = new KubernetesClient(new MeteredTransport(transport, services, host));
        using var rules = new RuleLoader(client, services);
        using var certificates = new ServingCertificates(
            new CertificateIssuer(options.Target.Hosts, options.Certificates.Lifetime), options.Certificates, services.Time, logger);
        var view = new ReplicaView(client, options.Namespace, services);
        var keeper = new ReplicaKeeper(client, options, services, view, certificates, rules.InForce);
        await using var server = new WebhookServer(
            ServerOptions(options, certificates),
            Reviewer(rules, services),
            new RequestMetrics(services.Metrics),
            services.Time,
            services.Loggers);
        var ready = new HealthChecks()
            .Add("rules", rules.InForce.Unready)
            .Add("certificate", keeper.Distrust)
            .Add("shutdown", () => stop.IsCancellationRequested ? "ending" : null);
        await using var probes = await ServeProbes(options, services, ready, stop).ConfigureAwait(false);
        await using var health = await ProbeServer
            .StartHealth(options.HealthAddress, new HealthChecks(), ready, services.Loggers, stop)
            .ConfigureAwait(false);
        await server.Start(stop).ConfigureAwait(false);
        logger.Listening(server.Address);

        var background = new OperatorHost(services)
            .Add([.. rules.Informers, .. view.Informers])
            .AddLeaderWork(rules.Run)
            .AddLeaderWork(keeper.Run);
        using var end = new CancellationTokenSource();
        var working = background.Run(end.Token);
        await Task.WhenAny(Task.Delay(Timeout.InfiniteTimeSpan, services.Time, stop), working).ConfigureAwait(false);
        await Drain(server, options, services, logger).ConfigureAwait(false);
        await end.CancelAsync().ConfigureAwait(false);
        await working.ConfigureAwait(false);
        using var limit = new CancellationTokenSource(options.Replica.Duration, services.Time);
        await keeper.Leave(limit.Token).ConfigureAwait(false);
    }

    private static RuleReviewer Reviewer(RuleLoader rules, RuntimeServices services)
    {
        var recorder = new VerdictRecorder(services.Time, services.Loggers.CreateLogger("Daytwo.Rules"));
        return new RuleReviewer(rules.InForce, rules.Cluster, new RequestJudge(rules.Cluster, recorder, services.Time), services.Time);
    }

    private static WebhookServerOptions ServerOptions(WebhooksOptions options, ServingCertificates certificates)
    {
        var server = new WebhookServerOptions { Listen = options.Listen, Certificate = certificates, Callers = options.Callers };
        return options.MostUnderWay is { } most ? server with { MostUnderWay = most } : server;
    }

    /// <summary>Readiness is off since the stop was asked for: others stop sending, then what is under way is answered.</summary>
    private static async Task Drain(WebhookServer server, WebhooksOptions options, RuntimeServices services, ILogger logger)
    {
        logger.Draining(options.Drain);
        server.Drain();
        await Task.Delay(options.Drain, services.Time, CancellationToken.None).ConfigureAwait(false);
        using var limit = new CancellationTokenSource(LongestEnd, services.Time);
        await server.Stop(limit.Token).ConfigureAwait(false);
    }

    private static async Task<ProbeServer?> ServeProbes(
        WebhooksOptions options, RuntimeServices services, HealthChecks ready, CancellationToken stop)
    {
        if (options.ProbeAddress is not { } address)
        {
            return null;
        }

        ProcessMetrics.Register(services.Metrics);
        var server = new ProbeServer(address, services.Metrics, new HealthChecks(), ready, services.Loggers);
        await server.Start(stop).ConfigureAwait(false);
        return server;
    }
}

/// <summary>How a webhook replica runs.</summary>
public sealed record WebhooksOptions
{
    /// <summary>
    /// The name of this replica and of its Lease. Unique to this process, a restart included; letters, digits and hyphens.
    /// </summary>
    public required string Identity { get; init; }

    /// <summary>Where apiservers reach it; the same for all replicas.</summary>
    public required WebhookTarget Target { get; init; }

    /// <summary>Where reviews are served.</summary>
    public required IPEndPoint Listen { get; init; }

    /// <summary>Who may ask for reviews; null for everybody who can connect.</summary>
    public CallerTrust? Callers { get; init; }

    /// <summary>Where metrics and probes are served; null for nowhere.</summary>
    public IPEndPoint? ProbeAddress { get; init; }

    /// <summary>Where probes are served once more, without metrics, for kubelet; null for nowhere.</summary>
    public IPEndPoint? HealthAddress { get; init; }

    /// <summary>The namespace of the replicas' Leases.</summary>
    public string Namespace { get; init; } = Kinds.SecretsNamespace;

    /// <summary>The most bytes of requests that are under way at once; null for the server's default.</summary>
    public long? MostUnderWay { get; init; }

    public CertificateTimes Certificates { get; init; } = CertificateTimes.Default;

    public ReplicaTimes Replica { get; init; } = ReplicaTimes.Default;

    /// <summary>How long requests are served after readiness was withdrawn, until nobody sends any more.</summary>
    public TimeSpan Drain { get; init; } = TimeSpan.FromSeconds(5);
}

internal static partial class WebhooksLog
{
    [LoggerMessage(2001, LogLevel.Information, "Serving admission reviews on {Address}")]
    public static partial void Listening(this ILogger logger, string address);

    [LoggerMessage(
        2002, LogLevel.Information, "Shutting down: not ready from now on, serving for another {Drain}, then finishing open requests")]
    public static partial void Draining(this ILogger logger, TimeSpan drain);
}
