namespace Daytwo.Streams;

/// <summary>
/// Tells "there is none" from "I could not look". <see cref="File.Exists"/> and <see cref="Directory.Exists"/> are false for both, so a
/// folder without permission or a failing disk would look empty.
/// </summary>
public static class FileLookup
{
    /// <exception cref="IOException">The file system fails.</exception>
    /// <exception cref="UnauthorizedAccessException">This process may not look.</exception>
    public static bool HasFile(string path)
    {
        if (!CanExist(path))
        {
            return false;
        }

        var file = new FileInfo(path);
        ThrowIfUnknown(file);
        return file.Exists;
    }

    /// <inheritdoc cref="HasFile"/>
    public static bool HasFolder(string path)
    {
        if (!CanExist(path))
        {
            return false;
        }

        var folder = new DirectoryInfo(path);
        ThrowIfUnknown(folder);
        if (!folder.Exists && folder.LinkTarget is not null)
        {
            // A link can be read while the folder that it points to cannot.
            ThrowIfUnknown(folder.ResolveLinkTarget(returnFinalTarget: true)!);
        }

        return folder.Exists;
    }

    private static bool CanExist(string path) => path.Length > 0 && !path.Contains('\0', StringComparison.Ordinal);

    private static void ThrowIfUnknown(FileSystemInfo entry)
    {
        try
        {
            // It throws for every error but "no such file".
            _ = entry.Attributes;
        }
        catch (PathTooLongException)
        {
            // No file can have that name.
        }
    }
}
