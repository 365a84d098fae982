using Daytwo.Backup;
using Daytwo.Backup.Changes.Files;
using Daytwo.Backup.Reading;
using Daytwo.Storage;
using Daytwo.Unit.Tests.Backup.Support;

namespace Daytwo.Unit.Tests.Backup.Changes;

public sealed class ChangeFileTests
{
    [Fact]
    public async Task File_gives_back_every_revision_with_its_time_and_its_leases()
    {
        var store = new MemoryStore();
        var name = await StoredChanges.Store(store, 95, 130);
        var leases = new Dictionary<long, long>();

        var read = await Read(store, name, leases: leases);

        Assert.Equal(
            "changes/20261121t030000z-cafe-6754af96/0000000000000000095-0000000000000000130-20261121t030210000z.gz.enc", name.Key.Value);
        Assert.Equal(Enumerable.Range(95, 36).Select(i => (long)i), read.Select(r => r.Content.Revision));
        Assert.Equal(StoredChanges.Start.AddSeconds(100), read[5].At);
        Assert.Equal(new Dictionary<long, long> { [9] = 60, [10] = 60, [11] = 60, [12] = 60, [13] = 60 }, leases);
        Assert.True(read[5].Content.Changes[0].IsDeletion);
        Assert.Equal(100, read[5].Content.Changes[1].Record.Length);
    }

    [Fact]
    public async Task File_that_c922855f_wrote_has_the_same_revisions_and_leases()
    {
        var store = new MemoryStore();
        var name = await StoredChanges.Store(store, 95, 130);
        var (leases, releasedLeases) = (new Dictionary<long, long>(), new Dictionary<long, long>());
        var current = await Read(store, name, leases: leases);
        var file = Path.Combine(AppContext.BaseDirectory, "Backup", "Changes", "testdata", "c922855f.gz.enc");
        store.Objects[name.Key.Value] = await File.ReadAllBytesAsync(file, TestContext.Current.CancellationToken);

        var released = await Read(store, name, leases: releasedLeases);

        Assert.Equal(current.Select(Content), released.Select(Content));
        Assert.Equal(leases, releasedLeases);

        static string Content(ArrivedRevision one) => $"{one.Content.Revision} {one.At:O} {one.IsLate} "
            + string.Join(' ', one.Content.Changes.Select(change => $"{change.IsDeletion} {Convert.ToHexString(change.Record.Span)}"));
    }

    [Fact]
    public async Task Names_sort_by_revision_and_are_read_back()
    {
        var store = new MemoryStore();
        var names = new[] { await StoredChanges.Store(store, 9, 99), await StoredChanges.Store(store, 100, 101) };

        Assert.Equal(names.Select(n => n.Key.Value), names.Select(n => n.Key.Value).Order(StringComparer.Ordinal));
        Assert.True(ChangeFileName.TryParse(names[0].Key, out var parsed));
        Assert.Equal(names[0], parsed);
    }

    [Fact]
    public async Task Another_key_is_refused_with_both_names()
    {
        var store = new MemoryStore();
        var name = await StoredChanges.Store(store, 1, 3);

        var refused = await Assert.ThrowsAsync<SnapshotUnreadableException>(() => Read(store, name, Backups.OtherKey));

        Assert.Equal(SnapshotFault.KeyWrong, refused.Fault);
        Assert.Contains(Backups.Key.Id, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_byte_changed_or_cut_anywhere_is_found()
    {
        var store = new MemoryStore();
        var name = await StoredChanges.Store(store, 1, 20);
        var good = store.Objects[name.Key.Value];
        for (var i = 0; i < good.Length; i += 7)
        {
            store.Objects[name.Key.Value] = [.. good[..i], (byte)(good[i] ^ 1), .. good[(i + 1)..]];
            await Assert.ThrowsAsync<SnapshotUnreadableException>(() => Read(store, name));
            store.Objects[name.Key.Value] = good[..i];
            await Assert.ThrowsAsync<SnapshotUnreadableException>(() => Read(store, name));
        }
    }

    [Fact]
    public async Task A_file_cannot_take_the_place_of_another()
    {
        var store = new MemoryStore();
        var name = await StoredChanges.Store(store, 5, 9);
        var other = name with { Line = name.Line with { ClusterId = "beef" } };
        store.Objects[other.Key.Value] = store.Objects[name.Key.Value];

        var refused = await Assert.ThrowsAsync<SnapshotUnreadableException>(() => Read(store, other));

        Assert.Contains("belongs to another name", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("changes/20261121t030000z-cafe-0123abcd/0000000000000000001-0000000000000000002-20261121t030001000z.gz.enc", true)]
    [InlineData("changes/20261121t030000z-cafe-0123abcd/0000000000000000003-0000000000000000002-20261121t030001000z.gz.enc", false)]
    [InlineData("changes/20261121t030000z-cafe-0123abcd/1-2-20261121t030001000z.gz.enc", false)]
    [InlineData("changes/20261121t030000z-CAFE-0123abcd/0000000000000000001-0000000000000000002-20261121t030001000z.gz.enc", false)]
    [InlineData("snapshots/one/manifest.json", false)]
    public void Only_names_of_files_of_changes_are_taken_for_one(string key, bool expected) =>
        Assert.Equal(expected, ChangeFileName.TryParse(ObjectKey.Of(key), out _));

    private static async Task<List<ArrivedRevision>> Read(
        IObjectStore store, ChangeFileName name, EncryptionKey? key = null, Dictionary<long, long>? leases = null)
    {
        var read = new List<ArrivedRevision>();
        var ct = TestContext.Current.CancellationToken;
        await foreach (var revision in ChangeFileReader.Read(store, name, key ?? Backups.Key, leases, ct))
        {
            read.Add(revision);
        }

        return read;
    }
}
