namespace Daytwo.Releases;

/// <summary>The SHA-256 that a publisher gives for a file.</summary>
public static class PublishedDigest
{
    /// <param name="text">One digest, or lines with digest and name, as <c>sha256sum</c> prints them.</param>
    /// <param name="file">The name of the file.</param>
    /// <returns>In lower case; null when the text does not have it.</returns>
    public static string? Find(string text, string file) => text
        .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        .Select(line => line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
        .Where(words => words.Length == 1 || words[1].TrimStart('*') == file)
        .Select(words => words[0].ToLowerInvariant())
        .FirstOrDefault(digest => digest.Length == 64);
}
