using Daytwo.Etcd.Bolt;

namespace Daytwo.Etcd.Snapshots;

/// <summary>What the first bytes of a database say about it, before the rest has arrived.</summary>
internal static class DatabaseStart
{
    /// <summary>Enough for both meta pages, on machines with pages of up to 64 KiB.</summary>
    public const int Length = (64 << 10) + BoltMeta.Length;

    /// <returns>The larger size that a valid meta page declares; 0 when there is none.</returns>
    public static long DeclaredBytes(ReadOnlySpan<byte> start)
    {
        var bytes = Declared(start);
        for (var pageSize = PageSizes.Smallest; pageSize < start.Length; pageSize *= 2)
        {
            bytes = Math.Max(bytes, Declared(start[pageSize..]));
        }

        return bytes;
    }

    private static long Declared(ReadOnlySpan<byte> page) => page.Length >= BoltMeta.Length && BoltMeta.Parse(page) is { } meta
        ? long.CreateSaturating((UInt128)meta.HighWater * (uint)meta.PageSize)
        : 0;
}
