using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Streams;

namespace Daytwo.Kubernetes.Configuration.Kubeconfigs;

/// <summary>Reads a kubeconfig file.</summary>
public static class KubeconfigFile
{
    private const int MaxBytes = 16 << 20;

    /// <exception cref="ConfigurationException">It cannot be read or is not a kubeconfig.</exception>
    public static Kubeconfig Read(string path)
    {
        try
        {
            using var file = File.OpenRead(path);
            return Parse(new SizeLimit("it", MaxBytes, "check that it is the right file").ReadText(file), path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ConfigurationException($"cannot read the kubeconfig {path}: {e.Message}", e);
        }
    }

    public static Kubeconfig Parse(string text, string path)
    {
        var body = ParseBody(text, path);
        return new Kubeconfig
        {
            Name = path,
            CurrentContext = string.IsNullOrEmpty(body.CurrentContext) ? null : body.CurrentContext,
            Clusters = ByName(path, "clusters", body.Clusters, e => e.Cluster),
            Users = ByName(path, "users", body.Users, e => e.User),
            Contexts = ByName(path, "contexts", body.Contexts, e => e.Context),
        };
    }

    /// <summary>An empty file is an empty kubeconfig, as <c>touch</c> leaves it.</summary>
    private static KubeconfigBody ParseBody(string text, string path)
    {
        try
        {
            // kubectl reads the first document, and ignores the others.
            var first = YamlReader.ReadAll(text, path) is [var document, ..] ? document : null;
            return first.Deserialize(KubeconfigJson.Default.KubeconfigBody) ?? new KubeconfigBody();
        }
        catch (YamlSyntaxException e)
        {
            throw new ConfigurationException($"the kubeconfig is not YAML: {e.Message}", e);
        }
        catch (JsonException e)
        {
            throw new ConfigurationException($"{path} is not a kubeconfig: {e.Path ?? "it"} has the wrong type", e);
        }
    }

    private static Dictionary<string, KubeconfigEntry> ByName(
        string path, string list, IReadOnlyList<KubeconfigBody.NamedEntry?>? entries, Func<KubeconfigBody.NamedEntry, JsonNode?> value)
    {
        var byName = new Dictionary<string, KubeconfigEntry>();
        foreach (var entry in entries ?? [])
        {
            if (entry is not null)
            {
                var name = entry.Name?.ToString() ?? "";
                byName.TryAdd(name, new KubeconfigEntry(value(entry), path, $"{list} \"{name}\""));
            }
        }

        return byName;
    }
}
