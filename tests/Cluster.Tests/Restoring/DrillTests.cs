using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;

namespace Daytwo.Cluster.Tests.Restoring;

/// <summary>A drill fails when a restore would, and only then.</summary>
public sealed class DrillTests
{
    private const string Secret = "/registry/secrets/default/one";

    [Theory]
    [InlineData(null)]
    [InlineData("etcd-v3.5")]
    public async Task Snapshot_of_a_cluster_that_was_restored_before_passes(string? release)
    {
        await using var machine = new RestoreMachine(release);
        var history = new GeneratedHistory("transactions");
        await machine.Restore(history.Moment(50), 50);
        machine.Host.Write(RestoreMachine.EncryptionFile, Encrypted.Configuration("key1"));
        var revision = await machine.Put(Secret, Encrypted.Value(Secret, "key1"));

        var result = await machine.Drill(await machine.Snapshot());

        Assert.Equal((revision, history.Values(50).Count + 1), (result.Revision, result.Keys));
        Assert.Equal("its Secrets can be decrypted with key1 (aesgcm)", result.Secrets);
        Assert.False(machine.Host.Files.HasFolder(Sandbox.Folder));
    }

    /// <summary>etcd starts with it, and crashes only in the compaction that the flags of a real restore ask for.</summary>
    [Fact]
    public async Task Database_on_which_a_restored_etcd_would_crash_fails()
    {
        await using var machine = new RestoreMachine();
        var history = new GeneratedHistory("idle cluster");
        var withOneChild = new BoltImage().Bucket("key", history.Records(history.PageBoundaries()[0] + 3));
        foreach (var bucket in new[] { "alarm", "cluster", "lease", "members", "members_removed" })
        {
            withOneChild.Inline(bucket);
        }

        await Assert.ThrowsAsync<HostException>(() => machine.Drill(withOneChild.Inline("meta", Entries.Meta()).Build()));

        var log = machine.Host.Files.Read("/daytwo-drill.service.log");
        Assert.Contains("parent must have at least 2 children", log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Moment_above_the_quota_passes_unless_it_is_above_it_without_its_history()
    {
        await using var machine = new RestoreMachine(null, "--quota-backend-bytes=1000000");
        var (few, many) = (new GeneratedHistory("large values"), new GeneratedHistory("many keys"));

        Assert.Equal(few.Shape.Keys, (await machine.Drill(few.Moment(few.LastRevision))).Keys);

        var refused = await Assert.ThrowsAsync<HostException>(() => machine.Drill(many.Moment(many.LastRevision)));
        Assert.Contains("raise --quota-backend-bytes", refused.Message, StringComparison.Ordinal);
    }

    /// <summary>One Secret that cannot be read keeps the API from becoming ready, wherever it is among the others.</summary>
    [Fact]
    public async Task Secret_with_a_lost_key_fails_although_the_first_one_can_be_read()
    {
        await using var machine = new RestoreMachine();
        await machine.StartEtcd();
        machine.Host.Write(RestoreMachine.EncryptionFile, Encrypted.Configuration("key1"));
        await machine.Put(Secret, Encrypted.Value(Secret, "key1"));
        await machine.Put(Secret + "-more", Encrypted.Value(Secret + "-more", "lost"));

        var refused = await Assert.ThrowsAsync<HostException>(async () => await machine.Drill(await machine.Snapshot()));

        Assert.Contains("they need the key lost (aesgcm)", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--wal-dir=")]
    [InlineData("--wal-dir=/srv/wal")]
    public async Task Folder_of_the_members_log_is_not_touched(string flag)
    {
        await using var machine = new RestoreMachine(null, flag);

        var result = await machine.Drill(new GeneratedHistory("idle cluster").Moment(30));

        Assert.Equal((30, 29), (result.Revision, result.Keys));
        Assert.False(machine.Host.Files.HasFolder("/srv/wal"));
    }

    /// <summary>Twice the first two is negative or zero in 64 bits.</summary>
    [Theory]
    [InlineData(long.MaxValue)]
    [InlineData(1L << 62)]
    [InlineData(1L << 50)]
    public async Task Huge_size_in_a_manifest_is_refused_before_anything_is_written(long size)
    {
        await using var machine = new RestoreMachine();

        var refused = await Assert.ThrowsAsync<HostException>(() => machine.Drill([1, 2, 3], size));

        Assert.Contains("the snapshot was not tried", refused.Message, StringComparison.Ordinal);
        Assert.Contains($"and {((2 * (Int128)size) >> 20) + 1024} MiB are needed", refused.Message, StringComparison.Ordinal);
        Assert.False(machine.Host.Files.HasFolder(Sandbox.Folder));
    }
}
