using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.Receivers;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Daytwo.Status;
using Daytwo.Status.Notifications;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Cli.Notifications;

/// <summary>
/// Plays a story: lines say what happens, and <c>wait SECONDS</c> lets the notifier work, with its ledger in an API in memory. What the
/// receiver takes is recorded in lines that begin with <c>&gt;</c>, with the second at which it does.
/// </summary>
internal sealed class NotifierStory : IApiTransport, IDisposable
{
    private const string Namespace = "default";

    private readonly EmbeddedApi _api = new(new EmbeddedApiOptions());
    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.Zero));
    private readonly DateTimeOffset _start;
    private readonly StringBuilder _played = new();
    private readonly List<Concern> _concerns = [];
    private readonly HashSet<string> _faults = [];
    private ConcernNotifier _notifier;

    private NotifierStory() => (_start, _notifier) = (_clock.GetUtcNow(), NewLeader());

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private double Second => (_clock.GetUtcNow() - _start).TotalSeconds;

    public static string Play(string text)
    {
        using var story = new NotifierStory();
        foreach (var line in text.TrimEnd().Split('\n').Where(line => !line.StartsWith('>')))
        {
            story._played.Append(line).Append('\n');
            if (!line.StartsWith('#'))
            {
                Task.Run(() => story.Happen(line.Split(' '))).GetAwaiter().GetResult();
            }
        }

        return story._played.ToString();
    }

    public void Dispose() => _api.Dispose();

    public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct) =>
        _faults.Contains(request.Method == HttpMethod.Get ? "ledger-reads" : "ledger-writes")
            ? throw new IOException("the API is away")
            : new EmbeddedApiTransport(_api).Send(request, ct);

    private async Task Happen(string[] words)
    {
        switch (words)
        {
            case ["concern", var name, var reason]:
                _concerns.Add(new Concern("Host", name, "", "daytwo status") { Reason = reason });
                break;
            case ["repaired", var name]:
                _concerns.RemoveAll(concern => concern.Name == name);
                break;
            case ["break", var part]:
                _faults.Add(part);
                break;
            case ["heal", var part]:
                _faults.Remove(part);
                break;
            case ["new", "leader"]:
                _notifier = NewLeader();
                break;
            case ["ledger", "is", var text]:
                var map = new ConfigMapWrite(
                    new ObjectMetaWrite { Name = LedgerStore.Name }, new Dictionary<string, string> { ["ledger.json"] = text });
                (await new KubernetesClient(this).Apply(
                    ConfigMap.Resource, Namespace, LedgerStore.Name, map, KubernetesJson.Default.ConfigMapWrite,
                    new ApplyRequest("test", Force: true), Ct)).Required();
                break;
            case ["show", "ledger"]:
                var ledger = await new LedgerStore(new KubernetesClient(this), Namespace).Read(Ct);
                Record($"{ledger.Open.Count} open, {ledger.Queue.Count} queued, {ledger.Failure?.Split(':')[0] ?? "no failure"}");
                break;
            case ["wait", var seconds]:
                await Wait(Second + int.Parse(seconds, CultureInfo.InvariantCulture));
                break;
            default:
                throw new FormatException($"No story line: {string.Join(' ', words)}");
        }
    }

    private async Task Wait(double until)
    {
        while (Second < until)
        {
            var pause = await _notifier.Step(Ct, Ct);
            Assert.True(pause > TimeSpan.Zero, "it does not rest");
            _clock.Advance(TimeSpan.FromSeconds(Math.Min(Math.Ceiling(pause.TotalSeconds), until - Second)));
        }
    }

    private ConcernNotifier NewLeader() => new(
        See,
        Post,
        new LedgerStore(new KubernetesClient(this), Namespace),
        new RuntimeServices(_clock, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance));

    /// <summary>The text of each concern is another at each look.</summary>
    private Task<Look> See(CancellationToken ct) => Task.FromResult(
        _faults.Contains("reading")
            ? new Look([], IsComplete: false)
            : new Look([.. _concerns.Select(concern => concern with { Finding = $"since {Second} s" })], IsComplete: true));

    private Task<ReceiverFailure?> Post(string json, CancellationToken ct)
    {
        if (_faults.Contains("receiver"))
        {
            Record("call fails");
            return Task.FromResult<ReceiverFailure?>(ReceiverFailure.Unavailable);
        }

        var facts = JsonNode.Parse(json)!["daytwo"]!;
        Record($"{facts["event"]} {facts["name"]} {facts["reason"]}, {facts["open"]} open");
        return Task.FromResult<ReceiverFailure?>(null);
    }

    private void Record(string what) => _played.Append(CultureInfo.InvariantCulture, $"> {Second} s: {what}\n");
}
