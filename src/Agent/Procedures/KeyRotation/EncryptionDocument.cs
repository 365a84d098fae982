using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.Kubernetes.Encryption;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Agent.Procedures.KeyRotation;

/// <summary>An EncryptionConfiguration that a rotation changes and writes. The ring of retired keys is one, too.</summary>
internal sealed record EncryptionDocument(EncryptionEntry[] Entries)
{
    private const string Empty =
        """{"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration", "resources": []}""";

    private static readonly JsonSerializerOptions Readable =
        new() { WriteIndented = true, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>When each key was last retired, by its name. Only the ring has this field; kube-apiserver never reads it.</summary>
    public Dictionary<string, DateTimeOffset> RetiredAt { get; init; } = [];

    public IEnumerable<EncryptionProvider> Providers => Entries.SelectMany(entry => entry.Providers);

    /// <summary>A file that is missing has no entries.</summary>
    public static EncryptionDocument Read(MachineFiles files, string path) => Parse(files.Read(path) ?? Empty, path);

    public static EncryptionDocument Parse(string text, string path)
    {
        try
        {
            var read = EncryptionConfiguration.ReadToRewrite(text, path);
            var entries = read.Entries
                .Select(entry => new EncryptionEntry(entry.Resources, [.. entry.Providers.Select(EncryptionProvider.From)]))
                .ToArray();
            var retiredAt = (read.Documents.SingleOrDefault()?["retiredAt"]?.AsObject() ?? [])
                .ToDictionary(key => key.Key, key => DateTimeOffset.Parse($"{key.Value}", CultureInfo.InvariantCulture));
            return entries.All(entry => entry.Providers.Length > 0)
                ? new EncryptionDocument(entries) { RetiredAt = retiredAt }
                : throw new HostException($"{path} has an entry without providers");
        }
        catch (Exception e) when (e is YamlSyntaxException or InvalidOperationException or FormatException)
        {
            // The parser's message may quote a key.
            throw new HostException($"{path} is not a valid EncryptionConfiguration", e);
        }
    }

    public string ToJson()
    {
        var document = JsonNode.Parse(Empty)!;
        document["resources"] = new JsonArray(
        [
            .. Entries.Select(entry => new JsonObject
            {
                ["resources"] = new JsonArray([.. entry.Resources.Select(name => JsonValue.Create(name))]),
                ["providers"] = new JsonArray([.. entry.Providers.Select(provider => JsonNode.Parse(provider.Json))]),
            }),
        ]);
        foreach (var (name, time) in RetiredAt)
        {
            (document["retiredAt"] ??= new JsonObject())[name] = time.ToString("O", CultureInfo.InvariantCulture);
        }

        return document.ToJsonString(Readable) + "\n";
    }
}

internal sealed record EncryptionEntry(string[] Resources, EncryptionProvider[] Providers)
{
    public EncryptionProvider First => Providers[0];
}

/// <summary>A provider with at most one key. kube-apiserver takes the same cipher any number of times.</summary>
internal sealed record EncryptionProvider(string Kind, string Id, string Json)
{
    public static EncryptionProvider PlainText { get; } = new(KeyFacts.PlainText, KeyFacts.PlainText, """{"identity":{}}""");

    public bool HasKey => EncryptionConfiguration.Ciphers.Contains(Kind);

    public string Prefix => HasKey ? $"{EncryptionFiles.Encrypted}{Kind}:v1:{Id}:" : "";

    public static EncryptionProvider Of(string cipher, JsonNode key) => new(
        cipher, $"{key["name"]}", new JsonObject { [cipher] = new JsonObject { ["keys"] = new JsonArray(key.DeepClone()) } }.ToJsonString());

    public static IEnumerable<EncryptionProvider> Parse(string json) => EncryptionConfiguration.ReadProvider(json).Select(From);

    public static EncryptionProvider From(ConfiguredProvider provider) => provider switch
    {
        { Kind: KeyFacts.PlainText } => PlainText,
        { HasKey: true, Settings: { } key } => Of(provider.Kind, key),
        _ => new EncryptionProvider(provider.Kind, provider.Kind, provider.Item.ToJsonString()),
    };

    public override string ToString() => Id;
}
