using System.CommandLine;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Verification;
using Daytwo.Cli.CommandLine;
using Daytwo.Display;
using Daytwo.Storage;

namespace Daytwo.Cli.Backups;

/// <summary><c>daytwo backup verify</c>.</summary>
internal static class BackupVerify
{
    public static Command Create(Surroundings around)
    {
        var (store, snapshot, output) = (new BackupStore(around), new SnapshotArgument(), CommonOptions.Output());
        var level = EnumOption.Of(
            "--level",
            "How much to check: everything by reading it back in full, or the digest of the stored bytes",
            VerificationLevel.Full,
            "--verify");
        var spool = new ValueOption<string?>(
            "--spool-dir", "DIR", "Folder for the encrypted temporary file of a full check (default: the system's)");
        var command = new Command("verify", "Read a snapshot and the stored changes back, and save the result; exits 4 on damage");
        snapshot.AddTo(command);
        store.AddTo(command);
        foreach (var option in new Option[] { level, spool, output })
        {
            command.Options.Add(option);
        }

        return command
            .WithExamples(
                "daytwo backup verify",
                "daytwo backup verify 20261121t031500z-9f2c --store s3://backups/prod --encryption-key backup.key"
            )
            .Runs(async (parsed, ct) =>
            {
                await using var opened = await store.Open(parsed, ct);
                var (target, key) = opened;
                var entry = await snapshot.Find(parsed, target, key, around.Error, ct);
                var request = new VerificationRequest
                {
                    Store = target,
                    Manifest = entry.Manifest,
                    Key = key,
                    Level = parsed.GetValue(level),
                    SpoolDirectory = parsed.GetValue(spool),
                };
                var outcome = await Verify(around, request, ct);
                await Save(around, request, outcome, ct);
                // The inventory is read anew: changes that retention has deleted meanwhile would look like a hole behind an old one.
                var changes = await new ChangesCheck(target, request.Level == VerificationLevel.Full ? key : null)
                    .Run(await InventoryReader.Read(target, key, ct), snapshot.Text(parsed) is null ? null : entry, ct);
                var isWhole = outcome.Passed && (changes is null || changes.Faults.Count == 0);
                var report = new VerifyReport(
                    entry.Id.Value, target.Address, isWhole, outcome.Fault, outcome.Record.Detail, outcome.Content)
                {
                    Signed = UnsignedSnapshot.IsSigned(entry.Manifest),
                    Changes = changes,
                };
                around
                    .Printer(parsed.GetValue(output))
                    .Print(report, BackupReportsJson.Default.VerifyReport, text =>
                    {
                        text.WriteLine(
                            outcome.Passed
                                ? $"{report.Id}: good{(report.Content is { } c ? $", revision {c.Revision}, {c.TotalKeys} keys, hash {c.Hash:x8}" : "")}"
                                : $"{report.Id}: {report.Fault}: {report.Detail}");
                        if (changes is not null)
                        {
                            Print(text, changes);
                        }

                        if (!report.Signed)
                        {
                            text.WriteLine(UnsignedSnapshot.Warning);
                        }
                    });
                return report.Passed && !snapshot.HasSkippedDamage ? ExitCode.Success : ExitCode.VerificationFailed;
            });
    }

    /// <summary>Reads a snapshot again that has failed a reader, and saves any damage: retention must not keep it alone.</summary>
    public static async Task<bool> IsDamaged(Surroundings around, OpenedStore store, InventoryEntry entry, CancellationToken ct)
    {
        var request = new VerificationRequest
        {
            Store = store.Store,
            Manifest = entry.Manifest,
            Key = store.Key,
            Level = VerificationLevel.Stored,
        };
        var outcome = await Verify(around, request, ct);
        if (!outcome.Passed)
        {
            await Save(around, request, outcome, ct);
        }

        return !outcome.Passed;
    }

    private static void Print(TextWriter text, ChangesOutcome changes)
    {
        foreach (var fault in changes.Faults)
        {
            text.WriteLine($"changes: {fault}");
        }

        if (changes.Faults.Count > 0)
        {
            text.WriteLine("changes: those after a fault cannot be restored until the next snapshot; 'daytwo backup now' takes one");
        }

        var files = Human.Count(changes.Files, "file");
        if (changes.Unread > 0)
        {
            text.WriteLine($"changes: {Human.Count(changes.Unread)} of {files} were not read: that takes --level Full, and their key in --encryption-key");
        }
        else
        {
            text.WriteLine(
                changes.Faults.Count == 0 ? $"changes: {files} good" : $"changes: {Human.Count(changes.Faults.Count, "fault")} in {files}");
        }
    }

    /// <summary>Lists and the operator show the saved result. Read-only credentials do not make the check fail.</summary>
    private static async Task Save(Surroundings around, VerificationRequest request, VerificationOutcome outcome, CancellationToken ct)
    {
        try
        {
            await VerificationNotes.Record(request.Store, request.Manifest, outcome, request.Key, ct);
        }
        catch (StoreException e)
        {
            around.Error.WriteLine($"daytwo: warning: the result could not be saved next to the snapshot: {e.Message}");
        }
    }

    private static async Task<VerificationOutcome> Verify(Surroundings around, VerificationRequest request, CancellationToken ct)
    {
        using var line = around.Progress();
        return await new SnapshotVerifier(around.Time).Verify(request, new BackupProgressLine(line), ct);
    }
}
