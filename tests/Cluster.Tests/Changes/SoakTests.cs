using System.Globalization;

namespace Daytwo.Cluster.Tests.Changes;

/// <summary>A hundred writes a second while the leader moves and the recorder is killed now and then.</summary>
public sealed class SoakTests
{
    private const int Rounds = 12;

    private static readonly TimeSpan Round = TimeSpan.FromSeconds(15);

    /// <summary>While a recorder works. Writes that wait for a new leader of etcd are not lost.</summary>
    private static readonly TimeSpan MostLost = TimeSpan.FromSeconds(15);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("tier", "long")]
    public async Task Seconds_are_lost_at_most_and_random_moments_are_what_etcd_had()
    {
        await using var cluster = await RecordedCluster.Start(members: 3, Ct, TimeSpan.FromSeconds(10));
        await new Writes(cluster.Etcd, cluster.Client, seed: 2).Some(10, Ct);
        await cluster.Record();
        await cluster.Snapshot(Ct);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Ct);
        var writing = new Writes(cluster.Etcd, cluster.Client, seed: 3).Steadily(perSecond: 100, stop.Token);
        var (random, seen, lost) = (new Random(4), new Dictionary<long, List<string>>(), TimeSpan.Zero);
        for (var round = 0; round < Rounds; round++)
        {
            if (round % 4 == 1)
            {
                await cluster.MoveLeader(Ct);
            }
            else if (round % 4 == 3)
            {
                await cluster.Kill();
                await cluster.Record();
            }

            var begun = TimeProvider.System.GetTimestamp();
            while (TimeProvider.System.GetElapsedTime(begun) < Round)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(random.Next(500, 1500)), Ct);
                var waiting = TimeProvider.System.GetUtcNow() - cluster.Recorder!.View.Through!.Value;
                lost = waiting > lost ? waiting : lost;
            }

            var revision = await cluster.Client.Revision("x", Ct);
            seen[revision] = await OpenedDatabase.Everything(cluster.Client, revision, Ct);
        }

        await stop.CancelAsync();
        var written = await writing;
        TestContext.Current.SendDiagnosticMessage($"{written} writes, {lost.TotalSeconds:0.0} s would have been lost at most");
        Assert.True(lost <= MostLost, $"{lost.TotalSeconds:0.0} s would have been lost");
        await Eventually.True(() => cluster.Recorder!.View.Last >= seen.Keys.Max());
        foreach (var revision in seen.Keys.Order().Where((_, i) => i % 3 == 2))
        {
            var file = await cluster.Build(await cluster.Find(revision.ToString(CultureInfo.InvariantCulture), Ct), Ct);
            await using var opened = await OpenedDatabase.Open(file, cluster.Folder, $"opened-{revision}", Ct);
            Assert.Equal(seen[revision], await OpenedDatabase.Everything(opened.Client, revision, Ct));
        }
    }
}
