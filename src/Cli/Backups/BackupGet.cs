using System.CommandLine;
using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Reading;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Display;
using Daytwo.Storage;

namespace Daytwo.Cli.Backups;

/// <summary><c>daytwo backup get</c>.</summary>
internal static class BackupGet
{
    public static Command Create(Surroundings around)
    {
        var (store, snapshot, output) = (new BackupStore(around), new SnapshotArgument(), CommonOptions.Output());
        var moment = new MomentOption();
        var file = new Option<string>("--out")
        {
            Description = "The file to write; it appears only once it is complete and checked",
            HelpName = "FILE",
            Required = true,
        };
        var command = new Command("get", "Download a snapshot, decrypted and decompressed, ready for 'etcdutl snapshot restore'");
        snapshot.AddTo(command);
        moment.AddTo(command);
        store.AddTo(command);
        command.Options.Add(file);
        command.Options.Add(OutputFile.Overwrite());
        command.Options.Add(output);
        return command
            .WithExamples(
                "daytwo backup get --at latest --out snapshot.db",
                "daytwo backup get 20261121t031500z-9f2c --store file:/var/backups/etcd --encryption-key backup.key --out snapshot.db",
                "daytwo backup get --at 2026-12-22T14:04:59Z --store s3://backups/prod --encryption-key backup.key --out snapshot.db"
            )
            .Runs(async (parsed, ct) =>
            {
                var path = OutputFile.Named(file, parsed, around);
                await using var opened = await store.Open(parsed, ct);
                var (target, key) = opened;
                var wanted = moment.Read(parsed, snapshot.Text(parsed), around.Time);
                var inventory = snapshot.Text(parsed) is null ? await snapshot.ReadInventory(target, key, ct) : null;
                if (inventory is not null && wanted is null or WantedMoment.Latest)
                {
                    await SharedStore.RequireOneCluster(target, inventory, key, ct);
                }

                var stored = inventory is null ? null : await StoredMoments.Read(target, inventory, ct);
                var gap = wanted is null or WantedMoment.Latest ? stored?.Stranded?.ToString() : null;
                wanted = stored is null ? wanted : NewerChanges.Resolve(wanted, stored);
                var entry = wanted is null
                    ? await snapshot.Find(parsed, target, key, around.Error, ct)
                    : await LatestData.Snapshot(target, inventory!, wanted, ct);
                if (gap is not null)
                {
                    around.Error.WriteLine("daytwo: warning: " + gap);
                }

                if (entry is null)
                {
                    var found = await MomentFinder.Find(target, inventory!, MomentOption.Key(key), wanted!, ct);
                    var moved = await NotingDamage(around, opened, found.Snapshot, Fetch(around, target, key!, found, path, ct), ct);
                    Print(around.Printer(parsed.GetValue(output)), moved with { Gap = gap }, around.Time.LocalTimeZone);
                    return ExitCode.Success;
                }

                if (stored is not null && wanted is null)
                {
                    NewerChanges.RequireNone(stored, entry.Manifest);
                }

                var bytes = await NotingDamage(around, opened, entry, Fetch(around, opened, entry, path, ct), ct);
                var isSigned = UnsignedSnapshot.IsSigned(entry.Manifest);
                var report = new FetchReport(entry.Id.Value, path, bytes) { Signed = isSigned, Gap = gap };
                around
                    .Printer(parsed.GetValue(output))
                    .Print(report, BackupReportsJson.Default.FetchReport, text =>
                    {
                        text.WriteLine($"{entry.Id} → {path}: {Human.Bytes(bytes)}, revision {entry.Manifest.Revision}");
                        if (!isSigned)
                        {
                            text.WriteLine(UnsignedSnapshot.Warning);
                        }
                    });
                return ExitCode.Success;
            });
    }

    /// <summary>Writes a snapshot, and gives its size.</summary>
    private static async Task<long> Fetch(Surroundings around, OpenedStore store, InventoryEntry entry, string path, CancellationToken ct)
    {
        await using var plain = await SnapshotReader.Open(store.Store, entry.Manifest, store.Key, ct);
        using var line = around.Progress();
        return await PlainFile.WriteSecret(plain, path, line.Bytes("fetching", entry.Manifest.Plain.Size), ct);
    }

    /// <summary>Damage may also be that of a file of changes, or have happened on the way.</summary>
    private static async Task<T> NotingDamage<T>(
        Surroundings around, OpenedStore store, InventoryEntry entry, Task<T> fetching, CancellationToken ct)
    {
        try
        {
            return await fetching;
        }
        catch (SnapshotUnreadableException e) when (e.Fault == SnapshotFault.Damaged)
        {
            var message = await BackupVerify.IsDamaged(around, store, entry, ct)
                ? $"{entry.Id} is damaged: {e.Message.TrimEnd('.')}. 'daytwo backup list' shows the other snapshots"
                : $"{e.Message.TrimEnd('.')}. 'daytwo backup verify {entry.Id}' checks the snapshot and its changes";
            throw new CliException(message, ExitCode.VerificationFailed, e);
        }
    }

    /// <summary>Writes the database of a moment.</summary>
    private static async Task<FetchReport> Fetch(
        Surroundings around, IObjectStore store, EncryptionKey key, Moment moment, string path, CancellationToken ct)
    {
        using var line = around.Progress();
        var size = moment.Snapshot.Manifest.Plain.Size;
        using var database = await MomentDatabase.Build(store, moment, key, spoolDirectory: null, line.Bytes("fetching", size), ct);
        await using var content = database.OpenRead();
        var bytes = await PlainFile.WriteSecret(content, path, line.Bytes("writing", database.Length), ct);
        return new FetchReport(moment.Snapshot.Id.Value, path, bytes)
        {
            Signed = true,
            Revision = moment.Revision,
            At = moment.At,
            Uncertain = new MomentNote(moment).Uncertain,
        };
    }

    private static void Print(Printer printer, FetchReport report, TimeZoneInfo zone) =>
        printer.Print(report, BackupReportsJson.Default.FetchReport, text =>
        {
            text.WriteLine($"{report.Id} and the changes since → {report.File}: {Human.Bytes(report.Bytes)}, revision {report.Revision}"
                + (report.At is { } at ? $", {LocalTime.Of(at, zone)}" : ""));
            text.WriteLine("it has every revision since that snapshot, and may be above etcd's quota: "
                + "after a restore by hand, run 'daytwo etcd defragment --compact'");
            if (report.Uncertain is { } uncertain)
            {
                text.WriteLine(uncertain);
            }
        });
}
