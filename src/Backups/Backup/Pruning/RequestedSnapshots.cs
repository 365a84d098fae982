namespace Daytwo.Backup.Pruning;

/// <summary>
/// People take a snapshot before a risky step, and another when it has gone wrong. The second must not cost them the first, whatever the
/// rules say.
/// </summary>
internal static class RequestedSnapshots
{
    public const string Reason = "'backup now' took it less than 7 days ago";

    /// <summary>More than a person takes. Beyond them, a cron job must not fill the store.</summary>
    private const int MostInARow = 24;

    private static readonly TimeSpan Stay = TimeSpan.FromDays(7);

    /// <summary>Those of each owner are chosen by themselves, and its good ones as if the others did not exist.</summary>
    public static HashSet<SnapshotId> Spared(IEnumerable<RetainedSnapshot> snapshots, DateTimeOffset now) =>
    [
        .. from requested in Retention.NewestFirst(snapshots.Where(one => one.IsRequested)).GroupBy(one => one.Owner)
        from snapshot in Thinned([.. requested]).Concat(Thinned([.. requested.Where(one => one.IsGood)]))
        where now - snapshot.CreatedAt <= Stay
        select snapshot.Id,
    ];

    private static IEnumerable<RetainedSnapshot> Thinned(RetainedSnapshot[] newestFirst) => newestFirst.Take(MostInARow)
        .Concat(newestFirst.GroupBy(snapshot => snapshot.CreatedAt.UtcTicks / TimeSpan.TicksPerHour, (_, ofHour) => ofHour.Last()));
}
