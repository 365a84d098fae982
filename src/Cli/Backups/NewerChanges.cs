using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Manifests;

namespace Daytwo.Cli.Backups;

/// <summary>
/// Stored changes that a snapshot lacks. Only the user knows whether they are work to keep or the mistake to undo, so neither is a default.
/// </summary>
internal static class NewerChanges
{
    /// <summary>In a store without changes, the latest moment is the default snapshot. So runbooks can always name it.</summary>
    /// <returns>Null for that snapshot.</returns>
    public static WantedMoment? Resolve(WantedMoment? wanted, StoredMoments stored) =>
        wanted is WantedMoment.Latest && stored.Windows.Count == 0 ? null : wanted;

    /// <param name="byDefault">The snapshot that would be used although the user has not named it.</param>
    /// <exception cref="CliException">It lacks changes that can be restored.</exception>
    public static void RequireNone(StoredMoments stored, SnapshotManifest byDefault)
    {
        if (stored.After(byDefault) is { } until)
        {
            throw new CliException(
                $"changes up to {until.UtcDateTime:u} are stored, and the snapshot {byDefault.Id} of {byDefault.CreatedAt.UtcDateTime:u} "
                + $"lacks them. Add '--at latest' for all of them, '--at TIME' for those before a mistake, or '{byDefault.Id}' for none",
                ExitCode.Usage);
        }
    }
}
