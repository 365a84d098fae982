using System.Runtime.CompilerServices;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Reading;
using Daytwo.Cli.Backups;
using Daytwo.Display;

namespace Daytwo.Cli.Objects;

/// <summary>Goes back through a store from the state that the user chose: each snapshot with the changes that follow it.</summary>
/// <remarks>Guarantee: whatever it passes over, a gap, a damaged file or a snapshot that cannot be read, it warns of.</remarks>
internal sealed class StoredSnapshots(OpenedStore store, SnapshotOpener opener, SavedChoice choice, TimeZoneInfo zone, Action<string> warn)
{
    private IReadOnlyDictionary<string, Moment> _moments = new Dictionary<string, Moment>();

    /// <exception cref="CliException">The store has no such state, or that is damaged.</exception>
    public async IAsyncEnumerable<SavedSnapshot> All([EnumeratorCancellation] CancellationToken ct)
    {
        var inventory = await InventoryReader.Read(store.Store, store.Key, ct);
        if (choice is { Id: null, Time: null, Revision: null })
        {
            await SharedStore.RequireOneCluster(store.Store, inventory, store.Key, ct);
        }

        var entries = Choose(inventory);
        var stored = choice.Id is null ? await StoredMoments.Read(store.Store, inventory, ct) : new StoredMoments([], [], null);
        if (store.Key is { } key && choice.Id is null)
        {
            _moments = await MomentFinder.Continue(store.Store, entries, key, choice.Time, ct);
        }

        // An encrypted snapshot asks for the key itself.
        if (store.Key is null && entries[0].Manifest.KeyId is null && stored.After(entries[0].Manifest) is not null)
        {
            var id = entries[0].Id;
            throw new CliException(
                $"changes are stored that {id} lacks: add --encryption-key to read them, or --id {id} to leave them out", ExitCode.Usage);
        }

        WarnOfStart(inventory, entries[0], stored);
        var (first, index) = await First(entries, ct);
        yield return first;

        for (index++; index < entries.Length; index++)
        {
            WarnOfWhatIsBetween(inventory, entries[index], entries[index - 1], stored);
            if (await TryOpen(entries[index], ct) is { } older)
            {
                yield return older;
            }
        }
    }

    /// <returns>Newest first.</returns>
    private InventoryEntry[] Choose(Inventory inventory)
    {
        var address = store.Store.Address;
        if (choice.Id is { } id)
        {
            var chosen = inventory.Snapshots.FirstOrDefault(entry => entry.Id.Value == id)
                ?? throw new CliException($"{address} has no snapshot {id}; 'daytwo backup list' shows what it has", ExitCode.NotFound);
            return chosen.Archive is { } archive ? throw new CliException($"{id}: {archive.Remedy}") : [chosen];
        }

        InventoryEntry[] readable = [.. inventory.Snapshots.Where(IsReadable)];
        if (readable.Length == 0)
        {
            var why = inventory.Problems is [var problem, ..] ? $": {problem.Key}: {problem.Message}" : "; 'daytwo backup list' shows what it has";
            throw new CliException($"{address} has no snapshot that can be read now{why}", ExitCode.NotFound);
        }

        InventoryEntry[] fitting = [.. readable.Where(entry => choice.Time is null || entry.Manifest.CreatedAt <= choice.Time)];
        return fitting.Length > 0 ? fitting : throw new CliException(
            $"--at: {address} has no snapshot from {Time(choice.Time!.Value)} or before; the oldest is from {Time(readable[^1].Manifest.CreatedAt)}",
            ExitCode.NotFound);
    }

    private static bool IsReadable(InventoryEntry entry) => entry is { Archive: null, DataFault: null };

    private async Task<(SavedSnapshot Snapshot, int Index)> First(InventoryEntry[] entries, CancellationToken ct)
    {
        var candidates = Candidates(entries);
        foreach (var index in candidates[..^1])
        {
            var snapshot = opener.Query.IsHistory ? await TryOpen(entries[index], ct) : await Open(entries[index], ct);
            if (snapshot is not null && (choice.Revision is not { } revision || opener.Has(snapshot, revision)))
            {
                return (opener.AtRevision(snapshot, choice.Revision), index);
            }

            snapshot?.Dispose();
        }

        return (opener.AtRevision(await Open(entries[candidates[^1]], ct), choice.Revision), candidates[^1]);
    }

