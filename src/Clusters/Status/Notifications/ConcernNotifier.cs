using System.Text.Json;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Operator.Receivers;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Microsoft.Extensions.Logging;

namespace Daytwo.Status.Notifications;

/// <summary>Sends each concern of <c>daytwo status</c> to a receiver when it begins and when it ends. Only the leader runs one.</summary>
/// <remarks>
/// A notification is in the ledger before it is sent, and leaves it after the receiver took it, so a crash repeats one at most. The
/// cluster is read anew for each look: watches would keep a second copy of all machines, and a stalled one would show them as silent.
/// </remarks>
/// <param name="post">Gives null when the receiver took the JSON.</param>
public sealed class ConcernNotifier(
    Func<CancellationToken, Task<Look>> look,
    Func<string, CancellationToken, Task<ReceiverFailure?>> post,
    LedgerStore store,
    RuntimeServices services)
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan ConfirmInterval = TimeSpan.FromSeconds(5);

    /// <summary>Slack takes one message a second.</summary>
    private static readonly TimeSpan SendInterval = TimeSpan.FromSeconds(1);

    /// <summary>How long a call and its record may go on once the operator stops. Cut short, the next leader would repeat it.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(5), TimeSpan.FromMinutes(2), 0.2);

    private readonly ILogger _logger = services.Loggers.CreateLogger("Daytwo.Notifications");
    private readonly long _started = services.Time.GetTimestamp();
    private IReadOnlyDictionary<ConcernKey, int> _changes = new Dictionary<ConcernKey, int>();
    private Ledger? _ledger;
    private Ledger? _stored;
    private TimeSpan _nextLook;
    private TimeSpan _nextSend;
    private int _failures;

    private TimeSpan Elapsed => services.Time.GetElapsedTime(_started);

    /// <summary>What the operator runs while it leads.</summary>
    /// <param name="secret">The Secret with the URL, in the operator's namespace <paramref name="ns"/>.</param>
    public static Func<KubernetesClient, CancellationToken, Task> LeaderWork(string ns, string secret, RuntimeServices services) =>
        (client, stop) =>
        {
            var caller = new ReceiverCaller(new NamedSecrets(client, ns), ReceiverNetwork.OfProcess(), services.Time);
            var reference = new SecretReference { Name = secret };
            return new ConcernNotifier(
                ct => Look.At(client, services.Time, ct),
                (json, ct) => caller.Post(reference, json, ct),
                new LedgerStore(client, ns),
                services).Run(stop);
        };

    public async Task Run(CancellationToken stop)
    {
        using var late = new CancellationTokenSource(Timeout.InfiniteTimeSpan, services.Time);
        await using var stopping = stop.Register(() => late.CancelAfter(Grace));
        while (true)
        {
            await Task.Delay(await Step(stop, late.Token), services.Time, stop);
        }
    }

    /// <summary>Looks and sends, as far as each is due.</summary>
    /// <param name="stop">After it nothing new begins.</param>
    /// <param name="late">Ends a call and its record.</param>
    /// <returns>The pause until the next step.</returns>
    public async Task<TimeSpan> Step(CancellationToken stop, CancellationToken late)
    {
        _ledger ??= await Load(stop);
        if (_ledger is null)
        {
            return LookInterval;
        }

        if (Elapsed >= _nextLook)
        {
            var decision = NotificationDecisions.Decide(_ledger, _changes, await look(stop), services.Time.GetUtcNow());
            (_ledger, _changes) = (decision.Ledger, decision.Changes);
            _nextLook = Elapsed + (decision.NeedsAnotherLook ? ConfirmInterval : LookInterval);
            await Save(_ledger, late);
        }

        stop.ThrowIfCancellationRequested();
        if (_ledger.Queue.Count > 0 && Elapsed >= _nextSend)
        {
            _ledger = await SendOldest(_ledger, late);
            await Save(_ledger, late);
        }

        var next = _ledger.Queue.Count > 0 && _nextSend < _nextLook ? _nextSend : _nextLook;
        return TimeSpan.FromTicks(Math.Max((next - Elapsed).Ticks, 0));
    }

    private async Task<Ledger> SendOldest(Ledger ledger, CancellationToken ct)
    {
        var oldest = ledger.Queue[0];
        if (await post(ChatMessage.Of(oldest), ct) is not { } failure)
        {
            (_failures, _nextSend) = (0, Elapsed + SendInterval);
            _logger.Sent(oldest.Key.Kind, oldest.Key.Name, oldest.Key.Reason);
            return ledger with { Queue = [.. ledger.Queue.Skip(1)], Failure = null };
        }

        _nextSend = Elapsed + Retries.Delay(++_failures, services.Random);
        _logger.NotSent(ledger.Queue.Count, failure.Reason, failure.Message);
        return ledger with { Failure = $"{failure.Reason}: {failure.Message}" };
    }

    /// <returns>Null when it is unknown what earlier leaders have sent.</returns>
    private async Task<Ledger?> Load(CancellationToken ct)
    {
        try
        {
            return _stored = await store.Read(ct);
        }
        catch (JsonException e)
        {
            _logger.LedgerDamaged(e.Message);
            return Ledger.Empty;
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            _logger.LedgerUnread(e.Message);
            return null;
        }
    }

    /// <summary>A failure stops nothing: people must hear of a cluster that takes no writes. Each look tries again.</summary>
    private async Task Save(Ledger ledger, CancellationToken ct)
    {
        if (ledger == _stored)
        {
            return;
        }

        try
        {
            await store.Write(ledger, ct);
            _stored = ledger;
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            _logger.LedgerUnwritten(e.Message);
        }
    }
}
