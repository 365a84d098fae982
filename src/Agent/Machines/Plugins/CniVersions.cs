using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;

namespace Daytwo.Agent.Machines.Plugins;

/// <summary>Asks the plugins of the bridge network which versions of the CNI specification they take.</summary>
internal static class CniVersions
{
    private static readonly string[] Plugins = ["bridge", "host-local", "portmap"];

    /// <summary>By file: an agent reads its machine's facts for every report.</summary>
    private static readonly ConcurrentDictionary<string, (string[] Versions, FileStamps File)> Known = new();

    /// <returns>Those that all take which answer; null when none does.</returns>
    public static async Task<IReadOnlyList<string>?> Read(MachineFiles files, CancellationToken ct)
    {
        string[]? common = null;
        foreach (var plugin in Plugins)
        {
            // containerd looks for each plugin in one folder after the other.
            var path = CniPlugins.Folders.Select(folder => folder + plugin).FirstOrDefault(files.Exists);
            if (path is not null && await Ask(path, files, ct) is { } versions)
            {
                common = common is null ? versions : [.. common.Intersect(versions)];
            }
        }

        return common;
    }

    private static async Task<string[]?> Ask(string path, MachineFiles files, CancellationToken ct)
    {
        var program = files.Locate(path);
        if (Known.TryGetValue(program, out var known) && !known.File.HaveChanged)
        {
            return known.Versions;
        }

        if (!FileTrail.IsSafeToRun(files, program) || !File.GetUnixFileMode(program).HasFlag(UnixFileMode.UserExecute))
        {
            return null;
        }

        var stamp = new FileStamps([path], files);
        var answer = await ProgramAnswer.Of("CNI_COMMAND=VERSION", program, [], ct);
        if (answer is not { ExitCode: 0 } || Parse(answer.Text) is not { } versions)
        {
            return null;
        }

        Known[program] = (versions, stamp);
        return versions;
    }

    private static string[]? Parse(string answer)
    {
        try
        {
            return JsonNode.Parse(answer)?["supportedVersions"]?.AsArray().Select(version => (string?)version).OfType<string>().ToArray();
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or ArgumentException)
        {
            return null;
        }
    }
}
