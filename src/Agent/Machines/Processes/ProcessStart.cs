using System.Globalization;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;

namespace Daytwo.Agent.Machines.Processes;

/// <summary>When a process has started, as proc(5) gives it.</summary>
internal static class ProcessStart
{
    private const double TicksPerSecond = 100;

    /// <summary>The place of <c>starttime</c> among the fields after the name, which may itself have spaces.</summary>
    private const int StartField = 19;

    /// <returns>Null when it has ended.</returns>
    public static DateTimeOffset? Of(int process, MachineFiles files)
    {
        var stat = ProcessTable.Text(files.Locate($"/proc/{process}/stat"));
        var fields = stat[(stat.LastIndexOf(')') + 1)..].Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var boot = ProcessTable.Text(files.Locate("/proc/stat")).Split('\n')
            .FirstOrDefault(line => line.StartsWith("btime ", StringComparison.Ordinal));
        if (!long.TryParse(fields.ElementAtOrDefault(StartField), CultureInfo.InvariantCulture, out var ticks)
            || !long.TryParse(boot?["btime ".Length..], CultureInfo.InvariantCulture, out var seconds))
        {
            return null;
        }

        return DateTimeOffset.FromUnixTimeSeconds(seconds).AddSeconds(ticks / TicksPerSecond);
    }
}
