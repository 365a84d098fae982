using Daytwo.Backup.Manifests;

namespace Daytwo.Cli.Backups;

/// <summary>Snapshots that were taken without a key: digests show that they are complete, and nothing shows who made them.</summary>
internal static class UnsignedSnapshot
{
    public const string Warning = "unsigned: anyone who can write to the store may have made it";

    public const string FileWarning = "unsigned: anyone who could write to this file, or to where it came from, may have made it";

    /// <summary>The key that encrypts a snapshot also signs it.</summary>
    public static bool IsSigned(SnapshotManifest manifest) => manifest.KeyId is not null;
}
