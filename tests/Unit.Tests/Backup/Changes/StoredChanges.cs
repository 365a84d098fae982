using Daytwo.Backup;
using Daytwo.Backup.Changes.Files;
using Daytwo.Etcd.Watching;
using Daytwo.Storage;
using Daytwo.Unit.Tests.Backup.Support;

namespace Daytwo.Unit.Tests.Backup.Changes;

/// <summary>Files of changes in a store: one revision a second.</summary>
internal static class StoredChanges
{
    public static readonly DateTimeOffset Start = new(2026, 11, 21, 3, 0, 0, TimeSpan.Zero);

    /// <summary>The cluster of <see cref="FakeSource"/>.</summary>
    public static LineId Line { get; } = LineId.Begin(Start, "cafe", LineId.OwnerOf("prod"));

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public static async Task<ChangeFileName> Store(
        IObjectStore store, long first, long last, LineId? line = null, EncryptionKey? key = null, long lateUntil = 0)
    {
        var bytes = new MemoryStream();
        await using var writer = new ChangeFileWriter(line ?? Line, key ?? Backups.Key, bytes);
        for (var revision = first; revision <= last; revision++)
        {
            await writer.AddLease(revision / 10, 60, Ct);
            await writer.Add(Revision(revision, revision <= lateUntil ? lateUntil : revision, revision <= lateUntil), Ct);
        }

        var name = await writer.Complete(Ct);
        await using var target = await store.Create(name.Key, PutOptions.Default, Ct);
        await target.Write(bytes.ToArray(), Ct);
        await target.Complete(Ct);
        return name;
    }

    /// <summary>Stores a file under a name with another time, which needs no key.</summary>
    public static async Task Misname(IObjectStore store, ChangeFileName name, int second, bool keepsOriginal)
    {
        await Copy(store, name, name with { Until = Start.AddSeconds(second) });
        if (!keepsOriginal)
        {
            await store.Delete(name.Key, Ct);
        }
    }

    public static async Task Copy(IObjectStore store, ChangeFileName from, ChangeFileName to)
    {
        var bytes = new MemoryStream();
        await using var source = await store.OpenRead(from.Key, range: null, Ct);
        await source.CopyToAsync(bytes, Ct);
        await using var target = await store.Create(to.Key, PutOptions.Default, Ct);
        await target.Write(bytes.ToArray(), Ct);
        await target.Complete(Ct);
    }

    public static ArrivedRevision Revision(long number, long second, bool isLate = false) => new(
        new ChangedRevision(
            number, [new ChangedKey(number % 5 == 0, BitConverter.GetBytes(number)), new ChangedKey(false, new byte[number])]),
        Start.AddSeconds(second),
        isLate);
}
