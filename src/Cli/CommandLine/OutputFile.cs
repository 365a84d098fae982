using System.Runtime.Versioning;
using Daytwo.Hosts.Files;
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
        if (!FileLookup.HasFolder(folder))
        {
            throw new CliException($"{option}: the folder {folder} does not exist; create it first");
        }

        return path;
    }

    /// <summary>Pipes and sockets count too, and links such as /dev/stdout.</summary>
    public static bool IsDevice(string fullPath)
    {
        if (IsBelow("/proc/") || (IsBelow("/dev/") && !IsBelow("/dev/shm/")))
        {
            return true;
        }

        return OperatingSystem.IsLinux() && IsSpecial(fullPath);

        bool IsBelow(string folder) => fullPath.StartsWith(folder, StringComparison.Ordinal);
    }

    [SupportedOSPlatform("linux")]
    private static bool IsSpecial(string path) =>
        FileStatus.Of(path) is { Kind: not (FileKind.Regular or FileKind.Link or FileKind.Folder) };
}
