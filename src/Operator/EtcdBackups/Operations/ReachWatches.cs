using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Runtime;

namespace Daytwo.Operator.EtcdBackups.Operations;

/// <summary>
/// Checks every 20 seconds, for each object, whether everything that its backups need can be reached, however far away the next run is.
/// </summary>
/// <remarks>
/// Guarantees: an object has one check at a time, even if a call into the system never returns; a single failure between successful checks
/// is not reported, unless it is the first result for a spec; a check without a result changes nothing.
/// </remarks>
internal sealed class ReachWatches(TimeProvider time)
{
    private static readonly Prerequisites Silent = new(
        FailureReasons.ReachTimeout,
        $"etcd or the store did not answer within {Waits.ReachAnswer.TotalSeconds:0} s. Check the network, and the mounted file system if the store is a directory.");

    private readonly Lock _gate = new();
    private readonly Dictionary<string, ReachWatch> _watches = new(StringComparer.Ordinal);
    private bool _ended;

    /// <summary>Called on any thread when the result changes.</summary>
    public Action<ObjectKey> Changed { get; set; } = _ => { };

    public Reach Look(string uid, ReachTarget target)
    {
        lock (_gate)
        {
            return _watches.TryGetValue(uid, out var watch) && watch.Target == target ? new Reach(true, watch.Found) : Reach.Unknown;
        }
    }

    /// <summary>Repeats this check from now on, in place of the one for another target.</summary>
    public void Start(ObjectKey key, string uid, ReachTarget target, Func<CancellationToken, Task<Prerequisites?>> check)
    {
        lock (_gate)
        {
            if (_ended || (_watches.TryGetValue(uid, out var present) && present.Target == target))
            {
                return;
            }

            present?.Stop.Cancel();
            var watch = new ReachWatch(key, target);
            _watches[uid] = watch;
            watch.Work = Task.Run(() => Watch(watch, check));
        }
    }

    /// <summary>Ends the checks for all objects of that name except one; a null UID excepts none.</summary>
    public void Forget(ObjectKey key, string? exceptUid)
    {
        lock (_gate)
        {
            foreach (var (uid, watch) in _watches.Where(w => w.Value.Key == key && w.Key != exceptUid).ToArray())
            {
                watch.Stop.Cancel();
                _watches.Remove(uid);
            }
        }
    }

    public async Task End()
    {
        Task[] works;
        lock (_gate)
        {
            _ended = true;
            works = [.. _watches.Values.Select(w => w.Work)];
            foreach (var watch in _watches.Values)
            {
                watch.Stop.Cancel();
            }
        }

        await Task.WhenAll(works);
    }

    private async Task Watch(ReachWatch watch, Func<CancellationToken, Task<Prerequisites?>> check)
    {
        var stop = watch.Stop.Token;
        var checking = Task.FromResult<Prerequisites?>(null);
        for (var failures = 0; !stop.IsCancellationRequested;)
        {
            checking = checking.IsCompleted ? Task.Run(() => check(stop), CancellationToken.None) : checking;
            var answered = await Task.WhenAny(checking, Task.Delay(Waits.ReachAnswer, time, stop)) == checking;
            if (stop.IsCancellationRequested)
            {
                return;
            }

            var found = answered ? await checking : Silent;
            if (found is not null)
            {
                failures = found.AreMet ? 0 : failures + 1;
                if (watch.Found is null || found.AreMet || failures > 1)
                {
                    Report(watch, found);
                }
            }

            // A check that has not answered is waited for again at once.
            if (answered)
            {
                await Task.Delay(found is null || failures == 1 ? Waits.Backoff(1) : Waits.Reach, time, stop)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private void Report(ReachWatch watch, Prerequisites found)
    {
        lock (_gate)
        {
            if (watch.Found == found)
            {
                return;
            }

            watch.Found = found;
        }

        Changed(watch.Key);
    }

    private sealed class ReachWatch(ObjectKey key, ReachTarget target)
    {
        public ObjectKey Key { get; } = key;

        public ReachTarget Target { get; } = target;

        public CancellationTokenSource Stop { get; } = new();

        public Prerequisites? Found { get; set; }

        public Task Work { get; set; } = Task.CompletedTask;
    }
}
