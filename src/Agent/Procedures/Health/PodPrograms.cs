using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Plugins;
using Daytwo.Agent.Machines.Processes;

namespace Daytwo.Agent.Procedures.Health;

/// <summary>The programs that containerd runs for each new pod. A Node stays Ready without them.</summary>
/// <remarks>Where the configuration leaves a doubt about which they are, nothing is missed.</remarks>
internal static partial class PodPrograms
{
    private static readonly string[] Runtime = ["containerd-shim-runc-v2", "runc"];

    /// <summary>The defaults of containerd's own builds and of those of distributions.</summary>
    private static readonly string[] PluginFolders = ["/opt/cni/bin", "/usr/lib/cni", "/usr/libexec/cni"];

    /// <returns>A sentence about the first one that is missing; null when none is.</returns>
    public static string? Fault(ServiceProcess containerd, MachineFiles files)
    {
        var missing = Needed(containerd, files).FirstOrDefault(program => program.Path is null).Name;
        return missing is null ? null : $"containerd cannot start pods: {missing} is missing or not executable. Install it again";
    }

    /// <returns>What a person calls each, and its file; that is null when it is missing.</returns>
    public static IEnumerable<(string Name, string? Path)> Needed(ServiceProcess containerd, MachineFiles files)
    {
        var settings = Settings(containerd, files);
        return OfRuntime(containerd, settings, files).Concat(Plugins(settings, files));
    }

    private static IEnumerable<(string, string?)> OfRuntime(ServiceProcess containerd, ILookup<string, string> settings, MachineFiles files)
    {
        var isAnother = settings["default_runtime_name"].Any(name => name != "runc")
            || settings["runtime_type"].Any(type => type != "io.containerd.runc.v2")
            || settings.Contains("BinaryName")
            || settings.Contains("runtime_path");
        if (isAnother || containerd.SearchPath is not [_, ..] path)
        {
            return [];
        }

        string[] folders = [.. path, Path.GetDirectoryName(containerd.Program) ?? "/", "/opt/containerd/bin"];
        return Runtime.Select(program => (program, Find(folders, program, files)));
    }

    private static IEnumerable<(string, string?)> Plugins(ILookup<string, string> settings, MachineFiles files)
    {
        var isElsewhere = settings["conf_dir"].Any(folder => folder.TrimEnd('/') + "/" != PodNetworks.Folder);
        if (isElsewhere || PodNetworks.Of(files) is not [var network, ..])
        {
            return [];
        }

        string[] folders = [.. settings["bin_dir"], .. settings["bin_dirs"], .. PluginFolders];
        return PodNetworks.PluginsOf(network, files).Select(plugin => ($"the CNI plugin {plugin}", Find(folders, plugin, files)));
    }

    private static string? Find(string[] folders, string program, MachineFiles files) =>
        folders.Select(folder => $"{folder}/{program}").FirstOrDefault(files.IsExecutable);

    /// <summary>The texts of the configuration and of what it imports, by their keys and whatever their tables.</summary>
    private static ILookup<string, string> Settings(ServiceProcess containerd, MachineFiles files)
    {
        var path = containerd.Flags.GetValueOrDefault("config", "/etc/containerd/config.toml");
        var own = Read(files.Locate(path));
        var imported = own.Where(setting => setting.Key == "imports")
            .Select(setting => files.Locate(Path.Combine(Path.GetDirectoryName(path) ?? "/", setting.Value)))
            .Where(pattern => Directory.Exists(Path.GetDirectoryName(pattern)))
            .SelectMany(pattern => Directory.GetFiles(Path.GetDirectoryName(pattern)!, Path.GetFileName(pattern)))
            .SelectMany(Read);
        return own.Concat(imported).ToLookup(setting => setting.Key, setting => setting.Value, StringComparer.Ordinal);

        (string Key, string Value)[] Read(string file) =>
        [
            .. from setting in Setting().Matches(containerd.Owner.Read(file))
            from text in Quoted().Matches(setting.Groups["value"].Value)
            where text.Groups["text"].Length > 0
            select (setting.Groups["key"].Value, text.Groups["text"].Value),
        ];
    }

    [GeneratedRegex(@"^[^#=\n]*?(?<key>\w+)[ \t]*=[ \t]*(?<value>\[[^\]]*\]|.*)", RegexOptions.Multiline)]
    private static partial Regex Setting();

    [GeneratedRegex("""["'](?<text>[^"']*)["']""")]
    private static partial Regex Quoted();
}