    /// <summary>The snapshots to begin with, the best first. After a restore revisions come again: then the later ones are meant.</summary>
    private int[] Candidates(InventoryEntry[] entries)
    {
        var all = Enumerable.Range(0, entries.Length);
        if (choice is not { Revision: { } revision, Time: null })
        {
            return opener.Query.IsHistory ? [.. all] : [0];
        }

        int[] reaching = [.. all.Where(index => Reaches(index) && !(Reaches(index + 1) && End(index + 1) <= End(index)))];
        return reaching.Length > 0 ? reaching : [0];

        bool Reaches(int index) => index < entries.Length && End(index) >= revision;

        long End(int index) =>
            _moments.GetValueOrDefault(entries[index].Id.Value)?.Revision ?? entries[index].Manifest.Revision ?? long.MaxValue;
    }

    /// <returns>Null when it cannot be read.</returns>
    private async Task<SavedSnapshot?> TryOpen(InventoryEntry entry, CancellationToken ct)
    {
        try
        {
            return await Open(entry, ct);
        }
        catch (Exception e) when (e is SnapshotUnreadableException or CliException { ExitCode: ExitCode.VerificationFailed })
        {
            warn($"{entry.Id} is passed over: {(e is CliException ? e.InnerException! : e).Message}");
            return null;
        }
    }

    /// <summary>Where a file of changes is damaged, the changes before it are still of use.</summary>
    private async Task<SavedSnapshot> Open(InventoryEntry entry, CancellationToken ct)
    {
        var moment = _moments.GetValueOrDefault(entry.Id.Value);
        if (new MomentNote(moment).Uncertain is { } uncertain)
        {
            warn(uncertain);
        }

        try
        {
            return await opener.Stored(store, entry, moment, ct);
        }
        catch (CliException e) when (moment is not null && e.ExitCode == ExitCode.VerificationFailed)
        {
            var last = await new ChangesCheck(store.Store, store.Key).LastReadable(moment, ct);
            var isAskedFor = choice.Revision is { } revision ? revision > last : choice.Time is not null;
            if (last is null || (isAskedFor && !opener.Query.IsHistory))
            {
                throw;
            }

            warn($"the changes of the revisions {last + 1} to {moment.Revision} cannot be used: {e.InnerException!.Message}");
            var readable = last > entry.Manifest.Revision ? moment with { Revision = last.Value, At = null } : null;
            return await opener.Stored(store, entry, readable, ct) with { CreatedAt = null };
        }
    }

    private void WarnOfStart(Inventory inventory, InventoryEntry newest, StoredMoments stored)
    {
        if (choice is { Id: not null } or { Revision: not null })
        {
            return;
        }

        WarnOfUnreadable(inventory, newest.Manifest.CreatedAt, choice.Time ?? DateTimeOffset.MaxValue);
        if (choice.Time is not { } time)
        {
            if (stored.Stranded is { } stranded)
            {
                warn(stranded.ToString());
            }
        }
        else if (stored.Windows.Count > 0 && !stored.Windows.Any(window => window.Since <= time && time <= window.Until))
        {
            var gap = stored.Gaps.Append(stored.Stranded).FirstOrDefault(gap => gap?.From <= time && time <= gap.Until);
            var state = Time(_moments.GetValueOrDefault(newest.Id.Value)?.At ?? newest.Manifest.CreatedAt);
            warn($"no stored changes reach {Time(time)}, so this is the state of {state}{(gap is null ? "" : $"; {gap}")}");
        }
    }

    private void WarnOfWhatIsBetween(Inventory inventory, InventoryEntry older, InventoryEntry newer, StoredMoments stored)
    {
        WarnOfUnreadable(inventory, older.Manifest.CreatedAt, newer.Manifest.CreatedAt);
        foreach (var gap in stored.Gaps.Where(gap => gap.Until > older.Manifest.CompletedAt && gap.From < newer.Manifest.CompletedAt))
        {
            warn(gap.ToString());
        }
    }

    private void WarnOfUnreadable(Inventory inventory, DateTimeOffset after, DateTimeOffset until)
    {
        foreach (var entry in inventory.Snapshots.Where(entry => !IsReadable(entry) && IsBetween(entry.Manifest.CreatedAt)))
        {
            warn($"{entry.Id} is passed over: {entry.Archive?.Remedy ?? entry.DataFault}");
        }

        foreach (var archived in inventory.Archived.Where(archived => IsBetween(archived.StoredAt)))
        {
            warn($"{archived.Id} is passed over: {archived.Remedy}");
        }

        foreach (var problem in inventory.Problems.Where(problem => IsBetween(problem.StoredAt)))
        {
            warn($"{problem.Key} is passed over: {problem.Message}");
        }

        bool IsBetween(DateTimeOffset? time) => time > after && time <= until;
    }

    private string Time(DateTimeOffset time) => LocalTime.Of(time, zone);
}
