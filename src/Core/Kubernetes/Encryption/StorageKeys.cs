using System.Text;

namespace Daytwo.Kubernetes.Encryption;

/// <summary>The keys of an EncryptionConfiguration, by which kube-apiserver encrypts Secrets and other objects in etcd.</summary>
public sealed class StorageKeys
{
    private const string Prefix = "k8s:enc:";

    private readonly IReadOnlyList<(string Provider, string Name, byte[] Secret)> _keys;

    private StorageKeys(IReadOnlyList<(string Provider, string Name, byte[] Secret)> keys) => _keys = keys;

    /// <summary>No keys: only what is not encrypted can be read.</summary>
    public static StorageKeys None { get; } = new([]);

    /// <summary>Reads the file that <c>--encryption-provider-config</c> of kube-apiserver names.</summary>
    /// <param name="name">What the text is called in messages, such as its file.</param>
    /// <exception cref="FormatException">It is no such file, or a key in it is none. Keys are not in the message.</exception>
    public static StorageKeys Parse(string yaml, string name) => Of(EncryptionConfiguration.ReadToDecrypt(yaml, name).Providers);

    /// <exception cref="FormatException">A secret is not valid.</exception>
    public static StorageKeys Of(IEnumerable<ConfiguredProvider> providers)
    {
        return new StorageKeys(
        [
            .. from key in providers
               where key.HasKey
               select (key.Kind, key.Name, Secret(key.Kind, key.Name, key.Settings!["secret"]?.ToString())),
        ]);
    }

    /// <summary>The value as it was before it was encrypted, if it was.</summary>
    /// <param name="key">The value's key in etcd, which some ciphers vouch for.</param>
    /// <exception cref="SealedValueException">None of the keys opens it.</exception>
    public ReadOnlyMemory<byte> Open(string key, ReadOnlyMemory<byte> value)
    {
        if (!value.Span.StartsWith("k8s:enc:"u8))
        {
            return value;
        }

        // The provider, the version of its format, the name of the key, and what is encrypted.
        var text = Encoding.UTF8.GetString(value.Span[Prefix.Length..Math.Min(value.Length, 300)]).Split(':', 4);
        if (text is not [var provider, var version, var name, _])
        {
            throw new SealedValueException("encrypted in a way that is not known here");
        }

        if (!EncryptionConfiguration.Ciphers.Contains(provider))
        {
            throw new SealedValueException($"encrypted by the KMS plugin {name}, which only a running kube-apiserver can ask");
        }

        // A name may hold colons itself, so whole prefixes are compared, as kube-apiserver does.
        var obstacle = $"encrypted with {name} ({provider}), a key that was not given";
        foreach (var given in _keys)
        {
            var prefix = Encoding.UTF8.GetBytes($"{Prefix}{given.Provider}:{version}:{given.Name}:");
            if (!value.Span.StartsWith(prefix))
            {
                continue;
            }

            if (StorageCiphers.Open(provider, given.Secret, key, value.Span[prefix.Length..]) is { } plain)
            {
                return plain;
            }

            obstacle = $"encrypted with another {given.Name} ({provider}) than the given one, or damaged";
        }

        throw new SealedValueException(obstacle) { NeedsKey = true };
    }

    private static byte[] Secret(string cipher, string name, string? text)
    {
        return DecodeAsApiServer(text ?? "") is { Length: 16 or 24 or 32 } secret
            ? secret
            : throw new FormatException($"the secret of the key {name} ({cipher}) is not 16, 24 or 32 bytes in base64");
    }

    /// <summary>
    /// A secret that was typed by hand may have bits set before its padding, which kube-apiserver ignores and .NET refuses.
    /// So the padding is decoded as zeros, and its bytes are dropped.
    /// </summary>
    private static byte[]? DecodeAsApiServer(string base64)
    {
        var digits = base64.TrimEnd('=', '\r', '\n', ' ', '\t');
        var padding = base64.AsSpan(digits.Length).Count('=');
        var bytes = new byte[base64.Length];
        return padding <= 2 && Convert.TryFromBase64String(digits + new string('A', padding), bytes, out var length)
            ? bytes[..(length - padding)]
            : null;
    }
}

/// <summary>A value that no given key opens.</summary>
/// <param name="message">How it is encrypted, to follow "is".</param>
public sealed class SealedValueException(string message) : Exception(message)
{
    /// <summary>Whether the right key of kube-apiserver would open it.</summary>
    public bool NeedsKey { get; init; }
}
