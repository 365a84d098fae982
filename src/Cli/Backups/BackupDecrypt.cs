using System.CommandLine;
using Daytwo.Backup.Reading;
using Daytwo.Cli.CommandLine;
using Daytwo.Display;

namespace Daytwo.Cli.Backups;

/// <summary><c>daytwo backup decrypt</c>.</summary>
internal static class BackupDecrypt
{
    public static Command Create(Surroundings around)
    {
        var input = new Argument<string>("file")
        {
            Description = "Data of a stored snapshot, copied from the store by other means, or - for standard input",
        };
        var key = new ValueOption<string?>("--encryption-key", "FILE", "File with the backup key, 32 bytes in base64");
        var file = new Option<string>("--out")
        {
            Description = "The file to write; it appears only once it is complete and checked",
            HelpName = "FILE",
            Required = true,
        };
        var output = CommonOptions.Output();
        return new Command("decrypt", "Decrypt and decompress a snapshot file, wherever it came from")
        {
            input, key, file, OutputFile.Overwrite(), output,
        }
            .WithExamples(
                "aws s3 cp s3://backups/prod/snapshots/ID/DATA.db.gz.enc . && daytwo backup decrypt DATA.db.gz.enc --encryption-key backup.key --out snapshot.db"
            )
            .Runs(async (parsed, ct) =>
            {
                var (from, to) = (parsed.GetValue(input)!, OutputFile.Named(file, parsed, around));
                using var secret = parsed.GetValue(key) is { } path ? KeyFile.Read(path) : null;
                await using var stored = InputFile.Open(from);
                await using var plain = await DetachedSnapshot.Open(stored, secret, Path.GetDirectoryName(Path.GetFullPath(to)) ?? to, ct);
                long bytes;
                using (var line = around.Progress())
                {
                    bytes = await PlainFile.WriteSecret(plain, to, line.Bytes("decrypting", null), ct);
                }

                around
                    .Printer(parsed.GetValue(output))
                    .Print(new FetchReport(null, to, bytes), BackupReportsJson.Default.FetchReport, text =>
                        text.WriteLine($"{from} → {to}: {Human.Bytes(bytes)}"));
                return ExitCode.Success;
            });
    }
}
