using Daytwo.Cli.Backups;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Display;
using Daytwo.Kubernetes;
using Daytwo.Operator.MachineCopies;
using Daytwo.Waiting;

namespace Daytwo.Cli.Kits;

/// <summary>Waits until an EtcdBackup has a new snapshot, a restore test that passed, and the machines' files.</summary>
internal sealed class FirstBackup(KubernetesClient client, Surroundings around)
{
    private static readonly TimeSpan TestLimit = TimeSpan.FromMinutes(15);

    /// <summary>Agents report every minute.</summary>
    private static readonly TimeSpan CopyLimit = TimeSpan.FromMinutes(2);

    /// <exception cref="CliException">The backup failed.</exception>
    public async Task<LastSuccess> Take(EtcdBackup backup, CancellationToken ct)
    {
        var success = await new RequestedRun(client, backup, around).Run(ct);
        around.Output.WriteLine($"stored the snapshot {success.Id}");
        return success;
    }

    /// <summary>Later copies go through the agents and the operator. This shows that they get through.</summary>
    /// <exception cref="CliException">They do not.</exception>
    public async Task AwaitCopies(EtcdBackup backup, string[] machines, CancellationToken ct)
    {
        around.Output.WriteLine($"waiting for up to {Human.Duration(CopyLimit)} until the operator follows the machines' files");
        var stored = await new Poll(around.Time, TimeSpan.FromSeconds(1), CopyLimit).Run(
            async () => (await client.Get(Kinds.EtcdBackups, null, backup.Metadata.Name, ct)).Required().Status.Machines,
            IsWhole,
            ApiOutage,
            ct);
        if (!IsWhole(stored))
        {
            var why = stored?.Problem ?? stored?.KitProblem ?? $"it has none of {string.Join(", ", Lacking(stored))}";
            throw new CliException(
                $"the operator does not store the machines' files, so the kit would miss their next change: {VisibleText.Of(why)}. "
                + "Backups go on, and the kit stays. 'daytwo status' shows more; remove the cause, and run the command again");
        }

        bool IsWhole(StoredMachines? found) => found is { Problem: null, KitProblem: null } && !Lacking(found).Any();

        IEnumerable<string> Lacking(StoredMachines? found) => machines.Where(
            machine => found?.Files?.Any(file => file.StartsWith(MachineStore.FolderOf(machine), StringComparison.Ordinal)) != true);
    }

    /// <exception cref="CliException">The restore test failed.</exception>
    public async Task AwaitTest(EtcdBackup backup, LastSuccess success, CancellationToken ct)
    {
        var name = backup.Metadata.Name;
        if (backup.Spec.Drill is null)
        {
            ClusterCommand.Warn(around, $"the EtcdBackup {name} has no restore test: give it spec.drill");
            return;
        }

        var test = await new Poll(around.Time, TimeSpan.FromMilliseconds(500), TestLimit).Run(
            async () => (await client.Get(Kinds.EtcdBackups, null, name, ct)).Required().Status.LastDrill,
            IsFinal,
            ApiOutage,
            ct);
        if (test?.Result != RunResult.Succeeded)
        {
            var why = test?.Result is null ? $"has not ended within {Human.Duration(TestLimit)}" : $"failed: {test.Message}";
            throw new CliException($"the restore test {why}. Backups go on, and the kit stays. Remove the cause, and run the command again");
        }

        var which = test.Snapshot == success.Id ? "the restore test" : "the last restore test, of an earlier snapshot,";
        around.Output.WriteLine($"{which} passed: {test.Message}");

        // The request for a backup also repeats a test that has failed before.
        bool IsFinal(LastDrill? last) =>
            last?.Result == RunResult.Succeeded || (last?.Result is not null && last.CompletedAt != backup.Status.LastDrill?.CompletedAt);
    }

    private static bool ApiOutage(Exception failure) => failure is Kubernetes.Transport.ApiUnreachableException;
}
