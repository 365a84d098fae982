using System.Collections.Concurrent;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.EtcdBackups.Operations;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;
using Daytwo.Storage;
using ObjectKey = Daytwo.Runtime.ObjectKey;

namespace Daytwo.Operator.MachineCopies;

/// <summary>Looks for the copies that machines report in the store of a backup, and stores them.</summary>
internal sealed class MachineCopyEffects(
    KubernetesClient client, Informer<EtcdBackup> backups, HostReader hosts, SecretReader secrets, TimeProvider time)
    : IEffects<MachineCopySeen, StoredMachines, ReportedFiles>
{
    private readonly StatusWriter<EtcdBackup, EtcdBackupStatus> _status =
        new(client, Kinds.EtcdBackups, CrdsJson.Default.EtcdBackupStatus, "daytwo-machine-files");

    private readonly ConcurrentDictionary<ObjectKey, string?> _faults = new();

    public async ValueTask<MachineCopySeen?> Observe(ReconcileContext context, CancellationToken ct)
    {
        if (backups.Store.Get(context.Key) is not { Metadata.DeletionTimestamp: null, Spec: { Suspend: false, Schedule: not null } } backup)
        {
            _faults.TryRemove(context.Key, out _);
            return null;
        }

        ReportedFiles[] reported =
            [.. (await hosts.Read(ct)).All.Select(ReportedFiles.Of).OfType<ReportedFiles>().OrderBy(copy => copy.Name)];
        if (reported.Length == 0)
        {
            return null;
        }

        var seen = new MachineCopySeen(backup, reported) { SaveFault = _faults.GetValueOrDefault(context.Key) };
        var stored = new Dictionary<string, string>(StringComparer.Ordinal);
        var fault = await InStore(backup, async store =>
        {
            foreach (var copy in reported)
            {
                if (await MachineStore.Read(store, copy.Name, ct) is { } text)
                {
                    stored[copy.Name] = text;
                }
            }
        }, ct);
        return seen with { Stored = stored, ReadFault = fault };
    }

    public ObjectReference Regarding(MachineCopySeen seen) => ObjectReference.To(Kinds.EtcdBackups.Type, seen.Backup.Metadata);

    public bool IsCurrent(MachineCopySeen seen, StoredMachines status) =>
        status.Problem == seen.Backup.Status.Machines?.Problem
        && (status.Files ?? []).SequenceEqual(seen.Backup.Status.Machines?.Files ?? []);

    public ValueTask<StepOutcome> WriteStatus(
        ReconcileContext context, MachineCopySeen seen, StoredMachines status, CancellationToken ct) =>
        _status.Write(context, seen.Backup, new EtcdBackupStatus { Machines = status }, ct);

    public async ValueTask<StepOutcome> Act(ReconcileContext context, MachineCopySeen seen, ReportedFiles effect, CancellationToken ct) =>
        new(_faults[context.Key] = await InStore(seen.Backup, store => MachineStore.Save(store, effect.Name, effect.Text, ct), ct));

    /// <returns>What went wrong; null when nothing did.</returns>
    private async Task<string?> InStore(EtcdBackup backup, Func<IObjectStore, Task> work, CancellationToken ct)
    {
        try
        {
            using var access = await secrets.ReadForStore(backup.Spec, ct);
            await using var store = Connections.OpenStore(backup.Spec.Store, access, time);
            await work(store);
            return null;
        }
        catch (Exception e) when (e is StoreException or SecretProblemException)
        {
            return e.Message;
        }
    }
}
