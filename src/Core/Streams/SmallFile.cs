namespace Daytwo.Streams;

/// <summary>Reads a file of settings, keys or certificates that a user has named. A wrong name may be that of a disk image.</summary>
public static class SmallFile
{
    public const int MaxBytes = 16 << 20;

    private static readonly SizeLimit Limit = new("it", MaxBytes, "check that it is the right file");

    /// <exception cref="IOException">It cannot be read, or is too large. The message of the latter leaves the name to the caller.</exception>
    public static byte[] ReadBytes(string path)
    {
        using var file = File.OpenRead(path);
        return Limit.ReadAll(file);
    }

    /// <inheritdoc cref="ReadBytes"/>
    public static string ReadText(string path)
    {
        using var file = File.OpenRead(path);
        return Limit.ReadText(file);
    }
}
