using System.Text.Json.Nodes;
using Daytwo.AgentApi;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Agent.Machines.Processes;

/// <summary>The file that a program of Kubernetes gets with <c>--config</c>.</summary>
internal static class ProgramConfiguration
{
    /// <param name="name">With dots between the levels.</param>
    /// <param name="read">Reads a file; null when it is missing.</param>
    /// <returns>Null when there is no such value.</returns>
    /// <exception cref="HostException">The file is not valid YAML.</exception>
    public static string? Field(string name, IReadOnlyDictionary<string, string> flags, Func<string, string?> read)
    {
        if (flags.GetValueOrDefault("config") is not { } path || read(path) is not { } text)
        {
            return null;
        }

        try
        {
            var document = YamlReader.ReadAll(text, path) is [var first, ..] ? first : null;
            return (name.Split('.').Aggregate(document, (node, step) => (node as JsonObject)?[step]) as JsonValue)?.ToString();
        }
        catch (YamlSyntaxException e)
        {
            throw new HostException(e.Message, e);
        }
    }
}
