using System.Text;
using System.Text.RegularExpressions;
using Daytwo.AgentApi.Rebuilding;

namespace Daytwo.Bootstrap.Rebuilding;

/// <summary>Reads settings from the files of a sealed copy, whether they are flags, variables or lines of a configuration file.</summary>
/// <remarks>No machine has the files yet, so values that a script or systemd computes stay as they are written.</remarks>
internal static partial class CopySettings
{
    /// <summary>The addresses without which etcd, kube-apiserver or kubelet does not start.</summary>
    public static IEnumerable<string> BoundAddresses(SavedMachine saved) =>
        Values(saved, Binding()).Select(value => HostOf(value) ?? value);

    /// <summary>The URLs at which other members would reach its etcd.</summary>
    public static string[] Peers(SavedMachine saved) => [.. Values(saved, Peer())];

    /// <returns>Null when it is no URL.</returns>
    public static string? HostOf(string url) =>
        Uri.TryCreate(url, UriKind.Absolute, out var parsed) && parsed.Host.Length > 0 ? parsed.IdnHost : null;

    private static IEnumerable<string> Values(SavedMachine saved, Regex setting) =>
        from file in saved.Files
        from line in Encoding.UTF8.GetString(file.Content ?? []).Split('\n', StringSplitOptions.TrimEntries)
        where !line.StartsWith('#')
        from match in setting.Matches(line)
        from value in match.Groups["value"].Value.Split(',')
        select value;

    [GeneratedRegex("""(?:listen[-_]\w+[-_]urls|--bind-address|--node-ip)["']?[=:\s]+["']?(?<value>[^\s"']+)""", RegexOptions.IgnoreCase)]
    private static partial Regex Binding();

    [GeneratedRegex("""initial[-_]advertise[-_]peer[-_]urls["']?[=:\s]+["']?(?<value>[^\s"']+)""", RegexOptions.IgnoreCase)]
    private static partial Regex Peer();
}
