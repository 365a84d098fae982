using System.Globalization;
using System.Runtime.Versioning;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Backup;
using Daytwo.Cli.Backups;
using Daytwo.Cli.CommandLine;
using Daytwo.Pki.Keys;
using Daytwo.Storage;
using Daytwo.Storage.S3;

namespace Daytwo.Cli.Kits;

/// <summary>The folder that brings a cluster back. Its format is described in docs/reference/kit.md.</summary>
/// <remarks>Guarantees: a kit appears whole or not at all, and no file of it is ever replaced.</remarks>
internal sealed class Kit
{
    public const string Option = "--kit";

    private const int KnownFormat = 1;
    private const string IndexFile = "kit.json", RecoveryFile = "recovery.pem", SigningFile = "signing.pem";

    /// <summary>A kit is often made beside the spec, in a Git repository.</summary>
    private const string IgnoreFile = GitIgnore.FileName, IgnoreAll = "*\n";

    private Kit(string folder, KitIndex index) => (Folder, Index) = (folder, index);

    public string Folder { get; }

    public KitIndex Index { get; }

    /// <summary>Null when the kit was made without a spec. It then opens only snapshots.</summary>
    public KitSubject? Subject => Index is { Cluster: { } cluster, Identity: { } identity } ? new(cluster, identity) : null;

    /// <summary>The newest spec.</summary>
    public string SpecFile => Numbered("cluster", "yaml", Generation);

    public string RunbookFile => Numbered("runbook", "md", Generation);

    /// <summary>It opens the sealed copies of machines.</summary>
    public string RecoveryPem => Text(RecoveryFile);

    public string BackupKeyText => Text(StoreWords.KeyFile);

    public S3Settings Store => new()
    {
        Address = BucketAddress.Of(Index.Bucket, Index.Prefix),
        Region = Index.Region,
        Endpoint = Index.Endpoint,
        PathStyle = Index.PathStyle,
        CertificateAuthorityPem = File.Exists(Path.Combine(Folder, StoreWords.AuthorityFile)) ? Text(StoreWords.AuthorityFile) : null,
    };

    private int Generation => Enumerable.Range(1, int.MaxValue).First(number => !File.Exists(Numbered("cluster", "yaml", number + 1)));

    public static bool IsAt(string folder) => File.Exists(Path.Combine(folder, IndexFile));

    /// <returns>Null when the folder does not exist.</returns>
    /// <exception cref="CliException">It is no kit, or one of a later version.</exception>
    public static Kit? Find(string folder)
    {
        if (!Path.Exists(folder))
        {
            return null;
        }

        var file = Path.Combine(folder, IndexFile);
        if (!IsAt(folder))
        {
            throw new CliException(
                $"{Option}: {folder} is no kit, because it has no {IndexFile}. 'daytwo backup setup' makes a kit in a folder that does not exist yet",
                ExitCode.Usage);
        }

        try
        {
            var text = InputFile.Text(Option, file);
            return JsonSerializer.Deserialize(text, KitJson.Default.KitFormat)?.FormatVersion is > KnownFormat and var format
                ? throw new CliException(
                    $"{Option}: a later version of daytwo has made {folder} (format {format}; this one knows {KnownFormat}): use that version")
                : new Kit(folder, JsonSerializer.Deserialize(text, KitJson.Default.KitIndex) ?? throw new JsonException("it is empty"));
        }
        catch (JsonException e)
        {
            throw new CliException($"{Option}: {file} is damaged, so use another copy of the kit: {e.Message}", ExitCode.Usage, e);
        }
    }

