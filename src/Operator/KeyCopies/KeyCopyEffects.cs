using System.Collections.Concurrent;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.EtcdBackups.Operations;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;
using Daytwo.Storage;
using Daytwo.Streams;
using ObjectKey = Daytwo.Runtime.ObjectKey;

namespace Daytwo.Operator.KeyCopies;

/// <summary>Looks at the sealed keys in the store of a backup, and stores those that the machines report.</summary>
internal sealed class KeyCopyEffects(
    KubernetesClient client, Informer<EtcdBackup> backups, HostReader hosts, SecretReader secrets, TimeProvider time)
    : IEffects<KeyCopySeen, StoredKeys, SaveCopy>
{
    /// <summary>How long a backup without a schedule gets copies. Its one snapshot needs no later keys.</summary>
    private static readonly TimeSpan OneOffTime = TimeSpan.FromHours(1);

    private readonly StatusWriter<EtcdBackup, EtcdBackupStatus> _status =
        new(client, Kinds.EtcdBackups, CrdsJson.Default.EtcdBackupStatus, "daytwo-keys");

    private readonly ConcurrentDictionary<ObjectKey, (long? Generation, SavedCopy Copy)> _saves = new();

    public async ValueTask<KeyCopySeen?> Observe(ReconcileContext context, CancellationToken ct)
    {
        if (backups.Store.Get(context.Key) is not { Metadata.DeletionTimestamp: null } backup || !IsFollowed(backup))
        {
            _saves.TryRemove(context.Key, out _);
            return null;
        }

        var machines = (await hosts.Read(ct)).All;
        if (machines.Count == 0)
        {
            return null;
        }

        Host[] controllers = [.. machines.Where(IsFreshController)];
        if (controllers.Length == 0 || RestoreHold.Of(machines) is not null)
        {
            return new KeyCopySeen(backup, []);
        }

        var isKnown = _saves.TryGetValue(context.Key, out var last) && last.Generation == backup.Metadata.Generation;
        var seen = new KeyCopySeen(backup, controllers) { LastSave = isKnown ? last.Copy : null };
        try
        {
            return seen with { Stored = await Connections.InStore(backup.Spec, secrets, time, store => KeyStore.Newest(store, ct), ct) };
        }
        catch (Exception e) when (e is StoreException or SecretProblemException or InputTooLargeException)
        {
            return seen with { ReadFault = e.Message };
        }
    }

    public ObjectReference Regarding(KeyCopySeen seen) => ObjectReference.To(Kinds.EtcdBackups.Type, seen.Backup.Metadata);

    public bool IsCurrent(KeyCopySeen seen, StoredKeys status) => status == (seen.Backup.Status.Keys ?? new StoredKeys());

    public ValueTask<StepOutcome> WriteStatus(ReconcileContext context, KeyCopySeen seen, StoredKeys status, CancellationToken ct) =>
        _status.Write(context, seen.Backup, new EtcdBackupStatus { Keys = status }, ct);

    public async ValueTask<StepOutcome> Act(ReconcileContext context, KeyCopySeen seen, SaveCopy effect, CancellationToken ct)
    {
        var save = new SavedCopy(effect.Text, time.GetUtcNow());
        try
        {
            await Connections.InStore(seen.Backup.Spec, secrets, time, store => KeyStore.Save(store, save.Text, save.At, ct), ct);
        }
        catch (Exception e) when (e is StoreException or SecretProblemException)
        {
            save = save with { Fault = e.Message };
        }

        _saves[context.Key] = (seen.Backup.Metadata.Generation, save);
        return new StepOutcome(save.Fault);
    }

    /// <summary>An old report may be from a snapshot that was restored, with the keys of that day.</summary>
    private bool IsFreshController(Host host) =>
        host.Status.Role == HostRole.Controller && host.Health(time.GetUtcNow()).WasHeardLately;

    private bool IsFollowed(EtcdBackup backup) =>
        !backup.Spec.Suspend && (backup.Spec.Schedule is not null || time.GetUtcNow() - backup.Metadata.CreationTimestamp < OneOffTime);
}
