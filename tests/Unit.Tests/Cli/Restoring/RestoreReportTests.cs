using Daytwo.AgentApi.Restoring;
using Daytwo.Backup;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Sources;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Cli.Restoring;

namespace Daytwo.Unit.Tests.Cli.Restoring;

public sealed class RestoreReportTests
{
    private const string Warning = "unsigned: anyone who can write to the store may have made it";

    [Theory]
    [InlineData(null, null, true, false)]
    [InlineData("key-1", null, false, true)]
    [InlineData(null, "c0", false, null)]
    public void Plan_says_when_nothing_shows_who_made_the_snapshot(string? key, string? host, bool warns, bool? signed)
    {
        var (plan, text) = (Plan(key, host), new StringWriter());

        RestoreReport.Write(text, plan, TimeZoneInfo.Utc);

        Assert.Equal(warns, text.ToString().Split('\n').Contains(Warning));
        Assert.Equal(signed, RestoreReport.Of(plan).Signed);
    }

    [Fact]
    public void Plan_shows_what_could_not_be_checked()
    {
        var (plan, text) = (Plan(null, null) with { Warnings = ["the release is unknown"] }, new StringWriter());

        RestoreReport.Write(text, plan, TimeZoneInfo.Utc);

        Assert.Contains("warning   the release is unknown", text.ToString().Split('\n'));
        Assert.Equal(plan.Warnings, RestoreReport.Of(plan).Warnings);
    }

    [Fact]
    public void Larger_snapshot_takes_longer_and_a_prepared_restore_is_not_prepared_again()
    {
        var small = Plan(null, null) with { Receivers = ["c0"] };
        var large = small with { Snapshot = small.Snapshot with { Plain = new PlainBytes(4L << 30, "") } };
        var (few, many, prepared) = (RestoreReport.Of(small), RestoreReport.Of(large), RestoreReport.Of(large with { Receivers = [] }));

        Assert.InRange(few.AwaySeconds, 1, few.Seconds - 1);
        Assert.InRange(many.AwaySeconds, few.AwaySeconds + 1, many.Seconds - 1);
        Assert.Equal((many.AwaySeconds, many.AwaySeconds), (prepared.Seconds, prepared.AwaySeconds));
    }

    private static RestorePlan Plan(string? key, string? host)
    {
        var snapshot = new SnapshotManifest
        {
            Id = "20261222t041500z-9f2c",
            CreatedAt = DateTimeOffset.UnixEpoch,
            CompletedAt = DateTimeOffset.UnixEpoch,
            Origin = new SnapshotOrigin("1", "2", "c1", "https://10.240.0.11:2379", "3.6.16"),
            Plain = new PlainBytes(1, ""),
            Stored = new StoredBytes("", 1, ""),
            Compression = Compression.None,
            KeyId = key,
            Tool = "test",
            Trigger = SnapshotTrigger.Manual,
        };
        var order = new RestoreOrder
        {
            Id = "a",
            Snapshot = snapshot.Id,
            Digest = "",
            RevisionRaise = 1,
            Revision = 1,
            Epoch = 1,
            Peers = new Dictionary<string, string>(),
            Restorer = "",
            Host = host,
        };
        return new RestorePlan(order, new ProgramFile("etcdutl", "", ""), snapshot, [], false) { LostTime = TimeSpan.Zero, Kept = "" };
    }
}
