using System.CommandLine;
using System.CommandLine.Parsing;
using System.Runtime.Versioning;
using Daytwo.Agent.Machines.Files;
using Daytwo.Streams;

namespace Daytwo.Cli.CommandLine;

/// <summary>Files that a command line names, to write.</summary>
internal static class OutputFile
{
    private const string FileValue = "FILE", OverwriteName = "--overwrite";

    /// <summary>Every command that calls <see cref="Named"/> or <see cref="RequireNew"/> has this option.</summary>
    public static Option<bool> Overwrite() => new(OverwriteName) { Description = "Replace the file that is written, if it exists" };

    /// <summary>The value of an option that was given or has a default.</summary>
    /// <exception cref="CliException">No file can be put there, or it would replace an input, or another file without consent.</exception>
    public static string Named(Option option, ParseResult parsed, Surroundings around)
    {
        var path = Checked(option.Name, parsed.GetRequiredValue<string>(option.Name));
        var full = Path.GetFullPath(path);
        if (File.Exists(full) && Inputs(option, parsed, around).Any(input => LeadsTo(input, full)))
        {
            throw new CliException($"{option.Name}: {path} is a file that Daytwo reads, and would be lost; name another", ExitCode.Usage);
        }

        RequireNew(option.Name, path, parsed);
        return path;
    }

    /// <summary>An empty file, as mktemp makes it, has nothing to lose.</summary>
    /// <exception cref="CliException">The file has content, and the command line does not allow to replace it.</exception>
    public static void RequireNew(string option, string path, ParseResult parsed)
    {
        if (new FileInfo(path) is { Exists: true, Length: > 0 } && !parsed.GetValue<bool>(OverwriteName))
        {
            throw new CliException($"{option}: {path} exists; name another file, or add {OverwriteName}", ExitCode.Usage);
        }
    }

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

    /// <summary>All other files on the command line, and the user's kubeconfigs.</summary>
    private static IEnumerable<string> Inputs(Option output, ParseResult parsed, Surroundings around)
    {
        var named = parsed.CommandResult.Children.Where(IsInput).SelectMany(given => given.Tokens).Select(token => token.Value);
        var kubeconfigs = (around.Variable("KUBECONFIG") ?? "").Split(Path.PathSeparator);
        return [.. named, .. kubeconfigs, Path.Combine(around.Variable("HOME") ?? "", ".kube", "config")];

        bool IsInput(SymbolResult given) => given switch
        {
            OptionResult { Option: var option } => option != output && option.HelpName == FileValue,
            ArgumentResult { Argument.Name: var name } => name.Equals(FileValue, StringComparison.OrdinalIgnoreCase),
            _ => false,
        };
    }

    private static bool LeadsTo(string input, string fullPath)
    {
        if (!File.Exists(input))
        {
            return false;
        }

        var file = new FileInfo(input);
        return file.FullName == fullPath || file.ResolveLinkTarget(returnFinalTarget: true)?.FullName == fullPath;
    }

    [SupportedOSPlatform("linux")]
    private static bool IsSpecial(string path) =>
        FileStatus.Of(path) is { Kind: not (FileKind.Regular or FileKind.Link or FileKind.Folder) };
}
