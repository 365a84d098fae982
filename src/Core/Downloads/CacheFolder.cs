namespace Daytwo.Downloads;

/// <summary>The folder that downloads are written to.</summary>
internal static class CacheFolder
{
    /// <summary>A download that has written nothing for this long was killed.</summary>
    private static readonly TimeSpan LongestPause = TimeSpan.FromHours(1);

    /// <summary>Creates it, and deletes what killed downloads have left.</summary>
    /// <exception cref="IOException">It cannot be created.</exception>
    public static void Prepare(string cache, DateTimeOffset now)
    {
        if (new FileInfo(cache).LinkTarget is { } target && !Directory.Exists(cache))
        {
            throw new IOException($"it is a link to {target}, which is no folder");
        }

        foreach (var part in Directory.CreateDirectory(cache).GetFiles(".*.part*").Where(part => now - part.LastWriteTimeUtc > LongestPause))
        {
            part.Delete();
        }
    }
}
