using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Keys;
using Daytwo.Kubernetes.Encryption;

namespace Daytwo.Agent.Procedures.KeyRotation;

/// <summary>An EncryptionConfiguration, and beside it the ring of retired keys. A key's id is its name.</summary>
/// <remarks>
/// Guarantee: a key leaves the configuration only for the ring. Entries that a KMS plugin encrypts stay as they are, and so do those that
/// exempt other resources than Secrets from encryption.
/// </remarks>
internal sealed class EncryptionFiles : IKeyFiles
{
    public const string Encrypted = "k8s:enc:";

    private readonly MachineFiles _files;
    private readonly EncryptionEntry[] _entries;
    private readonly EncryptionEntry[] _rotated;

    /// <param name="path">Where it is missing, everything is stored as plain text.</param>
    public EncryptionFiles(MachineFiles files, string path)
    {
        (_files, ActiveFile, _entries) = (files, path, EncryptionDocument.Read(files, path).Entries);
        if (EntryOf("", "secrets") is null)
        {
            _entries = [.. _entries, new EncryptionEntry(["secrets"], [EncryptionProvider.PlainText])];
        }

        var secrets = EntryOf("", "secrets");
        _rotated = [.. _entries.Where(entry => entry.First.HasKey || (entry.First == EncryptionProvider.PlainText && entry == secrets))];
    }

    public string ActiveFile { get; }

    public KeyMaterial Active => new(First.Id, First.Json);

    public IReadOnlyList<string> Trusted => [.. _rotated.SelectMany(entry => entry.Providers).Select(provider => provider.Id).Distinct()];

    /// <summary>The resources that a KMS plugin encrypts.</summary>
    public IReadOnlyList<string> LeftAlone => [.. _entries.Where(entry => entry.First.Kind == "kms").SelectMany(entry => entry.Resources)];

    /// <summary>How the values begin that could not be read after <see cref="Drop"/>.</summary>
    public IReadOnlyList<string> RetiringPrefixes => [.. Retiring.Select(provider => provider.Prefix).Distinct()];

    public RetiredKey[] Retired => [.. Ring.Providers.Select(Describe)];

    private EncryptionProvider First => _rotated.FirstOrDefault()?.First
        ?? throw new HostException($"a KMS plugin encrypts {string.Join(", ", LeftAlone)}: rotate the key in your KMS");

    private IEnumerable<EncryptionProvider> Retiring => _rotated.SelectMany(entry => entry.Providers).Where(IsRetiring);

    private EncryptionDocument Ring => field ??= EncryptionDocument.Read(_files, KeyPaths.RingOf(ActiveFile));

    /// <summary>How the values of a resource should begin: empty for plain text, null when the resource is left alone.</summary>
    public string? PrefixOf(string group, string resource) =>
        EntryOf(group, resource) is { } entry && _rotated.Contains(entry) ? entry.First.Prefix : null;

    public KeyMaterial Generate(DateTimeOffset now)
    {
        var name = string.Create(CultureInfo.InvariantCulture, $"key-{now:yyyyMMdd}-{RandomNumberGenerator.GetHexString(6, lowercase: true)}");
        var key = new JsonObject { ["name"] = name, ["secret"] = Convert.ToBase64String(RandomNumberGenerator.GetBytes(32)) };
        return new KeyMaterial(name, EncryptionProvider.Of(First.HasKey ? First.Kind : "secretbox", key).Json);
    }

    public Dictionary<string, string> Trust(KeyMaterial key) => Change(all =>
        all.Any(had => had.Id == key.Id) ? all : [all[0], .. EncryptionProvider.Parse(key.Secret), .. all[1..]]);

    /// <summary>On the way back, an entry that never had the key returns to the one that it had before.</summary>
    public Dictionary<string, string> Use(KeyMaterial key) => Active.Id == key.Id
        ? []
        : Change(all => all
            .OrderBy(provider => provider.Id != key.Id)
            .ThenBy(provider => provider == all[0] && all.All(had => had.Id != key.Id)));

    /// <summary>Retires every key that encrypts nothing, also those of earlier rotations.</summary>
    public Dictionary<string, string> Drop(string id, DateTimeOffset now) => !Retiring.Any()
        ? []
        : new(Change(all => all.Where(provider => !IsRetiring(provider))))
        {
            [KeyPaths.RingOf(ActiveFile)] = RingText(
                [.. Retiring.Union(Ring.Providers)], name => Retiring.Any(provider => provider.Id == name) ? now : RetiredAt(name)),
        };

    /// <summary>Lets the apiserver read what retired keys encrypted, as in a restored snapshot.</summary>
    public Dictionary<string, string> Recall() => Ring.Providers.Any() ? Change(all => all.Union(Ring.Providers)) : [];

    /// <summary>Deletes the retired keys that no snapshot needs, given the time of the oldest one.</summary>
    public Dictionary<string, string> Prune(DateTimeOffset oldestSnapshot)
    {
        EncryptionProvider[] kept = [.. Ring.Providers.Where(provider => Describe(provider).MayBeNeededBy(oldestSnapshot))];
        return kept.Length == Ring.Providers.Count() ? [] : new() { [KeyPaths.RingOf(ActiveFile)] = RingText(kept, RetiredAt) };
    }

    private RetiredKey Describe(EncryptionProvider provider) =>
        new(provider.Id, _entries.Any(entry => entry.Providers.Contains(provider)) ? null : RetiredAt(provider.Id));

    /// <summary>For a key that the ring has no time for, that of the ring's last change is late enough.</summary>
    private DateTimeOffset RetiredAt(string name) =>
        Ring.RetiredAt.TryGetValue(name, out var time) ? time : File.GetLastWriteTimeUtc(_files.Locate(KeyPaths.RingOf(ActiveFile)));

    private static string RingText(EncryptionProvider[] keys, Func<string, DateTimeOffset> retiredAt) =>
        new EncryptionDocument(keys.Length == 0 ? [] : [new EncryptionEntry(["*.*"], keys)])
        {
            RetiredAt = keys.Select(key => key.Id).Distinct().ToDictionary(name => name, retiredAt),
        }.ToJson();

    private bool IsRetiring(EncryptionProvider provider) =>
        provider.HasKey && _rotated.All(entry => entry.First.Prefix != provider.Prefix);

    /// <summary>The first entry that matches counts.</summary>
    private EncryptionEntry? EntryOf(string group, string resource) =>
        _entries.FirstOrDefault(entry => EncryptionConfiguration.Covers(entry.Resources, group, resource));

    private Dictionary<string, string> Change(Func<EncryptionProvider[], IEnumerable<EncryptionProvider>> change) => new()
    {
        [ActiveFile] = new EncryptionDocument(
            [.. _entries.Select(entry => _rotated.Contains(entry) ? entry with { Providers = [.. change(entry.Providers)] } : entry)])
            .ToJson(),
    };
}
