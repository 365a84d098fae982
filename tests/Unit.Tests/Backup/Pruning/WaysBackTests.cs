using System.Globalization;
using Daytwo.Backup;
using Daytwo.Backup.Ownership;
using Daytwo.Backup.Pruning;

namespace Daytwo.Unit.Tests.Backup.Pruning;

/// <summary>Hourly snapshots, oldest first, each as <c>KUBERNETES/ETCD/REVISION</c>. Retention keeps only the last.</summary>
public sealed class WaysBackTests
{
    private static readonly DateTimeOffset Start = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("35/3.6/10 35/3.6/20 35/3.6/30", "s2")]
    [InlineData("35/3.6/10 35/3.6/20 36/3.6/30 36/3.6/40", "s1 s3")]
    [InlineData("34/3.6/10 35/3.6/20 35/3.6/30 36/3.6/40", "s0 s2 s3")]
    [InlineData("35/3.5/10 35/3.5/20 35/3.6/30 35/3.6/40", "s1 s3")]
    [InlineData("35/3.6/10 /3.6/20 35/3.6/30 /3.6/40", "s3")]
    [InlineData("/3.6/900 /3.6/950 /3.6/1 /3.6/5", "s1 s3")]
    public void Last_snapshot_before_an_upgrade_or_an_emptied_etcd_stays_for_30_days(string snapshots, string kept)
    {
        Assert.Equal(kept, Kept(snapshots, Start.AddDays(29)));
        Assert.Equal(kept.Split(' ')[^1], Kept(snapshots, Start.AddDays(31)));
    }

    private static string Kept(string snapshots, DateTimeOffset now)
    {
        var store = new StoreState([.. snapshots.Split(' ').Select(Snapshot)], [], new Generations([], []));
        var goal = new DeletionGoal.Thin(new RetentionPolicy { Last = 1 }, Changes: null);
        var plan = Deletions.Decide(store, Claim.OfPerson([""], store.Generations), goal, now);
        return string.Join(' ', plan.Snapshots.Where(one => one.Keep).Select(one => one.Snapshot.Id).Order());
    }

    private static RetainedSnapshot Snapshot(string text, int hour)
    {
        var words = text.Split('/');
        return new RetainedSnapshot(SnapshotId.Parse($"s{hour}"), Start.AddHours(hour), SnapshotHealth.Verified)
        {
            KubernetesVersion = words[0].Length > 0 ? words[0] : null,
            EtcdVersion = words[1],
            Revision = long.Parse(words[2], CultureInfo.InvariantCulture),
        };
    }
}
