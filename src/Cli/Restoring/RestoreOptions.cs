using System.CommandLine;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Cli.Backups;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Kits;
using Daytwo.Display;
using Daytwo.Storage;

namespace Daytwo.Cli.Restoring;

/// <summary>The options that name what to restore: a snapshot, a moment, or the data that a controller still has.</summary>
internal sealed class RestoreOptions
{
    private readonly Argument<string?> _id = new("id")
    {
        Description = "The snapshot (default: the newest that was verified, unless newer changes are stored)",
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

    private readonly StoreOptions _store = new(required: false);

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

    /// <summary>The store that the options name, or else that of the kit.</summary>
    public IObjectStore Store(ParseResult parsed, Kit? kit, TimeProvider time) => kit is null || _store.Text(parsed) is not null
        ? _store.OpenExisting(parsed, time)
        : ObjectStores.Open(_store.Override(parsed, kit.Store), time);

    /// <summary>Checks what can be known of the restore before the empty machines have their files.</summary>
    /// <returns>What would be restored, for a person.</returns>
    /// <inheritdoc cref="Plan" path="/exception"/>
    public async Task<string> Preview(ParseResult parsed, Kit kit, KitRebuild rebuild, TimeProvider time, CancellationToken ct)
    {
        if (Host(parsed, kit, time) is { } host)
        {
            await rebuild.ForRestore.Check(null, rebuild.Occupied.Keys, ct);
            return $"the data that {host} has";
        }

        using var key = _store.Key(parsed) ?? kit.BackupKey();
        await using var store = Store(parsed, kit, time);
        using var choice = new StoredChoice(store, key, parsed.GetValue(_id), _moment.Read(parsed, parsed.GetValue(_id), time));
        var snapshot = (await choice.Make(begun: null, ct)).Snapshot;
        await rebuild.ForRestore.Check(snapshot, rebuild.Occupied.Keys, ct);
        rebuild.Warn([.. choice.Warnings, await rebuild.ForRestore.BetterWay(ct)]);
        return $"{snapshot.Id}, taken at {LocalTime.Of(snapshot.CreatedAt, time.LocalTimeZone)}";
    }

    /// <summary>Plans the restore, and does something with the plan while its source can be read.</summary>
    /// <param name="kit">Null when the options name store and key.</param>
    /// <param name="work">Gets the plan, and its source in a store; null for the data of a machine.</param>
    /// <exception cref="CliException">The options name no source, or two; or there is no such snapshot.</exception>
    public async Task Plan(
        ParseResult parsed,
        Kit? kit,
        ClusterRestore restore,
        TimeProvider time,
        Func<RestorePlan, StoredChoice?, Task> work,
        CancellationToken ct)
    {
        if (Host(parsed, kit, time) is { } host)
        {
            await work(await restore.PlanFrom(host, ct), null);
            return;
        }

        using var key = _store.Key(parsed) ?? kit?.BackupKey();
        await using var store = Store(parsed, kit, time);
        using var choice = new StoredChoice(store, key, parsed.GetValue(_id), _moment.Read(parsed, parsed.GetValue(_id), time));
        var plan = await restore.Plan(choice.Make, ct);
        plan = plan with { Warnings = [.. plan.Warnings, .. choice.Warnings] };
        await work(plan, choice);
    }

    /// <returns>The machine whose data is restored; null when it comes from a store.</returns>
    private string? Host(ParseResult parsed, Kit? kit, TimeProvider time)
    {
        var (host, hasStore) = (parsed.GetValue(_host), _store.Text(parsed) is not null);
        var isChosen = _moment.Read(parsed, parsed.GetValue(_id), time) is not null || parsed.GetValue(_id) is not null;
        if (host is null ? !hasStore && kit is null : hasStore || isChosen)
        {
            throw new CliException(
                "name what to restore: a store with --store, and a snapshot of it or a moment (--at) if you like, or with --from-host a control plane machine that still has its data",
                ExitCode.Usage);
        }

        return host;
    }
}
