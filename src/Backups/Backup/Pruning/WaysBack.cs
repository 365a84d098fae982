namespace Daytwo.Backup.Pruning;

/// <summary>
/// An upgrade may show its fault days later, and nobody may notice that etcd has come up empty. The snapshots that follow must not displace
/// the last one from before, whatever the rules say.
/// </summary>
internal static class WaysBack
{
    /// <returns>The snapshots that stay, each with its reason.</returns>
    public static ILookup<SnapshotId, string> Among(IEnumerable<RetainedSnapshot> snapshots, DateTimeOffset now) =>
        Retention.NewestFirst(snapshots.Where(one => one.IsGood)).GroupBy(one => one.Owner)
            .SelectMany(owner => Of([.. owner]))
            .Where(way => now - way.Snapshot.CreatedAt <= Pins.AfterRestore)
            .ToLookup(way => way.Snapshot.Id, way => way.Reasons[0]);

    private static IEnumerable<RetentionDecision> Of(RetainedSnapshot[] newestFirst)
    {
        foreach (var last in LastOfFormer(newestFirst, one => one.KubernetesVersion))
        {
            yield return Keep(last, $"the last of Kubernetes {last.KubernetesVersion}");
        }

        foreach (var last in LastOfFormer(newestFirst, one => one.EtcdVersion))
        {
            yield return Keep(last, $"the last of etcd {last.EtcdVersion}");
        }

        for (var i = 1; i < newestFirst.Length; i++)
        {
            if (newestFirst[i].Revision > newestFirst[i - 1].Revision)
            {
                yield return Keep(newestFirst[i], "the last before etcd's revision fell");
            }
        }
    }

    private static IEnumerable<RetainedSnapshot> LastOfFormer(RetainedSnapshot[] newestFirst, Func<RetainedSnapshot, string?> release) =>
        newestFirst.Where(one => release(one) is not null).DistinctBy(release).Skip(1);

    private static RetentionDecision Keep(RetainedSnapshot snapshot, string what) => new(snapshot, true, [what + ", for 30 days"]);
}
