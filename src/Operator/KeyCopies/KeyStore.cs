using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using Daytwo.Storage;
using Daytwo.Streams;

namespace Daytwo.Operator.KeyCopies;

/// <summary>Sealed copies of a cluster's keys in a store. They may lie beside its snapshots; no command confuses the two.</summary>
public static class KeyStore
{
    /// <summary>A copy has about 10 KiB.</summary>
    public const int MaxBytes = 1 << 20;

    private const string Folder = "cluster-keys/";
    private const string NameFormat = "'" + Folder + "'yyyyMMdd't'HHmmss'z.json'";

    /// <summary>Stores a copy as the newest one, also when another clock was ahead. Earlier copies stay.</summary>
    /// <returns>Its name.</returns>
    public static async Task<string> Save(IObjectStore store, string copy, DateTimeOffset now, CancellationToken ct)
    {
        var time = now;
        if (await NewestName(store, ct) is { } newest && TimeOf(newest) is { } last && last.AddSeconds(1) > now)
        {
            time = last.AddSeconds(1);
        }

        var key = ObjectKey.Of(time.UtcDateTime.ToString(NameFormat, CultureInfo.InvariantCulture));
        await store.Put(key, Encoding.UTF8.GetBytes(copy), PutOptions.Json with { OnlyIfAbsent = true }, ct);
        return key.Value;
    }

    /// <returns>Null when there are none.</returns>
    /// <exception cref="InputTooLargeException">The newest file is too large to be a copy.</exception>
    public static async Task<StoredCopy?> Newest(IObjectStore store, CancellationToken ct) =>
        await NewestName(store, ct) is { } key ? await Read(store, key, ct) : null;

    /// <summary>Every file that is small enough to be a copy.</summary>
    public static async IAsyncEnumerable<StoredCopy> All(IObjectStore store, [EnumeratorCancellation] CancellationToken ct)
    {
        await foreach (var stored in store.List(Folder, ct).Where(stored => stored is { Size: <= MaxBytes, Archive: null }))
        {
            yield return await Read(store, stored.Key, ct);
        }
    }

    /// <summary>Names are in the order of time. A file that a person has named counts only where there is no other.</summary>
    public static async Task<ObjectKey?> NewestName(IObjectStore store, CancellationToken ct)
    {
        ObjectKey? dated = null;
        ObjectKey? last = null;
        await foreach (var stored in store.List(Folder, ct))
        {
            last = stored.Key;
            if (TimeOf(stored.Key) is not null)
            {
                dated = stored.Key;
            }
        }

        return dated ?? last;
    }

    private static async Task<StoredCopy> Read(IObjectStore store, ObjectKey key, CancellationToken ct)
    {
        var limit = new SizeLimit($"{key} in {store.Address}", MaxBytes, "it is no copy of keys, so delete it");
        await using var content = await store.OpenRead(key, null, ct);
        return new StoredCopy(key.Value, await limit.ReadText(content, ct));
    }

    /// <summary>The last year is left out, so that every name has a later one.</summary>
    private static DateTimeOffset? TimeOf(ObjectKey key) =>
        DateTimeOffset.TryParseExact(key.Value, NameFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            && time.Year < DateTimeOffset.MaxValue.Year ? time : null;
}

/// <param name="Text">Whatever the file holds.</param>
public sealed record StoredCopy(string Name, string Text);
