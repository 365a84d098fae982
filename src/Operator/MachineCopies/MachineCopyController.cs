using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Operator.EtcdBackups.Operations;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;

namespace Daytwo.Operator.MachineCopies;

/// <summary>Connects the decisions and effects about the sealed files of machines with the runtime.</summary>
internal static class MachineCopyController
{
    public static void AddTo(Wiring wiring)
    {
        var (client, shared) = (wiring.Client, wiring.Shared);
        var secrets = new SecretReader(new NamedSecrets(client, wiring.Options.Namespace));
        var effects = new MachineCopyEffects(client, shared.Backups, wiring.Hosts, secrets, wiring.Metrics, wiring.Time);
        wiring.Reconcile<MachineCopyDecisions, MachineCopySeen, StoredMachines, ReportedFiles>("machinecopy", effects)
            .For(shared.Backups, HasOtherSpecOrSnapshot)
            .Watches(shared.Hosts, _ => shared.Backups.Store.List().Select(backup => ObjectKey.Of(backup.Metadata)), HasOtherCopy);
    }

    /// <summary>No Secret is watched, so another backup key shows with the first snapshot that has it.</summary>
    private static bool HasOtherSpecOrSnapshot(in Change<EtcdBackup> change) =>
        Predicates.GenerationChanged(change) || change.Before?.Status.LastSuccess?.Id != change.After?.Status.LastSuccess?.Id;

    private static bool HasOtherCopy(in Change<Host> change) =>
        (change.Before?.Status.SealedFiles, change.Before?.Status.Role) != (change.After?.Status.SealedFiles, change.After?.Status.Role);
}
