using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Runtime;
using Daytwo.Runtime.Election;

namespace Daytwo.Operator.EtcdBackups.Operations;

/// <summary>Lists stores and deletes from them in the background, and remembers what they hold, by the UID of the object.</summary>
/// <remarks>Guarantees: one job at a time for each object; nothing starts without leadership, and
/// nothing runs after <see cref="End"/>.</remarks>
internal sealed class StoreJobs(TimeProvider time, LeaderFence fence)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Store> _stores = new(StringComparer.Ordinal);
    private bool _ended;

    /// <summary>Called on any thread when a job has finished.</summary>
    public Action<ObjectKey> Changed { get; set; } = _ => { };

    public StoreView Look(string uid)
    {
        lock (_gate)
        {
            return _stores.GetValueOrDefault(uid)?.View(time) ?? StoreView.Unknown;
        }
    }

    /// <param name="job">Returns what the store holds now; null when it must be listed to know.</param>
    /// <returns>False when this process does not lead, or another job of the object still runs.</returns>
    public bool Start(ObjectKey key, string uid, StoreWork kind, Func<CancellationToken, Task<StoreContent>> job)
    {
        lock (_gate)
        {
            if (!_stores.TryGetValue(uid, out var store))
            {
                _stores.Add(uid, store = new Store(key));
            }

            if (_ended || !fence.IsOpen || store.Running is not null)
            {
                return false;
            }

            (store.Running, store.Stale, store.Stop) = (kind, false, new CancellationTokenSource(Waits.StoreWork, time));
            store.Work = Task.Run(() => Run(store, job, store.Stop));
            return true;
        }
    }

    /// <summary>A run has stored another copy: the store works, and what is known of its content is out of date.</summary>
    public void Stored(string uid)
    {
        lock (_gate)
        {
            if (_stores.TryGetValue(uid, out var store))
            {
                (store.Stale, store.Fault, store.Vanished) = (true, null, null);
            }
        }
    }

    /// <summary>A snapshot has vanished, so the store is listed again now, and not within the hour.</summary>
    public void NoteLoss(ObjectKey key, string uid, string snapshot)
    {
        lock (_gate)
        {
            if (_stores.TryGetValue(uid, out var store))
            {
                (store.Stale, store.Vanished) = (true, snapshot);
            }
        }

        Changed(key);
    }

    /// <summary>Cancels the jobs of all objects of that name except one, and forgets their stores; a null UID excepts none.</summary>
    public void Forget(ObjectKey key, string? exceptUid)
    {
        lock (_gate)
        {
            foreach (var (uid, store) in _stores.Where(s => s.Value.Key == key && s.Key != exceptUid).ToArray())
            {
                store.Stop?.Cancel();
                _stores.Remove(uid);
            }
        }
    }

    /// <summary>Cancels everything for good and waits until nothing runs.</summary>
    public async Task End()
    {
        Task[] works;
        lock (_gate)
        {
            _ended = true;
            works = [.. _stores.Values.Select(s => s.Work)];
            foreach (var store in _stores.Values)
            {
                store.Stop?.Cancel();
            }
        }

        await Task.WhenAll(works);
    }

    private async Task Run(Store store, Func<CancellationToken, Task<StoreContent>> job, CancellationTokenSource stop)
    {
        StoreContent? content = null;
        (string Reason, string Message)? failure = null;
        try
        {
            content = await job(stop.Token);
        }
        catch (Exception e)
        {
            failure = FailureReasons.Describe(e);
        }

        lock (_gate)
        {
            stop.Dispose();
            (store.Running, store.Stop) = (null, null);
            store.Fault = failure is { } f ? new StoreFault(f.Reason, f.Message, (store.Fault?.Count ?? 0) + 1, TimeSpan.Zero) : null;
            store.FaultedAt = time.GetTimestamp();
            if (content is not null)
            {
                (store.Content, store.ListedAt) = (content, time.GetTimestamp());
            }
            else
            {
                store.Stale = true;
            }
        }

        Changed(store.Key);
    }

    /// <summary>What is known of one object's store. Times are timestamps of the time provider.</summary>
    private sealed class Store(ObjectKey key)
    {
        public ObjectKey Key { get; } = key;

        public StoreWork? Running { get; set; }

        public StoreContent? Content { get; set; }

        /// <summary>Whether the store has changed since the listing of <see cref="Content"/> started.</summary>
        public bool Stale { get; set; } = true;

        public string? Vanished { get; set; }

        public long ListedAt { get; set; }

        public StoreFault? Fault { get; set; }

        public long FaultedAt { get; set; }

        public CancellationTokenSource? Stop { get; set; }

        public Task Work { get; set; } = Task.CompletedTask;

        public StoreView View(TimeProvider time) =>
            new(
                Running,
                Content,
                Stale,
                time.GetElapsedTime(ListedAt),
                Fault is { } fault ? fault with { Since = time.GetElapsedTime(FaultedAt) } : null)
            {
                Vanished = Vanished,
            };
    }
}
