using System.CommandLine;
using System.Globalization;
using System.Security.Cryptography;
using Daytwo.Backup;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Pipeline;
using Daytwo.Backup.Sources;
using Daytwo.Backup.Verification;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Crds;
using Daytwo.Display;
using Daytwo.Etcd;
using Daytwo.Kubernetes;
using Daytwo.Operator.Scheduling;
using Daytwo.Runtime.Hosting;
using Daytwo.Storage;

namespace Daytwo.Cli.Backups;

/// <summary><c>daytwo backup now</c>.</summary>
internal static class BackupNow
{
    private const string Plain = "--insecure-unencrypted";

    public static Command Create(Surroundings around)
    {
        var source = new SourceOptions(around.Variable, "; the snapshot comes from the healthiest follower");
        var (store, chosen, output) = (new StoreOptions(required: false), new ChosenBackup(around), CommonOptions.Output());
        var compression = EnumOption.Of("--compression", "How to compress", Compression.Gzip);
        var verification = EnumOption.Of(
            "--verify",
            "How to check what was stored: read back in full, digests of stored bytes only, not at all",
            VerificationLevel.Full,
            "--level");
        var spool = new ValueOption<string?>(
            "--spool-dir", "DIR", "Folder for the encrypted temporary file of a full check (default: the system's)");
        var plain = new Option<bool>(Plain)
        {
            Description = "Allow a snapshot without --encryption-key in S3, or beside encrypted ones: all Secrets are then plain text",
        };
        var note = new ValueOption<string?>("--note", "TEXT", "What 'backup list' shows beside the snapshot; it is not encrypted");
        var command = new Command("now", "Take a backup now: the operator runs an EtcdBackup, or with --store Daytwo reads etcd itself");
        source.AddTo(command);
        store.AddTo(command);
        foreach (var option in new Option[] { plain, compression, verification, spool })
        {
            command.Options.Add(option);
        }

        Option[] direct = [.. command.Options];
        command.Validators.Add(result =>
        {
            if (result.GetResult("--store") is null
                && direct.FirstOrDefault(option => result.GetResult(option) is { Implicit: false }) is { } given)
            {
                result.AddError($"{given.Name} needs --store, the store; without both, the operator runs an EtcdBackup as its spec says");
            }
        });
        command.Options.Add(note);
        chosen.AddTo(command);
        chosen.AddArgumentTo(command);
        command.Options.Add(output);
        return command
            .WithExamples(
                "daytwo backup now --backup prod --note \"before the new CNI\"",
                "daytwo backup now --endpoints https://10.0.0.10:2379,https://10.0.0.11:2379 --cacert ca.crt --cert etcd.crt --key etcd.key --store file:/var/backups/etcd --encryption-key backup.key",
                "daytwo backup now … --store s3://backups/prod --encryption-key backup.key",
                "daytwo backup now … --store s3://backups/prod --encryption-key backup.key --s3-endpoint https://minio.example:9000 --s3-path-style --s3-ca minio.crt -o json"
            )
            .Runs(async (parsed, ct) =>
            {
                var remark = Note(parsed.GetValue(note));
                if (store.Text(parsed) is null)
                {
                    return await ByOperator(around, chosen, parsed, remark, around.Printer(parsed.GetValue(output)), ct);
                }

                if (store.NeverBlocks(parsed))
                {
                    InlineSockets.Use();
                }

                using var key = store.Key(parsed);
                RequireKey(store.Address(parsed), hasKey: key is not null, mayBePlain: parsed.GetValue(plain));
                using var tls = source.Tls(parsed);
                using var etcd = new EtcdClient(source.Client(parsed, tls, around.Time));
                await using var target = store.Open(parsed, around.Time);
                var members = new EtcdSnapshotSource(etcd);
                var request = new BackupRequest
                {
                    Id = NewId(around.Time.GetUtcNow()),
                    Source = members,
                    Store = target,
                    Key = key,
                    MayBePlain = parsed.GetValue(plain),
                    Note = remark,
                    Compression = parsed.GetValue(compression),
                    Verification = parsed.GetValue(verification),
                    SpoolDirectory = parsed.GetValue(spool),
                };
                var outcome = await Run(around, request, ct);
                if (members.Concern is { } concern)
                {
                    around.Error.WriteLine("daytwo: warning: " + concern);
                }

                return Report(around.Printer(parsed.GetValue(output)), outcome, target.Address);
            });
    }