    /// <param name="subject">With one, the kit gets new keys for sealing and signing.</param>
    [SupportedOSPlatform("linux")]
    public static Kit Create(string folder, KitSubject? subject, S3Settings store, string backupKey, KitPages pages)
    {
        var (bucket, prefix) = store.Address;
        var index = new KitIndex(KnownFormat, bucket, prefix, store.PathStyle)
        {
            Cluster = subject?.Cluster,
            Identity = subject?.Identity,
            Region = store.Region,
            Endpoint = store.Endpoint,
        };
        var unfinished = $"{Path.TrimEndingDirectorySeparator(folder)}.unfinished-{Path.GetRandomFileName()}";
        Directory.CreateDirectory(unfinished, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        (string Name, string? Text)[] files =
        [
            (IgnoreFile, IgnoreAll),
            (IndexFile, JsonSerializer.Serialize(index, KitJson.Default.KitIndex) + "\n"), (StoreWords.KeyFile, backupKey),
            (RecoveryFile, subject is null ? null : RecoveryKey.Create()), (SigningFile, subject is null ? null : RecoveryKey.Create()),
            (StoreWords.AuthorityFile, store.CertificateAuthorityPem), ("cluster.yaml", pages.Spec), ("runbook.md", pages.Runbook),
        ];
        foreach (var (name, text) in files.Where(file => file.Text is not null))
        {
            PrivateFile.Write(Path.Combine(unfinished, name), text!);
        }

        Directory.Move(unfinished, folder);
        return new Kit(folder, index);
    }

    /// <summary>Adds the pages beside the earlier ones if one has changed.</summary>
    /// <returns>Whether one has.</returns>
    public bool Follow(KitPages pages)
    {
        if (pages.Spec is null || pages == new KitPages(InputFile.Text(Option, SpecFile), InputFile.Text(Option, RunbookFile)))
        {
            return false;
        }

        var next = Generation + 1;
        PrivateFile.Write(Numbered("runbook", "md", next), pages.Runbook);
        PrivateFile.Write(Numbered("cluster", "yaml", next), pages.Spec);
        return true;
    }

    /// <summary>An earlier release made kits without that file.</summary>
    public void HideFromGit() => AddIfMissing(IgnoreFile, IgnoreAll);

    /// <summary>Those that were made or seen with this copy of the kit.</summary>
    /// <exception cref="CliException">One is damaged.</exception>
    public IEnumerable<SigningKeyChange> KeyChanges(string machine)
    {
        using var key = SigningKey();
        return [.. Directory.EnumerateFiles(Folder, $"key-of-{machine}_*.json").Select(Read)];

        SigningKeyChange Read(string file)
        {
            try
            {
                var change = JsonSerializer.Deserialize(InputFile.Text(Option, file), KitJson.Default.SigningKeyChange);
                return change?.IsBy(key, Index.Cluster!, machine) == true ? change : throw new JsonException("this kit has not signed it");
            }
            catch (JsonException e)
            {
                throw new CliException(
                    $"{Option}: {file} is damaged, so use another copy of the kit, or move that file away: {e.Message}", ExitCode.Usage, e);
            }
        }
    }

    public void Record(string machine, SigningKeyChange change) => AddIfMissing(
        string.Create(CultureInfo.InvariantCulture, $"key-of-{machine}_{change.At.UtcDateTime:yyyyMMdd't'HHmmss'z'}.json"),
        JsonSerializer.Serialize(change, KitJson.Default.SigningKeyChange) + "\n");

    /// <exception cref="CliException">There is no such folder.</exception>
    public static Kit Require(string folder) =>
        Find(folder) ?? throw new CliException($"{Option}: the folder {folder} does not exist", ExitCode.NotFound);

    /// <summary>The caller disposes it.</summary>
    public EncryptionKey BackupKey() => KeyFile.Read(Path.Combine(Folder, StoreWords.KeyFile));

    /// <summary>It endorses the keys with which machines sign their copies. The caller disposes it.</summary>
    public ECDsa SigningKey()
    {
        var key = ECDsa.Create();
        try
        {
            key.ImportFromPem(Text(SigningFile));
            return key;
        }
        catch (Exception e) when (e is ArgumentException or CryptographicException)
        {
            key.Dispose();
            throw new CliException($"{Option}: {SigningFile} in {Folder} is damaged, so use another copy of the kit", ExitCode.Usage, e);
        }
    }

    private void AddIfMissing(string name, string text)
    {
        var file = Path.Combine(Folder, name);
        if (!File.Exists(file))
        {
            PrivateFile.Write(file, text);
        }
    }

    private string Text(string name) => InputFile.Text(Option, Path.Combine(Folder, name));

    private string Numbered(string name, string ending, int number) =>
        Path.Combine(Folder, number == 1 ? $"{name}.{ending}" : $"{name}.{number}.{ending}");
}

/// <param name="Identity">The <see cref="KeyIdentity"/> of the cluster.</param>
internal sealed record KitSubject(string Cluster, string Identity);

/// <summary>The texts of a kit that change with the machines.</summary>
internal sealed record KitPages(string? Spec, string Runbook);

internal sealed record KitFormat(int FormatVersion);

/// <summary>The file <c>kit.json</c>.</summary>
internal sealed record KitIndex(int FormatVersion, string Bucket, string Prefix, bool PathStyle)
{
    public string? Cluster { get; init; }

    /// <summary>The <see cref="KeyIdentity"/> of the cluster when the kit was made. A new CA does not change it.</summary>
    public string? Identity { get; init; }

    public string? Region { get; init; }

    public Uri? Endpoint { get; init; }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectRequiredConstructorParameters = true,
    RespectNullableAnnotations = true,
    WriteIndented = true)]
[JsonSerializable(typeof(KitFormat))]
[JsonSerializable(typeof(KitIndex))]
[JsonSerializable(typeof(SigningKeyChange))]
internal sealed partial class KitJson : JsonSerializerContext;
