using System.IO.Compression;
using Daytwo.Backup.Reading;
using Daytwo.Unit.Tests.Backup.Support;

namespace Daytwo.Unit.Tests.Backup.Reading;

public sealed class CompressedSnapshotTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task It_has_the_length_that_it_announces_and_unpacks_to_the_snapshot(bool encrypted)
    {
        await using var store = new MemoryStore();
        var (source, key) = (FakeSource.Of(2_000), encrypted ? Backups.Key : null);
        var manifest = await Backups.Take(store, source, key);

        await using var sent = await SnapshotReader.OpenForSending(store, manifest, key, Ct);

        var announced = Assert.IsType<CompressedSnapshot>(sent).Length;
        var packed = await All(sent);
        Assert.Equal(announced, packed.Length);
        await using var gzip = new GZipStream(new MemoryStream(packed), CompressionMode.Decompress);
        Assert.Equal(source.Bytes, await All(gzip));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Damage_shows_before_the_end(bool encrypted)
    {
        await using var store = new MemoryStore();
        var key = encrypted ? Backups.Key : null;
        var manifest = await Backups.Take(store, FakeSource.Of(2_000), key);
        store.Objects[Backups.DataKey(store)][^20] ^= 1;

        await using var sent = await SnapshotReader.OpenForSending(store, manifest, key, Ct);

        await Assert.ThrowsAsync<SnapshotUnreadableException>(() => All(sent));
    }

    private static async Task<byte[]> All(Stream stream)
    {
        using var bytes = new MemoryStream();
        await stream.CopyToAsync(bytes, Ct);
        return bytes.ToArray();
    }
}
