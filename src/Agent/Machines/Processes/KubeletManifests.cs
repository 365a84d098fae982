using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Pods;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Machines.Processes;

/// <summary>Finds the folder whose manifests a kubelet runs.</summary>
internal static class KubeletManifests
{
    /// <param name="kubelet">Null when the machine has none.</param>
    /// <returns>Null without such a folder. A kubelet that is not root's runs nothing that counts.</returns>
    public static ManifestFolder? Of(ServiceProcess? kubelet, MachineFiles files)
    {
        if (kubelet is not { Owner.IsRoot: true })
        {
            return null;
        }

        var folder = kubelet.Flags.GetValueOrDefault("pod-manifest-path") ?? Setting("staticPodPath", kubelet, files);
        if (string.IsNullOrEmpty(folder))
        {
            return null;
        }

        var configuration = Path.GetFullPath(kubelet.Flags.GetValueOrDefault("config", "/"), "/");
        var whole = Path.GetFullPath(folder, Path.GetDirectoryName(configuration) ?? "/").TrimEnd('/');
        return new ManifestFolder(whole, Setting("podLogsDir", kubelet, files) ?? "/var/log/pods", files);
    }

    /// <summary>A field of kubelet's configuration. The last of its drop-ins wins.</summary>
    public static string? Setting(string field, ServiceProcess kubelet, MachineFiles files)
    {
        var dropIns = kubelet.Flags.GetValueOrDefault("config-dir") is ['/', ..] folder && files.HasFolder(folder)
            ? Directory.GetFiles(files.Locate(folder), "*.conf").Select(file => $"{folder}/{Path.GetFileName(file)}")
            : [];
        var lastFirst = dropIns.OrderDescending(StringComparer.Ordinal).Append(kubelet.Flags.GetValueOrDefault("config")).OfType<string>();
        return lastFirst.Select(path => Field(field, path, files)).FirstOrDefault(value => value is not null);
    }

    private static string? Field(string field, string path, MachineFiles files)
    {
        try
        {
            return ProgramConfiguration.Field(field, new Dictionary<string, string> { ["config"] = path }, files.Read);
        }
        catch (HostException)
        {
            // A running kubelet has read the file before it was damaged, and its pods must still be found.
            var line = (files.Read(path) ?? "").Split('\n').FirstOrDefault(line => line.StartsWith(field + ":", StringComparison.Ordinal));
            return line?[(field.Length + 1)..].Trim().Trim('"', '\'');
        }
    }
}
