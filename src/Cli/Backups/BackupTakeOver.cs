using System.CommandLine;
using System.Text.Json.Nodes;
using Daytwo.Backup.Ownership;
using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Display;
using Daytwo.Kubernetes;
using Daytwo.Operator.Scheduling;
using Daytwo.Waiting;

namespace Daytwo.Cli.Backups;

/// <summary><c>daytwo backup take-over</c>.</summary>
internal static class BackupTakeOver
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    public static Command Create(Surroundings around)
    {
        var (chosen, confirmation) = (new ChosenBackup(around), new Confirmation());
        var only = new ValueOption<string?>("--owner", "OWNER,…", "The owners in other clusters, as 'backup list' names them (default: only its clones)");
        var command = new Command("take-over", "Make an EtcdBackup the owner of the snapshots that a predecessor or a clone has in its store")
        {
            only,
        };
        chosen.AddTo(command);
        chosen.AddArgumentTo(command);
        confirmation.AddTo(command);
        return command.WithExamples("daytwo backup take-over prod", "daytwo backup take-over prod --owner prod@1a2b3c4d").Runs(async (parsed, ct) =>
        {
            using var api = chosen.Connect(parsed);
            var client = new KubernetesClient(api);
            var backup = await chosen.Find(parsed, client, ct);
            var (name, ownership) = (backup.Metadata.Name, OwnershipOf(backup));
            var owners = Owners(ownership, CommaList.Of(parsed.GetValue(only)));
            around.Output.WriteLine($"the EtcdBackup {name} of this cluster gets all snapshots of {string.Join(", ", owners)} in {backup.Status.Store}");
            around.Output.WriteLine("its retention and deletionPolicy then delete them like its own, and no other cluster deletes any");
            around.Output.WriteLine("the newest snapshot of each owner is pinned for 30 days");
            await confirmation.Ask(parsed, "Take them over?", around, ct);
            var request = new JsonObject { [Kinds.TakeOverAnnotation] = TakeOver.Of(owners, around.Time.GetUtcNow()).Text };
            (await BackupAnnotations.Apply(client, backup, request, "daytwo-backup-take-over", ct)).Required();
            var now = await new Poll(around.Time, TimeSpan.FromMilliseconds(250), Limit)
                .Until(Generation, id => id != ownership.Generation, ct);
            if (now == ownership.Generation)
            {
                throw new CliException(
                    $"the operator has not taken them over within {Human.Duration(Limit)}, and the request stays: 'daytwo status' shows why");
            }

            around.Output.WriteLine($"the snapshots belong to generation {now} of {ownership.Owner}");
            return ExitCode.Success;

            async Task<string?> Generation() =>
                (await client.Get(Kinds.EtcdBackups, null, name, ct)).Required().Status.Ownership?.Generation;
        });
    }

    private static StoreOwnership OwnershipOf(EtcdBackup backup)
    {
        var name = backup.Metadata.Name;
        if (backup.Spec.Schedule is null)
        {
            throw new CliException($"the EtcdBackup {name} has no schedule, and so no retention; choose another with --backup", ExitCode.Usage);
        }

        return backup.Status.Ownership
            ?? throw new CliException($"the operator has not yet compared the store of {name} with etcd: 'daytwo status' shows why");
    }

    /// <summary>A clone has the owner's own name.</summary>
    private static string[] Owners(StoreOwnership ownership, string[] named)
    {
        string[] all = [ownership.Owner!, .. ownership.Others ?? []];
        if (named.Except(all).FirstOrDefault() is { } unknown)
        {
            throw new CliException($"--owner: '{unknown}' is none of {string.Join(", ", all)}", ExitCode.NotFound);
        }

        return [.. named.Prepend(ownership.Owner!).Distinct()];
    }
}
