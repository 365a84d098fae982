using System.CommandLine;
using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Manifests;
using Daytwo.Storage;

namespace Daytwo.Cli.Backups;

/// <summary>The snapshot a command is about: the one named, or the newest.</summary>
internal sealed class SnapshotArgument
{
    private readonly Argument<string?> _id = new("id")
    {
        Description = "The snapshot (default: the newest)",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private Inventory? _inventory;

    /// <summary>Whether <see cref="Find"/> took an older snapshot, because the manifest of the newest is damaged.</summary>
    public bool HasSkippedDamage { get; private set; }

    public void AddTo(Command command) => command.Arguments.Add(_id);

    /// <summary>The snapshot as it was named; null for the newest.</summary>
    public string? Text(ParseResult parsed) => parsed.GetValue(_id);

    /// <summary>What the store has. It is read once for a command, since that takes a request for each snapshot.</summary>
    public async Task<Inventory> ReadInventory(IObjectStore store, EncryptionKey? key, CancellationToken ct) =>
        _inventory ??= await InventoryReader.Read(store, key, ct);

    /// <exception cref="CliException">There is no such snapshot, or its manifest cannot be used.</exception>
    /// <param name="warnings">Gets a line when a newer snapshot is archived, or its manifest cannot be used.</param>
    public async Task<InventoryEntry> Find(
        ParseResult parsed, IObjectStore store, EncryptionKey? key, TextWriter warnings, CancellationToken ct)
    {
        if (parsed.GetValue(_id) is not { } text)
        {
            return await Newest(store, key, warnings, ct);
        }

        var wanted = SnapshotIds.Parse(text);
        var problems = new List<InventoryProblem>();
        try
        {
            return await InventoryReader.Find(store, wanted, key, problems, ct)
                ?? throw (problems.Count > 0
                    ? new CliException($"{problems[0].Key}: {problems[0].Message}", ExitCode.VerificationFailed)
                    : SnapshotIds.Missing(store, wanted));
        }
        catch (StoreException e) when (e.Failure == StoreFailure.Archived)
        {
            // The manifest alone would not be enough: the inventory also knows how to restore the data.
            var archived = (await ReadInventory(store, key, ct)).Archived.FirstOrDefault(a => a.Id == wanted);
            throw new CliException($"{wanted}: {archived?.Remedy ?? e.Message}", ExitCode.Failed, e);
        }
    }

    /// <returns>Null when no newer snapshot was passed over because of its manifest.</returns>
    public static string? SkippedWarning(Inventory inventory, SnapshotManifest chosen) => inventory.UnusableAfter(chosen) is { } problem
        ? $"using {chosen.Id}, because the newer {problem.Key} cannot be used: {problem.Message}"
        : null;

    private async Task<InventoryEntry> Newest(IObjectStore store, EncryptionKey? key, TextWriter warnings, CancellationToken ct)
    {
        var inventory = await ReadInventory(store, key, ct);
        if (inventory.Snapshots.FirstOrDefault(s => s.Archive is null) is not { } newest)
        {
            var why = (Obstacle(inventory) ?? await HiddenSnapshots.Advice(store, ct)) is { } text ? $" that can be read now: {text}" : "";
            throw new CliException($"{store.Address} has no snapshot{why}", ExitCode.NotFound);
        }

        if (NewestArchived(inventory) is var (archived, at, remedy) && at > newest.Manifest.CreatedAt)
        {
            warnings.WriteLine($"daytwo: warning: using {newest.Id}, because the newer {archived} cannot be read now. {remedy}");
        }

        if (SkippedWarning(inventory, newest.Manifest) is { } skipped)
        {
            HasSkippedDamage = true;
            warnings.WriteLine("daytwo: warning: " + skipped);
        }

        return newest;
    }

    private static (SnapshotId Id, DateTimeOffset At, string Remedy)? NewestArchived(Inventory inventory) => inventory.Snapshots
        .Where(s => s.Archive is not null)
        .Select(s => (s.Id, s.Manifest.CreatedAt, s.Archive!.Remedy))
        .Concat(inventory.Archived.Select(a => (a.Id, a.StoredAt, a.Remedy)))
        .OrderByDescending(a => a.Item2)
        .Cast<(SnapshotId, DateTimeOffset, string)?>()
        .FirstOrDefault();

    private static string? Obstacle(Inventory inventory) => inventory switch
    {
        _ when NewestArchived(inventory) is var (id, _, remedy) => $"{id}: {remedy}",
        { Problems: [var problem, ..] } => $"{problem.Key}: {problem.Message}",
        _ => null,
    };
}
