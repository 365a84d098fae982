using Daytwo.Agent.Machines.Files;

namespace Daytwo.Agent.Machines.Packages;

/// <summary>A package that dpkg has, in whatever state.</summary>
/// <param name="Name">With its architecture only where that is not the machine's, as apt writes it.</param>
internal sealed record InstalledPackage(string Name, string Version, bool IsHeld, string State)
{
    public bool IsFinished => State == "installed";
}

/// <summary>What dpkg knows of the machine's packages. Agents ask for every report, so it is read without a process.</summary>
internal static class DpkgDatabase
{
    public const string Status = "/var/lib/dpkg/status";
    private const string Journal = "/var/lib/dpkg/updates";

    /// <summary>Whether dpkg is at work, or has left its journal open. apt then refuses with "dpkg was interrupted".</summary>
    public static bool HasOpenJournal(MachineFiles files) => JournalFiles(files).Length > 0;

    /// <param name="native">The machine's architecture. Null takes that of the package dpkg.</param>
    public static Dictionary<string, InstalledPackage> Read(MachineFiles files, string? native = null)
    {
        // As dpkg does, a later entry replaces an earlier one.
        Entry[] entries = [.. JournalFiles(files).Prepend(Status).SelectMany(path => Entries(files.Locate(path)))];
        native ??= entries.FirstOrDefault(entry => entry.Package == "dpkg")?.Architecture;
        var installed = new Dictionary<string, InstalledPackage>(StringComparer.Ordinal);
        foreach (var entry in entries)
        {
            var isNative = native is null || entry.Architecture == native || entry.Architecture is "all" or "";
            var name = isNative ? entry.Package : $"{entry.Package}:{entry.Architecture}";
            if (entry.Status.Split(' ') is [var wish, _, var state and not ("not-installed" or "config-files")])
            {
                installed[name] = new InstalledPackage(name, entry.Version, wish == "hold", state);
            }
            else
            {
                installed.Remove(name);
            }
        }

        return installed;
    }

    private static string[] JournalFiles(MachineFiles files)
    {
        if (!files.HasFolder(Journal))
        {
            return [];
        }

        var names = Directory.GetFiles(files.Locate(Journal)).Select(file => Path.GetFileName(file));
        return [.. names.Where(name => name.All(char.IsAsciiDigit)).Order(StringComparer.Ordinal).Select(name => $"{Journal}/{name}")];
    }

    private static List<Entry> Entries(string file)
    {
        var entries = new List<Entry>();
        try
        {
            var entry = new Entry();
            foreach (var line in File.ReadLines(file).Append(""))
            {
                if (line.Length > 0)
                {
                    entry.Take(line);
                }
                else if (entry.Package.Length > 0)
                {
                    entries.Add(entry);
                    entry = new Entry();
                }
            }
        }
        catch (FileNotFoundException)
        {
            // dpkg has just merged this part of its journal.
        }

        return entries;
    }

    private sealed class Entry
    {
        public string Package { get; private set; } = "";

        public string Architecture { get; private set; } = "";

        public string Status { get; private set; } = "";

        public string Version { get; private set; } = "";

        public void Take(string line)
        {
            Package = Value(line, "Package: ") ?? Package;
            Architecture = Value(line, "Architecture: ") ?? Architecture;
            Status = Value(line, "Status: ") ?? Status;
            Version = Value(line, "Version: ") ?? Version;
        }

        private static string? Value(string line, string field) =>
            line.StartsWith(field, StringComparison.Ordinal) ? line[field.Length..] : null;
    }
}
