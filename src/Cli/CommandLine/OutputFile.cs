using Daytwo.Streams;

namespace Daytwo.Cli.CommandLine;

/// <summary>Files that a command line names, to write.</summary>
internal static class OutputFile
{
    /// <summary>Files are written under another name and then renamed. As root, that would replace a device such as /dev/null.</summary>
    /// <exception cref="CliException">No file can be put there.</exception>
    public static string Checked(string option, string path)
    {
        if (path.Length == 0)
        {
            throw new CliException($"{option} is empty; name a file", ExitCode.Usage);
        }

        var full = Path.GetFullPath(path);
        if (Directory.Exists(full))
        {
            throw new CliException($"{option}: {path} is a folder; name a file in it");
        }

        if (IsDevice(full))
        {
            throw new CliException($"{option}: {path} is a device or a pipe; name a regular file");
        }

        var folder = Path.GetDirectoryName(full)!;
        return FileLookup.HasFolder(folder) ? path : throw new CliException($"{option}: the folder {folder} does not exist; create it first");
    }

    public static bool IsDevice(string fullPath)
    {
        return IsBelow("/proc/") || (IsBelow("/dev/") && !IsBelow("/dev/shm/"));

        bool IsBelow(string folder) => fullPath.StartsWith(folder, StringComparison.Ordinal);
    }
}
