using Daytwo.Agent.Reporting;
using Daytwo.AgentApi.Members;
using Daytwo.Blockers;
using Daytwo.Crds.Hosts;
using Daytwo.Etcd.Maintenance;

namespace Daytwo.Unit.Tests.Agent.Reporting;

public sealed class EtcdMemberReportTests
{
    private static readonly DateTimeOffset Begin = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly MemberFacts Member = new("1f", "Leader", 400 << 20, null) { InUseBytes = 300 << 20, QuotaBytes = 1000 << 20 };

    [Fact]
    public void Growth_that_fills_the_quota_within_a_week_is_a_concern_once_a_day_was_watched()
    {
        HostEtcdMember? reported = null;
        var concerns = new List<string?>();
        // Every hour for two days it has 5 MiB more: 120 a day.
        for (var hour = 0; hour < 48; hour++)
        {
            var member = Member with { InUseBytes = Member.InUseBytes + (hour * 5L << 20) };
            reported = EtcdMemberReport.Of(reported, member, Begin.AddHours(hour))!;
            concerns.Add(EtcdMemberReport.Concern("c1", member, reported)?.Reason);
        }

        Assert.All(concerns.Take(18), Assert.Null);
        Assert.All(concerns.Skip(18), reason => Assert.Equal("Growing", reason));
        Assert.Equal(EtcdUse.Most, reported!.Use!.Count);
        Assert.Equal(TimeSpan.FromDays(1), reported.Use[^1].At - reported.Use[0].At);
    }

    [Theory]
    [InlineData(900, 880, "NearlyFull", "raise --quota-backend-bytes")]
    [InlineData(900, 300, "NearlyFull", "'daytwo etcd defragment' gives back 67%")]
    [InlineData(700, 300, null, null)]
    public void Database_near_its_quota_is_a_concern_with_what_helps(int mebibytes, int inUse, string? reason, string? remedy)
    {
        var concern = Concern(Member with { DatabaseBytes = (long)mebibytes << 20, InUseBytes = (long)inUse << 20 });

        Assert.Equal(reason, concern?.Reason);
        Assert.Contains(remedy ?? "", concern?.Message ?? "", StringComparison.Ordinal);
    }

    /// <summary>The operator goes by this reason.</summary>
    [Theory]
    [InlineData(350L, "DiskNearlyFull")]
    [InlineData(400L, null)]
    [InlineData(null, null)]
    public void Disk_without_room_for_a_defragmentation_is_a_concern(long? freeMebibytes, string? reason) =>
        Assert.Equal(reason, Concern(Member with { FreeDiskBytes = freeMebibytes << 20 })?.Reason);

    [Theory]
    [InlineData(50, 0, null)]
    [InlineData(0, 1, null)]
    [InlineData(0, 2, "SlowDisk")]
    public void Disk_is_slow_when_more_than_one_write_in_a_hundred_takes_over_half_a_second(int overQuarter, int overHalf, string? reason)
    {
        var syncs = new SyncTimes([0.256, 0.512, 1.024], [100 - overQuarter - overHalf, 100 - overHalf, 100, 100]);

        Assert.Equal(reason, Concern(Member with { Syncs = syncs })?.Reason);
    }

    [Fact]
    public void Alarm_is_a_concern_of_the_member_that_raised_it()
    {
        Assert.Equal("Corrupt", Concern(Member with { Alarms = [new MemberAlarm("1f", MemberAlarm.Corrupt)] })?.Reason);
        Assert.Equal("NoSpace", Concern(Member with { Alarms = [new MemberAlarm("1f", MemberAlarm.NoSpace)] })?.Reason);
        Assert.Null(Concern(Member with { Alarms = [new MemberAlarm("2e", MemberAlarm.Corrupt)] }));
    }

    private static Blocker? Concern(MemberFacts member) =>
        EtcdMemberReport.Concern("c1", member, EtcdMemberReport.Of(null, member, Begin)!);
}
