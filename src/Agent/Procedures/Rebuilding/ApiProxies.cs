using System.Globalization;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi.Rebuilding;

namespace Daytwo.Agent.Procedures.Rebuilding;

/// <summary>Finds proxies of the API that Daytwo does not know, such as nginx. No file names them: only a port leads there.</summary>
internal static partial class ApiProxies
{
    /// <summary>The files of the other services that listen on a port which a kubeconfig of the machine names.</summary>
    /// <param name="saved">What the cluster's own services use.</param>
    public static string[] PathsBeside(SavedMachine saved, IComponents components, MachineFiles files)
    {
        HashSet<int> ports =
        [
            .. saved.Files.SelectMany(file => ServerPort().Matches(System.Text.Encoding.UTF8.GetString(file.Content ?? [])))
                .Select(server => server.Groups[1].Success ? int.Parse(server.Groups[1].Value, CultureInfo.InvariantCulture) : 443),
        ];
        HashSet<string?> sockets = [.. ListeningSocket.All(files).Where(one => ports.Contains(one.Port)).Select(one => $"socket:[{one.Inode}]")];
        var first = ProcessTable.Text(files.Locate("/proc/1/cgroup"));
        var units = ProcessTable.Read(files.Locate(""))
            .Select(process => (process.Id, Unit: ControlGroup.Of(ProcessTable.Text(files.Locate($"/proc/{process.Id}/cgroup")), first).Service))
            .Where(process => process.Unit.Length > 0 && Holds(process.Id, sockets, files))
            .Select(process => process.Unit)
            .Distinct()
            .Where(unit => !unit.StartsWith("daytwo", StringComparison.Ordinal) && !ClusterProcesses.IsRunBy(unit, files));
        return [.. units.SelectMany(PathsOf).Where(path => Path.Exists(files.Locate(path))).Order(StringComparer.Ordinal)];

        // A packaged program reads its folder in /etc without being told.
        IEnumerable<string> PathsOf(string unit) => components[unit].Files.Append("/etc/" + Path.GetFileNameWithoutExtension(unit));
    }

    private static bool Holds(int process, HashSet<string?> sockets, MachineFiles files)
    {
        try
        {
            return Directory.EnumerateFileSystemEntries(files.Locate($"/proc/{process}/fd"))
                .Any(descriptor => sockets.Contains(new FileInfo(descriptor).LinkTarget));
        }
        catch (IOException)
        {
            // The process has just ended.
            return false;
        }
    }

    [GeneratedRegex("""\bserver"?: *"?https://(?:\[[^\]]*\]|[^\s:/"]+)(?::([0-9]{1,5}))?""")]
    private static partial Regex ServerPort();
}
