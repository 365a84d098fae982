using Daytwo.Etcd.Maintenance;

namespace Daytwo.Unit.Tests.Etcd.Maintenance;

public sealed class MeasurementTextTests
{
    /// <summary>An excerpt of what etcd 3.6 prints.</summary>
    private const string Page = """
        # HELP etcd_disk_wal_fsync_duration_seconds The latency distributions of fsync called by WAL.
        # TYPE etcd_disk_wal_fsync_duration_seconds histogram
        etcd_disk_wal_fsync_duration_seconds_bucket{le="0.001"} 900
        etcd_disk_wal_fsync_duration_seconds_bucket{le="0.002"} 985
        etcd_disk_wal_fsync_duration_seconds_bucket{le="0.004"} 995
        etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} 1000
        etcd_disk_wal_fsync_duration_seconds_sum 0.4
        etcd_disk_wal_fsync_duration_seconds_count 1000
        etcd_server_leader_changes_seen_total 3
        etcd_server_quota_backend_bytes 2.147483648e+09
        """;

    [Fact]
    public void Disk_leader_changes_and_quota_are_found()
    {
        var found = MeasurementText.Parse(Page);

        Assert.Equal((3, 2L << 30, 0.004), (found.LeaderChanges, found.DatabaseQuotaBytes, found.Syncs.Slowest));
    }

    [Theory]
    [InlineData("")]
    [InlineData("<html>")]
    [InlineData("etcd_disk_wal_fsync_duration_seconds_bucket{le=\"+Inf\"} 5")]
    [InlineData("etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.001\"} NaN\netcd_server_quota_backend_bytes -1")]
    public void Anything_else_says_nothing(string page)
    {
        var found = MeasurementText.Parse(page);

        Assert.Equal((0, 0, null), (found.LeaderChanges, found.DatabaseQuotaBytes, found.Syncs.Slowest));
    }

    [Fact]
    public void Slowest_sync_is_of_those_since_the_last_reading_unless_the_member_started_anew()
    {
        var before = new SyncTimes([0.001, 0.002], [1000, 1000, 1000]);

        Assert.Equal(0.002, new SyncTimes([0.001, 0.002], [1000, 1000, 1010]).Since(before).Slowest);
        Assert.Equal(0.001, new SyncTimes([0.001, 0.002], [10, 10, 10]).Since(before).Slowest);
        Assert.Null(before.Since(before).Slowest);
    }
}
