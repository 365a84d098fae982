using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Agent.Machines.Files;

namespace Daytwo.Agent.Machines.Plugins;

/// <summary>The networks that are set up for the pods of a worker. containerd uses the first one.</summary>
internal static class PodNetworks
{
    public const string Folder = "/etc/cni/net.d/";

    private static readonly string[] Endings = [".conf", ".conflist", ".json"];

    /// <returns>The names of their files, in the order in which containerd reads them.</returns>
    public static IReadOnlyList<string> Of(MachineFiles files) => !files.HasFolder(Folder) ? [] :
    [
        .. Directory.GetFiles(files.Locate(Folder))
            .Select(path => Path.GetFileName(path))
            // Some guides describe the loopback of pods here, which connects them to nothing.
            .Where(name => Endings.Contains(Path.GetExtension(name)) && !name.Contains("loopback", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal),
    ];

    /// <returns>The programs that a network names; none when its file is damaged, for which the Node is not Ready.</returns>
    public static string[] PluginsOf(string name, MachineFiles files) =>
        Values(name, files, plugin => [plugin["type"], plugin["ipam"]?["type"]]);

    /// <returns>The files by which a network trusts the etcd that has its data, as Calico names them.</returns>
    public static string[] EtcdAuthoritiesOf(string name, MachineFiles files) =>
        Values(name, files, plugin => [plugin["etcd_ca_cert_file"]]);

    private static string[] Values(string name, MachineFiles files, Func<JsonNode, JsonNode?[]> of)
    {
        try
        {
            var network = JsonNode.Parse(files.Read(Folder + name) ?? "{}");
            JsonNode?[] plugins = [network, .. network?["plugins"]?.AsArray() ?? []];
            return [.. plugins.OfType<JsonNode>().SelectMany(of).Select(value => (string?)value ?? "").Where(value => value.Length > 0)];
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or ArgumentException)
        {
            return [];
        }
    }
}
