using System.Globalization;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Health;
using Daytwo.AgentApi.Health;
using Daytwo.Crds.Hosts;

namespace Daytwo.Agent.Reporting;

/// <summary>Measures the processors, memory and disks of the machine.</summary>
internal static class ResourceReport
{
    /// <returns>Null when they cannot be read. They only inform, so the rest of the report must still arrive.</returns>
    public static HostResources? Of(MachineFiles files, IEnumerable<string> programs)
    {
        try
        {
            var memory = Lines("/proc/meminfo");
            var cpus = Lines("/proc/stat").Count(line => line is ['c', 'p', 'u', >= '0' and <= '9', ..]);
            var disks = programs.Distinct().SelectMany(name => ProgramDisks.FoldersOf(name, files).Select(folder => Disk(name, folder)));
            return new HostResources
            {
                Cpus = cpus > 0 ? cpus : null,
                LoadHundredths = SecondWord(Lines("/proc/loadavg"), "", 100),
                MemoryBytes = SecondWord(memory, "MemTotal:", 1024),
                AvailableMemoryBytes = SecondWord(memory, "MemAvailable:", 1024),
                Disks = [Disk(PartFault.System, "/"), .. disks],
            };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }

        string[] Lines(string path) => files.Read(path)?.Split('\n') ?? [];

        HostDisk Disk(string program, string folder)
        {
            DiskSpace? space = files.HasFolder(folder) ? files.SpaceAt(folder) : null;
            return new HostDisk { Program = program, Folder = folder, SizeBytes = space?.SizeBytes, FreeBytes = space?.FreeBytes };
        }
    }

    private static long? SecondWord(string[] lines, string start, int factor)
    {
        var line = Array.Find(lines, line => line.StartsWith(start, StringComparison.Ordinal));
        var word = line?.Split(' ', StringSplitOptions.RemoveEmptyEntries).ElementAtOrDefault(1);
        return double.TryParse(word, CultureInfo.InvariantCulture, out var number) ? (long)Math.Round(number * factor) : null;
    }
}
