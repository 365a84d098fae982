using System.Security.Cryptography;
using System.Text;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Hosts.Restoring;

/// <summary>Finds out whether a kube-apiserver could decrypt a Secret as etcd has it: <c>k8s:enc:PROVIDER:v1:KEY:…</c></summary>
/// <remarks>Only the first characters are decrypted, which are the same in every object.</remarks>
internal static class StoredSecrets
{
    private const string Prefix = "k8s:enc:";

    /// <summary>What kube-apiserver writes before an object.</summary>
    private static readonly byte[] Magic = "k8s\0"u8.ToArray();

    /// <param name="configuration">An EncryptionConfiguration, YAML; null for none.</param>
    /// <returns>How Secrets can be read, in a few words.</returns>
    /// <exception cref="HostException">They cannot.</exception>
    public static string Check(ReadOnlySpan<byte> value, string? configuration)
    {
        if (!value.StartsWith("k8s:enc:"u8))
        {
            return "its Secrets are not encrypted";
        }

        // The provider, its version, the key, and what is encrypted.
        var text = Encoding.Latin1.GetString(value[Prefix.Length..Math.Min(value.Length, 300)]).Split(':', 4);
        if (text is not [var provider, _, var name, _])
        {
            throw new HostException("the Secrets of the snapshot are encrypted in a way that is unknown here");
        }

        if (provider == "kms")
        {
            return $"its Secrets are encrypted by the KMS plugin {name}, which was not asked";
        }

        var content = value[(Prefix.Length + text.Take(3).Sum(part => part.Length + 1))..];
        return Keys(configuration, provider, name) is not { Count: > 0 } keys
                ? throw new HostException($"the Secrets of the snapshot are encrypted with the key {name} ({provider}), which this machine does not have: add it to kube-apiserver's --encryption-provider-config, or they are lost with the cluster")
            : !Opens(provider, keys, content)
                ? throw new HostException($"the Secrets of the snapshot are encrypted with another key {name} ({provider}) than this machine has")
            : $"its Secrets can be decrypted with {name} ({provider})";
    }

    private static bool Opens(string provider, List<byte[]> keys, ReadOnlySpan<byte> content)
    {
        foreach (var key in keys)
        {
            if (Start(provider, key, content) is { } start && start.AsSpan().SequenceEqual(Magic))
            {
                return true;
            }
        }

        return false;
    }

    private static List<byte[]> Keys(string? configuration, string provider, string name) =>
    [
        .. from document in configuration is null ? [] : YamlReader.ReadAll(configuration, "EncryptionConfiguration")
           from resource in document["resources"]?.AsArray() ?? []
           from one in resource!["providers"]?.AsArray() ?? []
           from key in one![provider]?["keys"]?.AsArray() ?? []
           where (string?)key!["name"] == name
           select Convert.FromBase64String((string)key!["secret"]!),
    ];

    /// <summary>The first characters of what is encrypted; null for an unknown provider.</summary>
    private static byte[]? Start(string provider, byte[] key, ReadOnlySpan<byte> content) => provider switch
    {
        // A nonce of 24 bytes, a tag of 16.
        "secretbox" when content.Length >= 44 => Combine(content[40..44], XSalsa20.Start(key, content[..24]).AsSpan(32, 4)),
        // A nonce of 12 bytes; the first block is counted as 2.
        "aesgcm" when content.Length >= 16 => Combine(content[12..16], Encrypt(key, [.. content[..12], 0, 0, 0, 2])),
        // The vector, then blocks.
        "aescbc" when content.Length >= 32 => Combine(content[..4], Decrypt(key, content[16..32])),
        _ => null,
    };

    private static byte[] Combine(ReadOnlySpan<byte> one, ReadOnlySpan<byte> other)
    {
        var combined = new byte[Magic.Length];
        for (var i = 0; i < combined.Length; i++)
        {
            combined[i] = (byte)(one[i] ^ other[i]);
        }

        return combined;
    }

    private static byte[] Encrypt(byte[] key, ReadOnlySpan<byte> block)
    {
        using var aes = Aes.Create();
        aes.Key = key;
        return aes.EncryptEcb(block, PaddingMode.None);
    }

    private static byte[] Decrypt(byte[] key, ReadOnlySpan<byte> block)
    {
        using var aes = Aes.Create();
        aes.Key = key;
        return aes.DecryptEcb(block, PaddingMode.None);
    }
}
