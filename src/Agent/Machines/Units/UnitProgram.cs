using System.Text;
using Daytwo.Agent.Machines.Files;

namespace Daytwo.Agent.Machines.Units;

/// <summary>A binary or script that a unit starts. It may have been replaced by a careless copy since.</summary>
internal static class UnitProgram
{
    /// <summary>The kernel reads no more of a script's first line.</summary>
    private const int HeadBytes = 256;

    /// <returns>Why the kernel would not run it, and the remedy; null when it would, or when the file is missing.</returns>
    public static string? Fault(string path, MachineFiles files)
    {
        if (!files.Exists(path))
        {
            return null;
        }

        if (!files.IsExecutable(path))
        {
            return $"{path} is not executable: run 'chmod +x {path}'";
        }

        var line = Head(files.Locate(path));
        if (line.Length == 0)
        {
            return $"{path} is empty: install it again";
        }

        if (!line.StartsWith("#!", StringComparison.Ordinal))
        {
            return null;
        }

        line = line.Split('\n')[0];
        if (line.EndsWith('\r'))
        {
            return $"{path} has the line endings of Windows: run 'dos2unix {path}'";
        }

        var interpreter = line[2..].TrimStart().Split(' ', '\t')[0];
        return interpreter.StartsWith('/') && !files.Exists(interpreter) ? $"{path} needs {interpreter}, which is missing: install it" : null;
    }

    private static string Head(string file)
    {
        using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        Span<byte> head = stackalloc byte[HeadBytes];
        return Encoding.UTF8.GetString(head[..stream.Read(head)]);
    }
}
