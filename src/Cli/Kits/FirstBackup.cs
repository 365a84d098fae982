using Daytwo.Cli.Backups;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Display;
using Daytwo.Kubernetes;
using Daytwo.Waiting;

namespace Daytwo.Cli.Kits;

/// <summary>Waits until an EtcdBackup has a new snapshot, and a restore test that passed.</summary>
internal sealed class FirstBackup(KubernetesClient client, Surroundings around)
{
    private static readonly TimeSpan TestLimit = TimeSpan.FromMinutes(15);

    /// <param name="hasAgents">Only they run restore tests.</param>
    /// <exception cref="CliException">The backup or the test failed.</exception>
    public async Task Prove(EtcdBackup backup, bool hasAgents, CancellationToken ct)
    {
        var name = backup.Metadata.Name;
        var success = await new RequestedRun(client, backup, around).Run(ct);
        around.Output.WriteLine($"stored the snapshot {success.Id}");
        if (!hasAgents)
        {
            return;
        }

        if (backup.Spec.Drill is null)
        {
            ClusterCommand.Warn(around, $"the EtcdBackup {name} has no restore test: give it spec.drill");
            return;
        }

        var test = await new Poll(around.Time, TimeSpan.FromMilliseconds(500), TestLimit).Run(
            async () => (await client.Get(Kinds.EtcdBackups, null, name, ct)).Required().Status.LastDrill,
            last => last?.Result is not null,
            ApiOutage,
            ct);
        if (test?.Result != RunResult.Succeeded)
        {
            var why = test?.Result is null ? $"has not ended within {Human.Duration(TestLimit)}" : $"failed: {test.Message}";
            throw new CliException($"the restore test {why}. Backups go on, and the kit stays; 'daytwo status' shows the next test");
        }

        var which = test.Snapshot == success.Id ? "the restore test" : "the last restore test, of an earlier snapshot,";
        around.Output.WriteLine($"{which} passed: {test.Message}");

        static bool ApiOutage(Exception failure) => failure is Kubernetes.Transport.ApiUnreachableException;
    }
}
