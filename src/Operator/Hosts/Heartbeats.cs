using System.Collections.Concurrent;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Results;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;

namespace Daytwo.Operator.Hosts;

/// <summary>The Leases of agents, and when this process saw each renewed: that shows a machine whose clock is behind.</summary>
/// <remarks>Nothing waits for the informer. If their namespace or its roles are missing, it stays empty, and reports alone count.</remarks>
internal sealed class Heartbeats(KubernetesClient client, Informer<Lease> leases, TimeProvider time)
{
    private readonly ConcurrentDictionary<string, (DateTimeOffset? Beat, DateTimeOffset At)> _renewals = new(StringComparer.Ordinal);
    private DateTimeOffset? _watchedSince;

    public async Task<WatchedHost> Of(Host host, CancellationToken ct)
    {
        var (name, now) = (host.Metadata.Name, time.GetUtcNow());
        _watchedSince ??= now;
        var beat = leases.Store.Get(new ObjectKey(Kinds.HeartbeatNamespace, name))?.Spec.RenewTime;
        if (now - beat >= Kinds.HeartbeatDuration && !HostDecisions.IsMarkedSilent(host))
        {
            // A watch that hangs looks like a silent machine.
            var found = await client.Get(Lease.Resource, Kinds.HeartbeatNamespace, name, ct);
            beat = found.Error is { Kind: ApiErrorKind.NotFound or ApiErrorKind.Forbidden } ? null : found.Required().Spec.RenewTime;
        }

        return new WatchedHost(host, beat)
        {
            BeatSeenAt = _renewals.TryGetValue(name, out var seen) && seen.Beat == beat ? seen.At : null,
            WatchedSince = _watchedSince,
        };
    }

    public void Note(Change<Lease> change)
    {
        var name = change.Object.Metadata.Name;
        // What comes with a list may have been renewed at any time.
        if (change is not { After: { } lease, Initial: false, AfterGap: false })
        {
            _renewals.TryRemove(name, out _);
        }
        else if (lease.Spec.RenewTime != change.Before?.Spec.RenewTime)
        {
            _renewals[name] = (lease.Spec.RenewTime, time.GetUtcNow());
        }
    }
}
