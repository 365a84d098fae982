using System.Text.Json.Nodes;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Units;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Agent.Machines.Processes;

/// <summary>What etcd takes from its environment and its configuration file, as the flags that say the same.</summary>
internal static class EtcdSettings
{
    private const string Prefix = "ETCD_";

    /// <summary>The sections of the file whose fields have flags of their own.</summary>
    private static readonly (string Section, string Flag)[] Sections = [("client-transport-security", ""), ("peer-transport-security", "peer-")];

    /// <summary>The flags with which a service starts etcd, whether it runs or not.</summary>
    public static Dictionary<string, string> Flags(ServiceStart start, MachineFiles files) => ProgramFlags.Parse(Arguments(
        [.. start.Words.Skip(1)],
        string.Join('\0', start.Variables.Select(variable => $"{variable.Key}={variable.Value}")),
        path => files.Read(path) ?? ""));

    /// <summary>The variables that say the same as a flag. etcd refuses to start with one, unless it has a configuration file.</summary>
    public static IEnumerable<string> Conflicts(ServiceStart start)
    {
        var flags = ProgramFlags.Parse([.. start.Words.Skip(1)]);
        if (flags.ContainsKey("config-file") || start.Variables.ContainsKey(Prefix + "CONFIG_FILE"))
        {
            return [];
        }

        return flags.Keys.Select(flag => Prefix + flag.ToUpperInvariant().Replace('-', '_')).Where(start.Variables.ContainsKey);
    }

    /// <param name="arguments">Of the process. They win over its environment.</param>
    /// <param name="environment">Of the process, as in <c>/proc/PID/environ</c>.</param>
    /// <param name="read">Reads a file; empty when that is not possible.</param>
    public static string[] Arguments(string[] arguments, string environment, Func<string, string> read)
    {
        string[] all =
        [
            .. environment.Split('\0')
                .Where(variable => variable.StartsWith(Prefix, StringComparison.Ordinal) && variable.Contains('='))
                .Select(variable => variable.Split('=', 2))
                .Select(pair => $"--{pair[0][Prefix.Length..].ToLowerInvariant().Replace('_', '-')}={pair[1]}"),
            .. arguments,
        ];
        if (ProgramFlags.Parse(all).GetValueOrDefault("config-file") is not { Length: > 0 } path)
        {
            return all;
        }

        // With a file it ignores everything else. Where that cannot be read, the rest is all that is known.
        return Fields(path, read(path)).ToArray() is [_, ..] fields ? ["--config-file=" + path, .. fields] : all;
    }

    private static IEnumerable<string> Fields(string path, string text)
    {
        var file = Read(path, text);
        return Values(file, "").Concat(Sections.SelectMany(known => file[known.Section] is JsonObject section ? Values(section, known.Flag) : []));
    }

    private static IEnumerable<string> Values(JsonObject section, string prefix) =>
        section.Where(field => field.Value is JsonValue).Select(field => $"--{prefix}{field.Key}={field.Value}");

    private static JsonObject Read(string path, string text)
    {
        try
        {
            return YamlReader.ReadAll(text, path) is [JsonObject document, ..] ? document : [];
        }
        catch (YamlSyntaxException)
        {
            // etcd would not start with it either, so it has read another one.
            return [];
        }
    }
}
