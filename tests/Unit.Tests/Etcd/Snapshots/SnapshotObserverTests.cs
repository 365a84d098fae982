using Daytwo.Etcd.Inspection;
using Daytwo.Etcd.Snapshots;
using FsCheck;
using FsCheck.Fluent;

namespace Daytwo.Unit.Tests.Etcd.Snapshots;

public sealed class SnapshotObserverTests
{
    [Fact]
    public void Revision_seen_is_the_one_that_a_walk_finds() => Prop.ForAll<ushort[], byte[]>((valueLengths, cuts) =>
    {
        var records = valueLengths.Select((length, i) => Entries.Put(i + 2, $"key-{i}", valueLength: length % 9000));
        var file = new BoltImage(1024).Bucket("key", records).Inline("meta", Entries.Meta()).Build();
        return Observe(file, cuts) == SnapshotFile.Inspect(new MemoryPages(file), CancellationToken.None).Status.Revision;
    }).Check(Config.QuickThrowOnFailure.WithMaxTest(200));

    [Fact]
    public void Bucket_held_in_its_parents_entry_is_seen() =>
        Assert.Equal(
            7,
            Observe(
                new BoltImage().Inline("key", Entries.Put(2, "a"), Entries.Delete(7, "a")).Inline("meta", Entries.Meta()).Build(), [100]));

    [Fact]
    public void Pages_out_of_use_do_not_hide_later_ones()
    {
        // A former page 3 claimed three overflow pages, which now are others' pages.
        var former = new BoltImage(1024).Bucket("x", [Entries.Put(2, "a", valueLength: 3000)]).Build()[2048..3072];
        former[0] = 3;
        var image = new BoltImage(1024).Bucket("lease", []).Garbage(former)
            .Bucket("key", Enumerable.Range(2, 90).Select(i => Entries.Put(i, "k"))).Inline("meta", Entries.Meta());

        Assert.Equal(91, Observe(image.Build(), []));
    }

    /// <summary>Left by a member that lost its last revisions, or made by a value that imitates a page.</summary>
    [Theory]
    [InlineData(3)]
    [InlineData(900)]
    public void Higher_revisions_in_pages_out_of_use_do_not_count(int records)
    {
        var image = new BoltImage(1024);
        for (var lost = 0; lost < 5; lost++)
        {
            var page = new BoltImage(1024).Bucket("x", [Entries.Put(5000 + lost, "a")]).Build()[2048..3072];
            page[0] = (byte)image.NextPage;
            image.Garbage(page);
        }

        var file = image
            .Bucket("key", Enumerable.Range(2, records).Select(i => Entries.Put(i, "k")))
            .Inline("meta", Entries.Meta())
            .Build();
        Assert.Equal(records + 1, SnapshotFile.Inspect(new MemoryPages(file), CancellationToken.None).Status.Revision);
        Assert.Equal(records + 1, Observe(file, [200]));
    }

    [Fact]
    public void Buckets_that_fill_more_than_a_page_are_seen()
    {
        var image = new BoltImage(1024)
            .Bucket("key", Enumerable.Range(2, 90).Select(i => Entries.Put(i, "k")))
            .Inline("meta", Entries.Meta());
        foreach (var name in (string[])["alarm", "auth", "authRoles", "cluster", "lease", "members"])
        {
            image.Inline(name, ([1], new byte[300]));
        }

        Assert.Equal(91, Observe(image.Build(), []));
    }

    [Fact]
    public void Bytes_that_are_no_database_give_no_revision()
    {
        Assert.Null(Observe(new byte[10_000], []));
        Assert.Null(Observe([1, 2, 3], []));
    }

    private static long? Observe(byte[] file, byte[] cuts)
    {
        var observer = new SnapshotObserver();
        foreach (var piece in Cuts.Of(file, cuts))
        {
            observer.Append(piece.Span);
        }

        return observer.Revision;
    }
}
