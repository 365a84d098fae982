using System.CommandLine;
using System.Net;
using System.Net.Security;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Rules.Webhooks;
using Daytwo.Runtime.Connections;
using Daytwo.Runtime.Hosting;
using Daytwo.Runtime.Metrics;
using Daytwo.Webhooks.Certificates;
using Daytwo.Webhooks.Http;
using Daytwo.Webhooks.Reviews;
using Daytwo.Webhooks.Serving;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Cli.Probe;

/// <summary><c>daytwo probe</c>: what the pods of a smoke test run. Users do not call it.</summary>
internal static class ProbeCommand
{
    private const int HttpPort = 8080;
    private const int WebhookPort = 8443;

    public static Command Create(Surroundings around)
    {
        var command = new Command("probe", "Answer the questions of a smoke test, in its pods") { Ask(around) };
        command.Hidden = true;
        return command.WithExamples("daytwo probe").Runs(async (_, _) =>
        {
            using var identity = new CertificateIssuer(["webhook.daytwo-verify.svc"], TimeSpan.FromHours(1)).Issue(around.Time.GetUtcNow());
            var options = new WebhookServerOptions
            {
                Listen = new IPEndPoint(IPAddress.Any, WebhookPort),
                Certificate = new FixedCertificate(identity),
            };
            await using var webhook = new WebhookServer(
                options, new RefusingReviewer(), new RequestMetrics(new MetricsRegistry()), around.Time, NullLoggerFactory.Instance);
            await webhook.Start(CancellationToken.None);

            await using var server = new BareServer(new IPEndPoint(IPAddress.Any, HttpPort), NullLoggerFactory.Instance);
            var name = around.Variable("POD_NAME") ?? Environment.MachineName;
            using var client = new HttpClient { Timeout = TimeSpan.FromSeconds(5) };
            await server.Start(new ProbeApplication(name, identity.AuthorityPem, client), CancellationToken.None);
            around.Output.WriteLine($"{name} answers");
            await around.Output.FlushAsync(CancellationToken.None);

            using var signals = new StopSignals();
            await Task.Delay(Timeout.InfiniteTimeSpan, around.Time, signals.Token).ContinueWith(_ => { }, TaskScheduler.Default);
            return ExitCode.Success;
        });
    }

    /// <summary>
    /// <c>probe ask QUESTION</c>: asks the probe in the same pod, and prints the code of its answer, then the answer. A code other than 200
    /// is no failure of the command, whose output would be lost.
    /// </summary>
    private static Command Ask(Surroundings around)
    {
        var question = new Argument<string>("QUESTION") { Description = "Path and query" };
        var command = new Command("ask", "Ask the probe in the same pod") { question };
        command.Hidden = true;
        return command.WithExamples("daytwo probe ask authority").Runs(async (parsed, ct) =>
        {
            using var client = new HttpClient();
            using var answer = await client.GetAsync(new Uri($"http://127.0.0.1:{HttpPort}/{parsed.GetValue(question)}"), ct);
            var output = VisibleWriter.ForData(around.Output, around.TerminalOutput);
            output.Write($"{(int)answer.StatusCode}\n{await answer.Content.ReadAsStringAsync(ct)}");
            return ExitCode.Success;
        });
    }

    private sealed class FixedCertificate(ServingIdentity identity) : IServingCertificate
    {
        public SslStreamCertificateContext? Current => identity.Context;
    }

    private sealed class RefusingReviewer : IReviewer
    {
        public ValueTask<Verdict> Answer(WebhookEntry entry, Review review, TimeSpan patience) =>
            new(new Verdict { Refusal = new Refusal(403, "Forbidden", "refused by the smoke test") });
    }
}
