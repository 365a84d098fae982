using System.CommandLine;
using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Reading;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Cli.Backups;
using Daytwo.Cli.CommandLine;
using Daytwo.Storage;

namespace Daytwo.Cli.Restoring;

/// <summary>The options that name what to restore: a snapshot, a moment, or the data that a controller still has.</summary>
internal sealed class RestoreOptions
{
    private readonly Argument<string?> _id = new("id")
    {
        Description = "The snapshot (default: the newest that was verified)",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly ValueOption<string?> _host = new(
        "--from-host", "HOST", "Instead of a store: the control plane machine whose own data is restored, when the others have lost theirs");

    private readonly Option<bool> _withVersions = new("--with-versions")
    {
        Description = "Also give all machines the Kubernetes release that wrote the data",
    };

    private readonly ValueOption<string?> _kubernetes = new(
        "--kubernetes", "VERSION", "With --with-versions: that release, if the snapshot is not signed or does not say");

    private readonly MomentOption _moment = new();

    private readonly StoreOptions _store = new("--from", required: false);

    public void AddTo(Command command)
    {
        command.Arguments.Add(_id);
        _moment.AddTo(command);
        command.Options.Add(_host);
        command.Options.Add(_withVersions);
        command.Options.Add(_kubernetes);
        _kubernetes.Validators.Add(ReleaseArgument.Check);
        _store.AddTo(command);
    }

    /// <returns>Null when the machines keep theirs.</returns>
    public WantedRelease? Release(ParseResult parsed)
    {
        var named = ReleaseArgument.Parse(parsed.GetValue(_kubernetes));
        if (!parsed.GetValue(_withVersions))
        {
            return named is null ? null : throw new CliException("--kubernetes names the release for --with-versions: add that", ExitCode.Usage);
        }

        return parsed.GetValue(_host) is null
            ? new WantedRelease(named)
            : throw new CliException("a machine's own data is of the release that it has: leave out --with-versions", ExitCode.Usage);
    }

    /// <summary>Plans the restore, and does something with the plan while its source can be read.</summary>
    /// <param name="work">Gets the plan, what to know about its moment, and what opens the snapshot.</param>
    /// <exception cref="CliException">The options name no source, or two; or there is no such snapshot.</exception>
    public async Task Plan(
        ParseResult parsed,
        ClusterRestore restore,
        TimeProvider time,
        Func<RestorePlan, MomentNote, Func<CancellationToken, Task<Stream>>, Task> work,
        CancellationToken ct)
    {
        var host = parsed.GetValue(_host);
        var wanted = _moment.Read(parsed, parsed.GetValue(_id), time);
        if (host is null == _store.Text(parsed) is null || (host is not null && (parsed.GetValue(_id) is not null || wanted is not null)))
        {
            throw new CliException(
                "name what to restore: a store with --from, and a snapshot of it or a moment (--at) if you like, or with --from-host a control plane machine that still has its data",
                ExitCode.Usage);
        }

        if (host is not null)
        {
            await work(await restore.PlanFrom(host, ct), new MomentNote(null), _ => Task.FromResult(Stream.Null));
            return;
        }

        using var key = _store.Key(parsed);
        await using var store = _store.OpenExisting(parsed, time);
        MomentSource? moment = null;
        DateTimeOffset? newer = null;
        var warnings = new List<string?>();
        try
        {
            var plan = await restore.Plan(
                async (begun, token) =>
                {
                    var inventory = await InventoryReader.Read(store, key, token);
                    var id = parsed.GetValue(_id) ?? begun;
                    var isStored = inventory.Snapshots.Any(snapshot => snapshot.Id.Value == id);
                    var at = wanted ?? (isStored ? null : Moment.Named(id));
                    var stored = await StoredMoments.Read(store, inventory, token);
                    warnings.Add(at is WantedMoment.Latest || (at is null && id is null) ? stored.Stranded?.ToString() : null);
                    if (at is not null && await LatestData.Snapshot(store, inventory, at, token) is { } ahead)
                    {
                        (at, id) = (null, ahead.Id.Value);
                    }

                    if (at is null)
                    {
                        var source = await Choose(inventory, store, key, id, token);
                        warnings.Add(id is null ? SnapshotArgument.SkippedWarning(inventory, source.Snapshot) : null);
                        newer = stored.After(source.Snapshot);
                        return InStore(source, store, key, inventory);
                    }

                    var changesKey = MomentOption.Key(key);
                    var found = await MomentFinder.Find(store, inventory, changesKey, at, token);
                    var database = await MomentDatabase.Build(store, found, changesKey, spoolDirectory: null, progress: null, token);
                    moment = new MomentSource(found, database);
                    var rebuilt = moment.ToRestore(await HistoryReader.Read(store, token)) with { Database = database };
                    return InStore(rebuilt, store, key, inventory);
                },
                ct);
            await work(
                plan with { Warnings = [.. plan.Warnings, .. warnings.OfType<string>()] },
                new MomentNote(moment?.Moment, newer),
                token => moment is null
                    ? SnapshotReader.OpenForSending(store, plan.Snapshot, key, token)
                    : Task.FromResult(moment.OpenRead()));
        }
        finally
        {
            moment?.Dispose();
        }
    }

    private static RestoreSource InStore(RestoreSource source, IObjectStore store, EncryptionKey? key, Inventory inventory) => source with
    {
        Store = store,
        Key = key,
        Alternatives = [.. inventory.Snapshots.Where(SnapshotChoice.IsUsable).Select(snapshot => snapshot.Manifest)],
    };

    /// <param name="id">The snapshot that was named, or whose restore was interrupted; null for the newest.</param>
    /// <exception cref="CliException">There is no such snapshot, or it cannot be read.</exception>
    /// <exception cref="SnapshotUnreadableException">The key is not that of the snapshot.</exception>
    private static async Task<RestoreSource> Choose(
        Inventory inventory, IObjectStore store, EncryptionKey? key, string? id, CancellationToken ct)
    {
        var source = SnapshotChoice.Of(inventory, store.Address, id);
        // A missing key would otherwise show only when the snapshot is sent.
        await using (await SnapshotReader.Open(store, source.Snapshot, key, ct))
        {
            return source;
        }
    }
}
