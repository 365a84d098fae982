using Amazon.S3;
using Daytwo.Storage;

namespace Daytwo.Cluster.Tests.Storage.Servers;

/// <summary>Whether the store tells the truth about each server. The SDK's own client is the judge.</summary>
public abstract class OtherServerTests(OtherServer server) : S3StoreContract(server)
{
    protected OtherServer Server { get; } = server;

    [Fact]
    public async Task Lock_is_reported_only_where_the_server_refuses_to_delete()
    {
        await Server.CreateBucket("locked", withLocks: Server.HasLocks);
        await using var store = ObjectStores.Open(Server.Settings("locked", ""), TimeProvider.System);
        var wanted = new RetentionLock(RetentionLockMode.Compliance, DateTimeOffset.UtcNow.AddHours(1));
        await store.Put("a", [1], new PutOptions { Lock = wanted });

        var (hasLocks, found) = (await store.HasLocks(Ct), await store.Find(ObjectKey.Of("a"), Ct));

        using var client = Server.Client();
        var version = Server.HasVersions ? (await client.GetObjectMetadataAsync("locked", "a", Ct)).VersionId : null;
        var isRefused = await Record.ExceptionAsync(() => client.DeleteObjectAsync("locked", "a", version, Ct)) is AmazonS3Exception;
        Assert.Equal(Server.HasLocks, isRefused);
        Assert.Equal(isRefused, hasLocks);
        Assert.Equal(isRefused, found!.LockedUntil is not null);
    }

    [Fact]
    public async Task File_that_another_tool_deleted_is_listed_as_hidden_where_a_version_is_left()
    {
        await Server.CreateBucket("hiding", withLocks: Server.HasLocks);
        await using var store = ObjectStores.Open(Server.Settings("hiding", "prod"), TimeProvider.System);
        await store.Put("gone", [1]);
        await store.Put("there", [1]);
        using var client = Server.Client();
        await client.DeleteObjectAsync("hiding", "prod/gone", Ct);

        Assert.Equal(Server.HasLocks ? ["gone"] : [], (await store.ListHidden("", Ct)).Select(key => key.Value));
    }

    [Fact]
    public async Task Listing_of_several_pages_is_whole_and_in_order()
    {
        await using var store = ObjectStores.Open(Server.Settings("pages"), TimeProvider.System);
        string[] keys = [.. Enumerable.Range(0, 1100).Select(index => $"f{index % 7}/k{index}")];
        await Parallel.ForEachAsync(keys, Ct, async (key, _) => await store.Put(key, [1]));

        Assert.Equal(keys.Order(StringComparer.Ordinal), (await store.List("", Ct).ToList()).Select(found => found.Key.Value));
    }

    [Fact]
    public async Task Plain_bucket_has_no_locks()
    {
        await using var store = ObjectStores.Open(Server.Settings("plain"), TimeProvider.System);
        Assert.False(await store.HasLocks(Ct));
    }

    [Theory]
    [InlineData("Enabled")]
    [InlineData("Suspended")]
    public async Task Deleting_frees_every_version_also_from_before_the_bucket_kept_them(string versioning)
    {
        Assert.SkipUnless(Server.HasVersions, "does not apply: this server keeps no versions");
        var bucket = versioning.ToLowerInvariant();
        await Server.CreateBucket(bucket, withLocks: false);
        await using var store = ObjectStores.Open(Server.Settings(bucket, ""), TimeProvider.System);
        using var client = Server.Client();
        await store.Put("old", [1]);
        await store.Put("both", [1]);
        await Switch(VersionStatus.Enabled);
        await store.Put("both", [2]);
        await store.Put("new", [1]);
        await Switch(versioning);
        await store.Put("new", [2]);

        foreach (var name in new[] { "old", "both", "new" })
        {
            await store.Delete(ObjectKey.Of(name), Ct);
        }

        Assert.Empty(((await client.ListVersionsAsync(bucket, Ct)).Versions ?? []).Select(version => $"{version.Key} {version.VersionId}"));

        Task Switch(VersionStatus status) =>
            client.PutBucketVersioningAsync(new() { BucketName = bucket, VersioningConfig = new() { Status = status } }, Ct);
    }
}

[Trait("tier", "long")]
public sealed class MinioTests(Minio server) : OtherServerTests(server), IClassFixture<Minio>
{
    [Fact]
    public Task Private_authority_must_be_given() =>
        Refused(Server.Settings("x") with { CertificateAuthorityPem = null }, StoreFailure.CertificateUntrusted, "Trust the CA");
}

[Trait("tier", "long")]
public sealed class SeaweedFsTests(SeaweedFs server) : OtherServerTests(server), IClassFixture<SeaweedFs>;

[Trait("tier", "long")]
public sealed class RcloneTests(Rclone server) : OtherServerTests(server), IClassFixture<Rclone>;

[Trait("tier", "long")]
public sealed class GarageTests(Garage server) : OtherServerTests(server), IClassFixture<Garage>
{
    [Fact]
    public async Task Full_quota_is_not_taken_for_a_missing_right()
    {
        await Server.CreateBucket("small", withLocks: false);
        var garage = (Garage)Server;
        var line = (await garage.Administer("bucket", "list")).Split('\n').Single(line => line.Contains("small", StringComparison.Ordinal));
        await garage.Administer("bucket", "set-quotas", "--max-size", "1KiB", line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[0]);
        await using var store = ObjectStores.Open(Server.Settings("small", ""), TimeProvider.System);

        Assert.Equal(StoreFailure.Full, await StoreActions.Failure(() => store.Put("a", new byte[4096])));
    }
}
