using Daytwo.Crds.Backups;

namespace Daytwo.Cli.Backups;

/// <summary>The options that reach the store of an EtcdBackup without its cluster.</summary>
internal static class StoreWords
{
    public const string KeyFile = "backup.key";
    public const string AuthorityFile = "s3-ca.crt";

    /// <param name="option">The one that takes the address, such as <c>--to</c>.</param>
    public static IReadOnlyList<string> Of(EtcdBackupSpec spec, string option) =>
        spec.Encryption is null ? WithoutKey(spec, option) : [.. WithoutKey(spec, option), "--encryption-key", KeyFile];

    /// <inheritdoc cref="Of"/>
    public static IReadOnlyList<string> WithoutKey(EtcdBackupSpec spec, string option)
    {
        if (spec.Store.S3 is not { } s3)
        {
            return [option, $"file:{spec.Store.Filesystem?.Directory}"];
        }

        List<string> words = [option, $"s3://{s3.Bucket}/{s3.Prefix}".TrimEnd('/'), "--s3-region", s3.Region];
        words.AddRange(s3.Endpoint is { } endpoint ? ["--s3-endpoint", endpoint] : []);
        words.AddRange(s3.ForcePathStyle ? ["--s3-path-style"] : []);
        words.AddRange(s3.CaSecret is null ? [] : ["--s3-ca", AuthorityFile]);
        return words;
    }
}
