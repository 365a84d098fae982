namespace Daytwo.Soak.Verdicts;

/// <summary>What a real etcd showed of a snapshot.</summary>
/// <param name="Announced">The revision in its manifest.</param>
/// <param name="Keys">Those of the run's writes.</param>
internal sealed record OpenedSnapshot(long Announced, DateTimeOffset CompletedAt, long Revision, IReadOnlySet<string> Keys);

/// <summary>A snapshot that the store has kept.</summary>
/// <param name="Opened">Null when it could not be opened, and <paramref name="Problem"/> says why.</param>
internal sealed record KeptSnapshot(string Id, OpenedSnapshot? Opened, string? Problem = null);

/// <summary>Every kept snapshot restores, and has what was acknowledged up to its revision.</summary>
internal static class SnapshotVerdict
{
    public static IEnumerable<string> Of(
        IReadOnlyList<KeptSnapshot> snapshots, IReadOnlyList<Write> writes, IReadOnlyList<Restore> restores)
    {
        if (snapshots.Count == 0)
        {
            return ["the store has no snapshot"];
        }

        return snapshots.Select(snapshot => ProblemOf(snapshot, writes, restores)).OfType<string>();
    }

    public static string? ProblemOf(KeptSnapshot snapshot, IReadOnlyList<Write> writes, IReadOnlyList<Restore> restores)
    {
        if (snapshot.Opened is not { } opened)
        {
            return $"snapshot {snapshot.Id} does not restore: {snapshot.Problem}";
        }

        // It may be higher, because leases expire in the etcd that has opened it.
        if (opened.Revision < opened.Announced)
        {
            return $"snapshot {snapshot.Id} has revision {opened.Revision}, and its manifest says {opened.Announced}";
        }

        var owed = WriteVerdict.Owed(
            writes.Where(write => write.Revision <= opened.Announced && write.Sent < opened.CompletedAt),
            [.. restores.Where(restore => restore.Begun < opened.CompletedAt)]);
        var lacking = WriteVerdict.Named([.. owed.Where(write => !opened.Keys.Contains(write.Key))]);
        return lacking is null ? null : $"snapshot {snapshot.Id} lacks acknowledged writes: {lacking}";
    }
}
