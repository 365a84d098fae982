using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Programs;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Machines.Plugins;

/// <summary>The CNI plugins of a worker, which containerd runs whenever a pod starts.</summary>
internal sealed partial class CniPlugins(MachineFiles files)
{
    /// <summary>As releases and the HostTask name them together.</summary>
    public const string Name = ReleasedProgram.Plugins;

    /// <summary>What Daytwo installed: plugins of some builds do not know their version.</summary>
    private const string Installed = MachineFiles.Own + "cni-plugins";

    public static IReadOnlyList<string> Folders { get; } = ["/opt/cni/bin/", "/usr/lib/cni/"];

    /// <summary>Null where there are none.</summary>
    public string? Folder => Folders.FirstOrDefault(folder => files.Exists(folder + "bridge"));

    /// <summary>Such as <c>1.9.0</c>; <c>0.0.0</c> when nobody knows.</summary>
    public async Task<string> Version(CancellationToken ct)
    {
        if (files.Read(Installed) is { } known)
        {
            return known;
        }

        try
        {
            // Without an order it reports its version.
            var about = await Command.Run("sh", ["-c", "\"$0\" 2>&1", files.Locate(Folder + "bridge")], ct);
            return Numbers().Match(about) is { Success: true, Value: var version } ? version : "0.0.0";
        }
        catch (HostException)
        {
            return "0.0.0";
        }
    }

    /// <summary>Exchanges all plugins that are there, each in one step. Pods that run do not notice.</summary>
    /// <exception cref="HostException">A plugin does not run on this machine; nothing was changed.</exception>
    public async Task Install(string version, IReadOnlyList<WantedProgram> plugins, CancellationToken ct)
    {
        foreach (var plugin in plugins)
        {
            await Command.Run(files.Locate(ProgramStore.PathOf(plugin.Digest)), [], ct);
        }

        foreach (var plugin in plugins)
        {
            files.Copy(ProgramStore.PathOf(plugin.Digest), Folder + plugin.Name);
        }

        files.Write(Installed, version.TrimStart('v'), MachineFiles.Private);
    }

    [GeneratedRegex("(?<=plugin v)[0-9]+\\.[0-9]+\\.[0-9]+")]
    private static partial Regex Numbers();
}
