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
using Daytwo.Runtime.Metrics;
using Daytwo.Runtime.Rules;
using Daytwo.Storage;
using ObjectKey = Daytwo.Runtime.ObjectKey;

namespace Daytwo.Operator.MachineCopies;

/// <summary>Looks for the copies that machines report in the store of a backup, and stores them.</summary>
/// <remarks>It does not wait for <c>daytwo resume</c>: an old report from a restored snapshot loses by its signed time.</remarks>
internal sealed class MachineCopyEffects(
    KubernetesClient client,
    Informer<EtcdBackup> backups,
    HostReader hosts,
    SecretReader secrets,
    MetricsRegistry metrics,
    TimeProvider time)
    : IEffects<MachineCopySeen, StoredMachines, ReportedFiles>
{
    private readonly StatusWriter<EtcdBackup, EtcdBackupStatus> _status =
        new(client, Kinds.EtcdBackups, CrdsJson.Default.EtcdBackupStatus, "daytwo-machine-files");

    private readonly ConcurrentDictionary<ObjectKey, string?> _faults = new();

    private readonly ObjectGauge _isCurrent = new(
        metrics, "daytwo_etcdbackup_kit_current", "Whether the kit finds the current files of all machines in this store: 1 or 0.");

    public async ValueTask<MachineCopySeen?> Observe(ReconcileContext context, CancellationToken ct)
    {
        if (backups.Store.Get(context.Key) is not { Metadata.DeletionTimestamp: null, Spec: { Suspend: false, Schedule: not null } } backup)
        {
            _faults.TryRemove(context.Key, out _);
            _isCurrent.Remove(context.Key.Name);
            return null;
        }

        var machines = KitFault.Sealing((await hosts.Read(ct)).All);
        Show(backup, machines);
        ReportedFiles[] reported = [.. machines.Select(ReportedFiles.Of).OfType<ReportedFiles>().OrderBy(copy => copy.Name)];
        if (reported.Length == 0)
        {
            return null;
        }

        var seen = new MachineCopySeen(backup, reported) { Machines = machines, SaveFault = _faults.GetValueOrDefault(context.Key) };
        try
        {
            using var key = await secrets.ReadKey(backup.Spec, ct);
            var stored = await Connections.InStore(backup.Spec, secrets, time, store => Read(store, reported, ct), ct);
            return seen with { Stored = stored, KeyId = key?.Id };
        }
        catch (Exception e) when (e is StoreException or SecretProblemException)
        {
            return seen with { ReadFault = e.Message };
        }
    }

    public ObjectReference Regarding(MachineCopySeen seen) => ObjectReference.To(Kinds.EtcdBackups.Type, seen.Backup.Metadata);

    public bool IsCurrent(MachineCopySeen seen, StoredMachines status) =>
        (status.Problem, status.KitProblem) == (seen.Backup.Status.Machines?.Problem, seen.Backup.Status.Machines?.KitProblem)
        && (status.Files ?? []).SequenceEqual(seen.Backup.Status.Machines?.Files ?? []);

    public ValueTask<StepOutcome> WriteStatus(
        ReconcileContext context, MachineCopySeen seen, StoredMachines status, CancellationToken ct)
    {
        var written = new EtcdBackupStatus { Machines = status };
        Show(seen.Backup with { Status = written }, seen.Machines);
        return _status.Write(context, seen.Backup, written, ct);
    }

    public async ValueTask<StepOutcome> Act(ReconcileContext context, MachineCopySeen seen, ReportedFiles effect, CancellationToken ct)
    {
        try
        {
            await Connections.InStore(seen.Backup.Spec, secrets, time, store => MachineStore.Save(store, effect.Name, effect.Text, ct), ct);
            _faults[context.Key] = null;
        }
        catch (Exception e) when (e is StoreException or SecretProblemException)
        {
            _faults[context.Key] = e.Message;
        }

        return new StepOutcome(_faults[context.Key]);
    }

    /// <summary>A cluster that has no kit has no value.</summary>
    private void Show(EtcdBackup backup, IReadOnlyList<Host> machines)
    {
        var fault = KitFault.Of(machines, [backup]);
        if (fault?.Reason == KitReason.NotMade)
        {
            _isCurrent.Remove(backup.Metadata.Name);
            return;
        }

        _isCurrent.Set(backup.Metadata.Name, fault is null);
    }

    private static async Task<Dictionary<string, string>> Read(IObjectStore store, ReportedFiles[] reported, CancellationToken ct)
    {
        var stored = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var copy in reported)
        {
            if (await MachineStore.Read(store, copy.Name, ct) is { } text)
            {
                stored[copy.Name] = text;
            }
        }

        return stored;
    }
}
