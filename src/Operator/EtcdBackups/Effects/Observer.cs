using Daytwo.Crds;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.EtcdBackups.Operations;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;

namespace Daytwo.Operator.EtcdBackups.Effects;

/// <summary>
/// Gathers what a decision depends on: objects from the cache, background work of this process, and Secrets from the API.
/// </summary>
internal sealed class Observer(
    Informer<EtcdBackup> backups,
    Informer<EtcdSnapshot> snapshots,
    HostReader hosts,
    Attempts attempts,
    StoreJobs stores,
    ReachWatches reach,
    Recorders recorders,
    Pings pings,
    SecretReader secrets)
{
    private readonly StoreIndex<EtcdSnapshot> _byOwner = snapshots.Store.AddIndex(
        s => s.Metadata.OwnerReferences?.FirstOrDefault(o => o.Kind == Kinds.EtcdBackups.Type.Kind)?.Uid);

    /// <returns>Null when the object is gone.</returns>
    public async ValueTask<Seen?> Observe(ObjectKey key, CancellationToken ct)
    {
        if (backups.Store.Get(key) is not { } backup)
        {
            return null;
        }

        var uid = backup.Metadata.Uid;
        var run = attempts.Look(uid);
        // A running attempt causes many reconciles, none of which starts anything new.
        var prerequisites = run is { IsRunning: true } ? Prerequisites.Met : await Check(backup, ct);
        return new Seen(backup, _byOwner.Find(uid), prerequisites, run, stores.Look(uid))
        {
            Reach = reach.Look(uid, ReachTarget.Of(backup.Spec)),
            Recording = recorders.Look(uid),
            Ping = pings.Look(uid),
            Hold = await hosts.Hold(ct),
        };
    }

    private async ValueTask<Prerequisites> Check(EtcdBackup backup, CancellationToken ct)
    {
        try
        {
            using var material = await secrets.Read(backup.Spec, ct);
            return Prerequisites.Met with { KeyId = material.Key?.Id };
        }
        catch (SecretProblemException e)
        {
            return new Prerequisites(e.Reason, e.Message);
        }
    }
}
