using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Daytwo.Kubernetes.Configuration.Kubeconfigs;

/// <summary>One kubeconfig, or several merged into one.</summary>
public sealed record Kubeconfig
{
    /// <summary>The files, for messages.</summary>
    public required string Name { get; init; }

    public string? CurrentContext { get; init; }

    public required IReadOnlyDictionary<string, KubeconfigEntry> Clusters { get; init; }

    public required IReadOnlyDictionary<string, KubeconfigEntry> Users { get; init; }

    public required IReadOnlyDictionary<string, KubeconfigEntry> Contexts { get; init; }

    public bool IsEmpty => Clusters.Count + Users.Count + Contexts.Count == 0;

    /// <summary>
    /// The cluster and the user of the current context. As in client-go, a missing entry or name counts as an empty one.
    /// </summary>
    /// <exception cref="ConfigurationException">A field has the wrong type.</exception>
    public (Located<KubeconfigCluster> Cluster, Located<KubeconfigUser> User) Current()
    {
        var context = Entry(Contexts, CurrentContext).Read(KubeconfigJson.Default.KubeconfigContext).Value;
        return (
            Entry(Clusters, context.Cluster).Read(KubeconfigJson.Default.KubeconfigCluster),
            Entry(Users, context.User).Read(KubeconfigJson.Default.KubeconfigUser));

        KubeconfigEntry Entry(IReadOnlyDictionary<string, KubeconfigEntry> entries, string? name) =>
            entries.GetValueOrDefault(name ?? "", new KubeconfigEntry(null, Name, ""));
    }

    /// <summary>As kubectl merges: the first file that sets something wins.</summary>
    public static Kubeconfig Merge(IReadOnlyList<Kubeconfig> files) => new()
    {
        Name = string.Join(Path.PathSeparator, files.Select(f => f.Name)),
        CurrentContext = files.Select(f => f.CurrentContext).FirstOrDefault(c => c is not null),
        Clusters = First(files.Select(f => f.Clusters)),
        Users = First(files.Select(f => f.Users)),
        Contexts = First(files.Select(f => f.Contexts)),
    };

    private static Dictionary<string, KubeconfigEntry> First(IEnumerable<IReadOnlyDictionary<string, KubeconfigEntry>> maps)
    {
        var merged = new Dictionary<string, KubeconfigEntry>();
        foreach (var (name, entry) in maps.SelectMany(m => m))
        {
            merged.TryAdd(name, entry);
        }

        return merged;
    }
}

/// <summary>A cluster, user or context, not yet read.</summary>
/// <param name="Value">What the file says; null for nothing.</param>
/// <param name="File">The file it stands in.</param>
/// <param name="Place">Where in the file, such as <c>users "admin"</c>.</param>
public sealed record KubeconfigEntry(JsonNode? Value, string File, string Place)
{
    /// <exception cref="ConfigurationException">A field has the wrong type.</exception>
    public Located<T> Read<T>(JsonTypeInfo<T> type) where T : new()
    {
        try
        {
            return new Located<T>(Value is null ? new T() : Value.Deserialize(type)!, File);
        }
        catch (JsonException e)
        {
            throw new ConfigurationException(
                $"the kubeconfig {File}: {Place}{e.Path?.TrimStart('$')} has the wrong type; text that looks like a number or true needs quotes");
        }
    }

    public override string ToString() => $"{Place} of {File}";
}

/// <summary>An entry with the file it came from, which its relative paths refer to.</summary>
public sealed record Located<T>(T Value, string File)
{
    public string Resolve(string path) => Path.GetFullPath(path, Path.GetDirectoryName(Path.GetFullPath(File))!);

    /// <summary>What a field and its <c>…-data</c> twin name, of which the latter wins; null when both are empty.</summary>
    /// <inheritdoc cref="Decode"/>
    public PemSource? Pem(string field, string? data, string? path)
    {
        if (!string.IsNullOrEmpty(data))
        {
            return Decode(data, field + "-data");
        }

        return string.IsNullOrEmpty(path) ? null : PemSource.File(Resolve(path));
    }

    /// <summary>Reads a <c>…-data</c> field, which is base64.</summary>
    /// <exception cref="ConfigurationException">It is not base64; the message does not show it.</exception>
    private PemSource Decode(string data, string field)
    {
        try
        {
            return PemSource.Text($"{field} of {File}", Convert.FromBase64String(data));
        }
        catch (FormatException e)
        {
            var remedy = data.Contains("-----BEGIN", StringComparison.Ordinal)
                ? "it holds PEM text as it is; encode it with \"base64 -w0\""
                : "encode the PEM file with \"base64 -w0\"";
            throw new ConfigurationException(
                $"the kubeconfig {File}: {field} is not base64; {remedy}, or name the file in {field.Replace("-data", "", StringComparison.Ordinal)}",
                e);
        }
    }
}
