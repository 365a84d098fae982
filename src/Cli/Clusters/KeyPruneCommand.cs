using System.CommandLine;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Protocol;
using Daytwo.Backup.Catalog;
using Daytwo.Cli.Backups;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Display;

namespace Daytwo.Cli.Clusters;

/// <summary><c>daytwo cluster keys prune</c>. A person runs it, because only people know all places that hold snapshots.</summary>
internal static class KeyPruneCommand
{
    public static Command Create(Surroundings around)
    {
        var (file, store, confirmation) = (SpecOption.Required(around), new StoreOptions(), new Confirmation());
        var dryRun = CommonOptions.DryRun("which keys would be deleted");
        var command = new Command("prune", "Delete the retired encryption keys that no snapshot in a store needs") { file, dryRun };
        store.AddTo(command);
        confirmation.AddTo(command);
        return command.WithExamples("daytwo cluster keys prune -f cluster.yaml --store s3://backups/prod").Runs(async (parsed, ct) =>
        {
            var spec = SpecOption.Read(parsed.GetValue(file)!);
            using var backupKey = store.Key(parsed);
            await using var target = store.OpenExisting(parsed, around.Time);
            var oldest = OldestSnapshot(await InventoryReader.Read(target, backupKey, ct), target.Address);

            var machines = around.Machines(spec.Ssh);
            var keys = new List<(string Machine, RetiredKey Key)>();
            foreach (var controller in spec.Controllers)
            {
                await using var session = await machines.Open(controller, ct);
                keys.AddRange((await session.Ask(Verbs.RetiredKeys, Nothing.Value, ct)).Select(key => (controller.Name, key)));
            }

            Show(around.Output, keys, oldest, around.Time.GetUtcNow());
            var unneeded = string.Join(", ", keys.Where(one => !one.Key.MayBeNeededBy(oldest)).Select(one => one.Key.Id).Distinct());
            if (unneeded.Length == 0)
            {
                around.Output.WriteLine("no key can be deleted");
                return ExitCode.Success;
            }

            if (parsed.GetValue(dryRun))
            {
                return ExitCode.Success;
            }

            await confirmation.Ask(parsed, $"Without {unneeded}, Secrets in older snapshots elsewhere cannot be read again.", around, ct);
            foreach (var controller in spec.Controllers)
            {
                await using var session = await machines.Open(controller, ct);
                await session.Ask(Verbs.PruneKeys, oldest, ct);
            }

            around.Output.WriteLine($"deleted {unneeded}");
            var later = spec.Adopted ? "wait until the machines have stored new ones" : "store a new one ('daytwo cluster keys backup')";
            around.Output.WriteLine($"earlier sealed copies of the keys still have them: {later} and delete the others");
            return ExitCode.Success;
        });
    }

    /// <exception cref="CliException">The store does not show for certain how far its snapshots go back.</exception>
    internal static DateTimeOffset OldestSnapshot(Inventory inventory, string store) => inventory switch
    {
        { Problems: [var problem, ..] } => throw new CliException(
            $"{problem.Key} in {store} may be a snapshot that needs an old key; repair or delete it first: {problem.Message}"),
        { Snapshots: [], Archived: [] } => throw new CliException(
            $"--store: {store} has no snapshots; name the store that has the cluster's oldest one", ExitCode.NotFound),
        _ => inventory.Snapshots.Select(one => one.Manifest.CreatedAt).Concat(inventory.Archived.Select(one => one.StoredAt)).Min(),
    };

    private static void Show(TextWriter text, List<(string Machine, RetiredKey Key)> keys, DateTimeOffset oldest, DateTimeOffset now)
    {
        text.WriteLine($"the oldest snapshot is {Human.Duration(now - oldest)} old");
        var table = new TextTable("MACHINE", "KEY", "RETIRED", "WOULD");
        foreach (var (machine, key) in keys)
        {
            var retired = key.RetiredAt is { } time ? Human.Duration(now - time) + " ago" : "in use since a restore";
            table.Add(machine, key.Id, retired, key.MayBeNeededBy(oldest) ? "keep" : "delete");
        }

        if (keys.Count > 0)
        {
            table.Write(text);
        }
    }
}
