using System.Formats.Tar;
using System.IO.Compression;

namespace Daytwo.Releases;

/// <summary>Programs in an archive, as publishers pack them.</summary>
public static class ReleaseArchive
{
    /// <param name="archive">A tar.gz.</param>
    /// <param name="entries">The paths of programs in it, by name.</param>
    /// <param name="take">Gets each program that is there, with its name, one after the other.</param>
    /// <exception cref="InvalidDataException">It is no such archive.</exception>
    public static async Task Unpack(
        Stream archive, IReadOnlyDictionary<string, string> entries, Func<string, Stream, Task> take, CancellationToken ct)
    {
        await using var gzip = new GZipStream(archive, CompressionMode.Decompress, leaveOpen: true);
        await using var tar = new TarReader(gzip);
        while (await tar.GetNextEntryAsync(cancellationToken: ct).ConfigureAwait(false) is { } entry)
        {
            var name = entries.FirstOrDefault(known => known.Value == entry.Name.Replace("./", "", StringComparison.Ordinal)).Key;
            if (name is not null && entry.DataStream is { } content)
            {
                await take(name, content).ConfigureAwait(false);
            }
        }
    }
}
