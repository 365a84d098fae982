using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Pods;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Rebuilding;

/// <summary>The manifest of an etcd that joins a cluster. All other lines stay as their owner wrote them.</summary>
internal static partial class JoiningManifest
{
    /// <exception cref="HostException">Its flags do not stand on lines of their own.</exception>
    public static string Of(string path, string text, string initialCluster)
    {
        var changed = ClusterLine().Replace(
            StateLine().Replace(text, ""),
            line => $"{line.Groups["start"]}--initial-cluster={initialCluster}\n{line.Groups["start"]}--initial-cluster-state=existing");
        var flags = ProgramFlags.Parse(PodManifest.Parse(path, changed)?.Words ?? []);
        return flags.GetValueOrDefault("initial-cluster") == initialCluster && flags.GetValueOrDefault("initial-cluster-state") == "existing"
            ? changed
            : throw new HostException($"{path} has no line '- --initial-cluster=…' that Daytwo could change: write one, and repeat the command");
    }

    [GeneratedRegex("""^(?<start> *- +)["']?--initial-cluster=.*""", RegexOptions.Multiline)]
    private static partial Regex ClusterLine();

    [GeneratedRegex("""^ *- +["']?--initial-cluster-state=.*\n""", RegexOptions.Multiline)]
    private static partial Regex StateLine();
}
