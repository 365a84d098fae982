using System.Globalization;
using System.Text;

namespace Daytwo.Agent.Machines.Commands;

/// <summary>The processes of a machine. They may end at any time, also while they are read.</summary>
public static class ProcessTable
{
    /// <summary>Each process with the words that started it, the oldest first; threads of the kernel have none and are left out.</summary>
    /// <param name="root">Where the machine's files are; empty for this machine.</param>
    public static IEnumerable<(int Id, string[] Words)> Read(string root = "") => Directory.GetDirectories(root + "/proc")
        .Select(folder => int.TryParse(Path.GetFileName(folder), NumberStyles.None, CultureInfo.InvariantCulture, out var id) ? id : 0)
        .Where(id => id > 0)
        .Order()
        .Select(id => (Id: id, Words: Text($"{root}/proc/{id}/cmdline").Split('\0', StringSplitOptions.RemoveEmptyEntries)))
        .Where(process => process.Words.Length > 0);

    /// <summary>A file about a process; empty when it has just ended.</summary>
    public static string Text(string path)
    {
        try
        {
            return Encoding.UTF8.GetString(File.ReadAllBytes(path));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }
}
