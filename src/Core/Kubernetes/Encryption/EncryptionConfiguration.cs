using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Kubernetes.Encryption;

/// <summary>Reads the file that <c>--encryption-provider-config</c> of kube-apiserver names.</summary>
public sealed class EncryptionConfiguration
{
    private EncryptionConfiguration(IEnumerable<JsonNode?> documents, bool isStrict)
    {
        Documents = [.. Objects(documents, isStrict)];
        Entries =
        [
            .. from document in Documents
               from entry in Objects(Items(document, "resources", isStrict), isStrict)
               select ReadEntry(entry, isStrict),
        ];
    }

    /// <summary>The providers whose keys are in the file.</summary>
    public static IReadOnlyList<string> Ciphers { get; } = ["aescbc", "aesgcm", "secretbox"];

    public JsonObject[] Documents { get; }

    /// <summary>For a resource, the first entry that <see cref="Covers"/> it encrypts.</summary>
    public ConfiguredEntry[] Entries { get; }

    public IEnumerable<ConfiguredProvider> Providers => Entries.SelectMany(entry => entry.Providers);

    /// <summary>Reads any number of documents and skips parts of the wrong shape, since every key that is found may help.</summary>
    /// <param name="name">What the text is called in messages, such as its file.</param>
    /// <exception cref="FormatException">No document has the right kind.</exception>
    public static EncryptionConfiguration ReadToDecrypt(string yaml, string name)
    {
        var read = new EncryptionConfiguration(YamlReader.ReadAll(yaml, name), isStrict: false);
        // kube-apiserver still takes the kind's first name, and well-known guides write it.
        if (!read.Documents.Any(document => document["kind"]?.ToString() is "EncryptionConfiguration" or "EncryptionConfig"))
        {
            throw new FormatException("it is not an EncryptionConfiguration; kube-apiserver's --encryption-provider-config names that file");
        }

        return read;
    }

    /// <summary>Reads one document and refuses parts of the wrong shape, since writing it back would lose them.</summary>
    /// <exception cref="InvalidOperationException">It is not one document, or a part has the wrong shape.</exception>
    public static EncryptionConfiguration ReadToRewrite(string yaml, string name) =>
        new([YamlReader.ReadAll(yaml, name).Single()], isStrict: true);

    /// <summary>Reads one item of <c>providers</c> as <see cref="ReadToRewrite"/> does.</summary>
    public static IEnumerable<ConfiguredProvider> ReadProvider(string json) => Split(JsonNode.Parse(json)!.AsObject(), isStrict: true);

    /// <summary>Whether the names in an entry's <c>resources</c> include a resource.</summary>
    public static bool Covers(IEnumerable<string> names, string group, string resource) =>
        names.Any(name => name == "*.*" || name == "*." + group || IsNameOf(name, group, resource));

    /// <summary>What decrypts a resource. Entries that name it add up, and a wildcard counts only where none does.</summary>
    /// <returns>Null when no entry covers it, so that only plain text can be read.</returns>
    public static ConfiguredProvider[]? ProvidersOf(IReadOnlyList<ConfiguredEntry> entries, string group, string resource)
    {
        var naming = entries.Where(entry => entry.Resources.Any(name => IsNameOf(name, group, resource))).ToArray();
        if (naming.Length > 0)
        {
            return [.. naming.SelectMany(entry => entry.Providers)];
        }

        return entries.FirstOrDefault(entry => Covers(entry.Resources, group, resource))?.Providers;
    }

    private static bool IsNameOf(string name, string group, string resource) =>
        name == $"{resource}.{group}" || (group.Length == 0 && name == resource);

    private static ConfiguredEntry ReadEntry(JsonObject entry, bool isStrict) => new(
        [.. Items(entry, "resources", isStrict).OfType<JsonNode>().Select(name => name.ToString())],
        [.. Objects(Items(entry, "providers", isStrict), isStrict).SelectMany(item => Split(item, isStrict))]);

    private static IEnumerable<ConfiguredProvider> Split(JsonObject item, bool isStrict)
    {
        KeyValuePair<string, JsonNode?>[] kinds = isStrict ? [item.Single(kind => kind.Value is not null)] : [.. item];
        foreach (var (kind, settings) in kinds)
        {
            if (!Ciphers.Contains(kind))
            {
                yield return new ConfiguredProvider(kind, settings as JsonObject, item);
                continue;
            }

            foreach (var key in Objects(Items(settings, "keys", isStrict), isStrict))
            {
                yield return new ConfiguredProvider(kind, key, item);
            }
        }
    }

    private static JsonArray Items(JsonNode? parent, string field, bool isStrict)
    {
        if (isStrict)
        {
            return parent?[field]?.AsArray() ?? [];
        }

        return parent is JsonObject map && map[field] is JsonArray list ? list : [];
    }

    private static IEnumerable<JsonObject> Objects(IEnumerable<JsonNode?> nodes, bool isStrict) =>
        isStrict ? nodes.OfType<JsonNode>().Select(node => node.AsObject()) : nodes.OfType<JsonObject>();
}

/// <summary>An item of <c>resources</c>. Its first provider encrypts, and all of them decrypt.</summary>
public sealed record ConfiguredEntry(string[] Resources, ConfiguredProvider[] Providers);

/// <summary>One key of a cipher, or a provider without keys.</summary>
/// <param name="Kind">Such as <c>aescbc</c>, <c>kms</c> or <c>identity</c>.</param>
/// <param name="Settings">For a cipher, the key with its name and secret.</param>
/// <param name="Item">The item of <c>providers</c> that it is from.</param>
public sealed record ConfiguredProvider(string Kind, JsonObject? Settings, JsonObject Item)
{
    public bool HasKey => EncryptionConfiguration.Ciphers.Contains(Kind);

    /// <summary>Of the key or the KMS plugin.</summary>
    public string Name => $"{Settings?["name"]}";

    public bool IsPlugin(string? name) => Kind == "kms" && Settings is not null && Name == name;

    /// <summary>Leaves the secret out.</summary>
    public override string ToString() => $"{Name} ({Kind})";
}
