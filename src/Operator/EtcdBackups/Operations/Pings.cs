using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.Receivers;
using Daytwo.Runtime;
using Daytwo.Runtime.Election;

namespace Daytwo.Operator.EtcdBackups.Operations;

/// <summary>Makes the calls of spec.ping in the background, so that no reconcile waits for a receiver. One at a time per object.</summary>
internal sealed class Pings(LeaderFence fence) : IDisposable
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Entry> _entries = new(StringComparer.Ordinal);
    private readonly CancellationTokenSource _stop = new();

    /// <summary>Called on any thread when a call has ended.</summary>
    public Action<ObjectKey> Changed { get; set; } = _ => { };

    /// <returns>The latest call of this process for that object; null when there is none.</returns>
    public PingCall? Look(string uid)
    {
        lock (_gate)
        {
            return _entries.GetValueOrDefault(uid)?.Call;
        }
    }

    /// <returns>False when this process does not lead, or a call for that object still runs.</returns>
    public bool Start(ObjectKey key, string uid, PingCall call, Func<CancellationToken, Task<ReceiverFailure?>> post)
    {
        lock (_gate)
        {
            if (_stop.IsCancellationRequested || !fence.IsOpen || _entries.GetValueOrDefault(uid) is { Call.HasEnded: false })
            {
                return false;
            }

            var entry = new Entry(key) { Call = call };
            _entries[uid] = entry;
            var stop = _stop.Token;
            entry.Work = Task.Run(() => Run(entry, post, stop), CancellationToken.None);
            return true;
        }
    }

    /// <summary>Forgets all objects of that name except one; a null UID excepts none. A call under way continues.</summary>
    public void Forget(ObjectKey key, string? exceptUid)
    {
        lock (_gate)
        {
            foreach (var (uid, _) in _entries.Where(entry => entry.Value.Key == key && entry.Key != exceptUid).ToArray())
            {
                _entries.Remove(uid);
            }
        }
    }

    /// <summary>Cancels the calls. The status has no result of them, so the next leader repeats them.</summary>
    public async Task End()
    {
        await _stop.CancelAsync();
        Task[] works;
        lock (_gate)
        {
            works = [.. _entries.Values.Select(entry => entry.Work)];
        }

        await Task.WhenAll(works).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public void Dispose() => _stop.Dispose();

    private async Task Run(Entry entry, Func<CancellationToken, Task<ReceiverFailure?>> post, CancellationToken stop)
    {
        var failure = await post(stop);
        lock (_gate)
        {
            entry.Call = entry.Call with { HasEnded = true, Failure = failure };
        }

        Changed(entry.Key);
    }

    private sealed class Entry(ObjectKey key)
    {
        public ObjectKey Key { get; } = key;

        public required PingCall Call { get; set; }

        public Task Work { get; set; } = Task.CompletedTask;
    }
}