    private static string? Note(string? text)
    {
        if (text is { Length: > RunRequest.LongestNote } || text?.Any(char.IsControl) == true)
        {
            throw new CliException($"--note: write one line of at most {RunRequest.LongestNote} characters", ExitCode.Usage);
        }

        return string.IsNullOrWhiteSpace(text) ? null : text;
    }

    private static void RequireKey(StoreAddress store, bool hasKey, bool mayBePlain)
    {
        if (hasKey && mayBePlain)
        {
            throw new CliException($"{Plain} contradicts --encryption-key: leave one of them out", ExitCode.Usage);
        }

        if (store is BucketAddress && !hasKey && !mayBePlain)
        {
            throw new CliException(
                $"--encryption-key is missing: the snapshot would put all Secrets into {store} as plain text. Name the key of the store's "
                + "snapshots, or make one:\n    (umask 077; set -C; openssl rand -base64 32 > backup.key)\nKeep a copy of it off this "
                + $"machine: no snapshot opens without it. To accept plain text, add {Plain}",
                ExitCode.Usage);
        }
    }

    private static async Task<int> ByOperator(
        Surroundings around, ChosenBackup chosen, ParseResult parsed, string? note, Printer printer, CancellationToken ct)
    {
        using var api = chosen.ConnectForStore(parsed);
        var client = new KubernetesClient(api);
        var backup = await chosen.Find(parsed, client, ct);
        var run = await new RequestedRun(client, backup, around) { Note = note }.Run(ct);
        printer.Print(run, CrdsJson.Default.LastSuccess, text =>
        {
            text.WriteLine($"snapshot {run.Id} in {StoreWords.WithoutKey(backup.Spec, "--store")[1]}");
            text.WriteLine($"  revision {run.Revision?.ToString(CultureInfo.InvariantCulture) ?? "unknown"} of member {run.Member}");
            text.WriteLine(
                $"  {Human.Bytes(run.DatabaseBytes ?? 0)}, stored as {Human.Bytes(run.StoredBytes ?? 0)}, in {Human.Duration(run.Duration ?? default)}");
            text.WriteLine(run.VerifiedAt is null ? "  not verified" : "  verified");
        });
        return ExitCode.Success;
    }

    /// <summary>Sortable by time; the random end keeps two administrators apart who start in the same second.</summary>
    private static SnapshotId NewId(DateTimeOffset now) =>
        SnapshotId.Parse(
            now.ToString("yyyyMMdd't'HHmmss'z'", CultureInfo.InvariantCulture)
                + "-"
                + Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(2)));

    private static async Task<BackupOutcome> Run(Surroundings around, BackupRequest request, CancellationToken ct)
    {
        using var line = around.Progress();
        return await new BackupPipeline(around.Time).Run(request, new BackupProgressLine(line), ct);
    }

    private static int Report(Printer printer, BackupOutcome outcome, string address)
    {
        if (outcome is not BackupOutcome.Succeeded { Manifest: var manifest })
        {
            var failed = (BackupOutcome.Failed)outcome;
            throw failed.Reason switch
            {
                BackupFailure.KeyMissing => new CliException($"{failed.Message} Name their key with --encryption-key, or add {Plain}", ExitCode.Usage),
                BackupFailure.VerificationFailed => new CliException(failed.Message, ExitCode.VerificationFailed),
                _ => new CliException(failed.Message),
            };
        }

        printer.Print(manifest, BackupJson.Default.SnapshotManifest, text =>
        {
            var took = manifest.CompletedAt - manifest.CreatedAt;
            text.WriteLine($"snapshot {manifest.Id} in {address}");
            text.WriteLine(
                $"  revision {manifest.Revision?.ToString(CultureInfo.InvariantCulture) ?? "unknown"} of member {manifest.Origin.MemberName} ({manifest.Origin.Endpoint}, etcd {manifest.Origin.EtcdVersion})");
            text.WriteLine(
                $"  {Human.Bytes(manifest.Plain.Size)}, stored as {Human.Bytes(manifest.Stored.Size)}{(manifest.KeyId is null ? "" : ", encrypted with key " + manifest.KeyId)}, in {Human.Duration(took)}");
            text.WriteLine(
                manifest.Verification is { Passed: true } check
                    ? $"  verified: {(check.Level == VerificationLevel.Full ? "read back in full" : "the stored bytes")}{(manifest.Content is { } c ? $", {c.TotalKeys} keys, hash {c.Hash:x8}" : "")}"
                    : "  not verified");
        });
        return ExitCode.Success;
    }
}
