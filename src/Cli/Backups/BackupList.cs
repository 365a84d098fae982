using System.CommandLine;
using System.Globalization;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Pruning;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Display;

namespace Daytwo.Cli.Backups;

/// <summary><c>daytwo backup list</c>.</summary>
internal static class BackupList
{
    public static Command Create(Surroundings around)
    {
        var (store, output) = (new BackupStore(around), CommonOptions.Output());
        var command = new Command("list", "List the snapshots in a store, newest first, and the times that its changes can restore");
        store.AddTo(command);
        store.Backup.AddArgumentTo(command);
        command.Options.Add(output);
        return command
            .WithExamples(
                "daytwo backup list", "daytwo backup list --store file:/var/backups/etcd", "daytwo backup list --store s3://backups/prod -o json")
            .Reads(async (parsed, ct) =>
            {
                await using var opened = await store.Open(parsed, ct);
                var (target, key) = opened;
                var inventory = await InventoryReader.Read(target, key, ct);
                var stored = await StoredMoments.Read(target, inventory, ct);
                MomentGap[] gaps = [.. stored.Gaps.Append(stored.Stranded).OfType<MomentGap>()];
                var report = new InventoryReport(target.Address, [.. inventory.Snapshots.Select(SnapshotRow.Of)], inventory.Problems)
                {
                    Archived = inventory.Archived.Count == 0 ? null : [.. inventory.Archived.Select(ArchivedRow.Of)],
                    Windows = stored.Windows.Count == 0 ? null : [.. stored.Windows.Select(WindowRow.Of)],
                    Gaps = gaps.Length == 0 ? null : gaps,
                };
                around
                    .Printer(parsed.GetValue(output))
                    .Print(report, BackupReportsJson.Default.InventoryReport, text =>
                    {
                        Table(text, around.Ink, report, around.Time.GetUtcNow());
                        Moments(text, around.Ink, report, around.Time.LocalTimeZone);
                    });
                foreach (var problem in inventory.Problems)
                {
                    around.Error.WriteLine($"daytwo: {problem.Key}: {problem.Message}");
                }

                if (inventory.Snapshots.Count == 0 && await HiddenSnapshots.Advice(target, ct) is { } hidden)
                {
                    around.Error.WriteLine($"daytwo: {hidden}");
                }

                foreach (var (id, restore) in Archived(report))
                {
                    around.Error.WriteLine($"daytwo: {id}: {restore}");
                }

                if (key is not null && inventory.Snapshots.Any(s => s.Health == SnapshotHealth.Untrusted))
                {
                    around.Error.WriteLine($"daytwo: Untrusted snapshots are not signed with the given key ({key.Id})");
                }

                return ExitCode.Success;
            });
    }

    private static IEnumerable<(string Id, string Restore)> Archived(InventoryReport report) =>
        report
            .Snapshots.Where(s => s.Archived is not null)
            .Select(s => (s.Id, s.Archived!))
            .Concat((report.Archived ?? []).Select(a => (a.Id, a.Restore)));

    private static void Table(TextWriter text, Ink ink, InventoryReport report, DateTimeOffset now)
    {
        if (report.Snapshots.Count == 0 && report.Archived is null)
        {
            text.WriteLine($"No snapshots in {report.Store}.");
            if (report.Store.StartsWith("s3:", StringComparison.Ordinal))
            {
                text.WriteLine(ink.Heed("If you expect some, check the prefix: S3 answers for a mistyped one as for an empty one."));
            }

            return;
        }

        var table = new TextTable("ID", "AGE", "REVISION", "SIZE", "STORED", "HEALTH", "VERIFIED", "KEY", "OWNER", "NOTE");
        foreach (var row in report.Snapshots)
        {
            table.Add(
                row.Id,
                Human.Duration(now - row.CreatedAt),
                row.Revision?.ToString(CultureInfo.InvariantCulture) ?? "?",
                Human.Bytes(row.PlainBytes),
                Human.Bytes(row.StoredBytes),
                row.Archived is null ? Health(ink, row.Health) : ink.Heed("Archived"),
                row.VerifiedAt is { } at ? Human.Duration(now - at) + " ago" : "-",
                row.KeyId ?? "-",
                VisibleText.Of(row.Owner),
                VisibleText.Of(Note(row, now)));
        }

        foreach (var row in report.Archived ?? [])
        {
            var (age, size) = (Human.Duration(now - row.StoredAt), Human.Bytes(row.StoredBytes));
            table.Add(row.Id, age, "?", "?", size, ink.Heed("Archived"), "-", "?", "?", "-");
        }

        table.Write(text);
    }

    private static string Note(SnapshotRow row, DateTimeOffset now)
    {
        var pin = row.PinnedUntil is { } until && until > now ? $"({Pins.Describe(until)})" : null;
        return string.Join(' ', new[] { pin, row.Note }.OfType<string>().DefaultIfEmpty("-"));
    }

    private static void Moments(TextWriter text, Ink ink, InventoryReport report, TimeZoneInfo zone)
    {
        var windows = (report.Windows ?? []).Select(window => (
            From: window.Since,
            window.Until,
            What: ink.Good(string.Create(CultureInfo.InvariantCulture, $"every moment, revisions {window.FirstRevision} to {window.LastRevision}"))));
        var gaps = (report.Gaps ?? []).Select(gap => (gap.From, gap.Until, What: ink.Bad($"a gap: {gap.Cause}")));
        var rows = windows.Concat(gaps).OrderByDescending(row => row.From).ThenByDescending(row => row.Until).ToArray();
        if (rows.Length == 0)
        {
            return;
        }

        var table = new TextTable("CHANGES FROM", "UNTIL", "WHAT --at CAN RESTORE");
        foreach (var (from, until, what) in rows)
        {
            // Rounded inwards, so that --at takes both times as they are printed.
            var first = from.AddTicks(TimeSpan.TicksPerSecond - 1);
            table.Add(LocalTime.Of(first < until ? first : until, zone), LocalTime.Of(until, zone), what);
        }

        text.WriteLine();
        table.Write(text);
    }

    private static string Health(Ink ink, string health) => health switch
    {
        nameof(SnapshotHealth.Verified) => ink.Good(health),
        nameof(SnapshotHealth.Damaged) => ink.Bad(health),
        _ => ink.Heed(health),
    };
}
