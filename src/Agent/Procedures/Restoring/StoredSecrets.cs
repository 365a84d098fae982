using System.Text;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;
using Daytwo.Kubernetes.Encryption;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>Finds out whether a kube-apiserver could read Secrets and other objects as etcd has them.</summary>
internal sealed class StoredSecrets
{
    private const string Name = "EncryptionConfiguration";

    /// <summary>More than the start of an encrypted value, with the longest name of a key.</summary>
    private const int MaxPrefixLength = 300;

    private readonly ConfiguredEntry[] _entries = [];

    /// <param name="configuration">An EncryptionConfiguration, YAML; null for none.</param>
    /// <exception cref="HostException">It is not valid.</exception>
    public StoredSecrets(string? configuration)
    {
        if (configuration is null)
        {
            return;
        }

        try
        {
            var read = EncryptionConfiguration.ReadToDecrypt(configuration, Name);
            // It throws for a key that is not valid.
            _ = StorageKeys.Of(read.Providers);
            _entries = read.Entries;
        }
        catch (Exception e) when (e is FormatException or YamlSyntaxException or InvalidOperationException)
        {
            // The parser's message may quote a key.
            throw new HostException("the file of kube-apiserver's --encryption-provider-config is not a valid EncryptionConfiguration", e);
        }
    }

    /// <summary>The provider and the name of the key that encrypted a value; null for plain text.</summary>
    public static (string Provider, string Key)? EncryptionOf(ReadOnlySpan<byte> value)
    {
        if (!value.StartsWith("k8s:enc:"u8))
        {
            return null;
        }

        return Encoding.Latin1.GetString(value[..Math.Min(value.Length, MaxPrefixLength)]).Split(':', 6) switch
        {
            [_, _, var provider, _, var key, _] => (provider, key),
            _ => ("unknown", "unknown"),
        };
    }

    /// <summary>How Secrets that can be read are stored, in a few words.</summary>
    public static string Describe(IEnumerable<StoredSample> secrets)
    {
        var ways = secrets.Select(secret => EncryptionOf(secret.Value) switch
        {
            null => "are not encrypted",
            ("kms", var plugin) => $"are encrypted by the KMS plugin {plugin}, which was not asked",
            var (provider, key) => $"can be decrypted with {key} ({provider})",
        }).Order(StringComparer.Ordinal).ToArray();
        return ways.Length == 0 ? "it has no Secrets" : "its Secrets " + string.Join(", or ", ways);
    }

    /// <returns>What kube-apiserver lacks to read a value, such as "the key key1 (aesgcm)"; null when it can read it.</returns>
    public string? Missing(StoredSample sample)
    {
        var providers = ProvidersOf(sample.Resource);
        switch (EncryptionOf(sample.Value))
        {
            case null:
                return providers is null || providers.Any(provider => provider.Kind == "identity")
                    ? null
                    : "the provider 'identity' for plain text";
            case ("kms", var plugin):
                return providers?.Any(provider => provider.IsPlugin(plugin)) == true ? null : $"the KMS plugin {plugin}";
            case var (cipher, name):
                if (Opens(StorageKeys.Of(providers ?? []), sample))
                {
                    return null;
                }

                var hasNamesake = providers?.Any(provider => provider.Kind == cipher && provider.Name == name);
                return hasNamesake == true ? $"another key named {name} ({cipher}) than the present one" : $"the key {name} ({cipher})";
        }
    }

    private ConfiguredProvider[]? ProvidersOf(StoredResource? resource) => resource is null
        ? [.. _entries.SelectMany(entry => entry.Providers)]
        : EncryptionConfiguration.ProvidersOf(_entries, resource.Group, resource.Plural);

    private static bool Opens(StorageKeys keys, StoredSample sample)
    {
        try
        {
            keys.Open(sample.Key, sample.Value);
            return true;
        }
        catch (SealedValueException)
        {
            return false;
        }
    }
}
