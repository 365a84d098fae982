using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Daytwo.AgentApi.Keys;

/// <summary>Receives secrets from another machine through hands that must not read them.</summary>
/// <remarks>ECDH on P-256 with a key for each message, HKDF-SHA256, AES-256-GCM.</remarks>
public sealed class KeyBox : IDisposable
{
    private readonly ECDiffieHellman _key;

    public KeyBox() => _key = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);

    private KeyBox(ECDiffieHellman key) => _key = key;

    /// <summary>One that also opens tomorrow what was sealed for the owner of a key.</summary>
    /// <param name="pem">The key; certificates beside it do not matter.</param>
    public static KeyBox Of(string pem)
    {
        var key = ECDiffieHellman.Create();
        key.ImportFromPem(pem);
        return new KeyBox(key);
    }

    /// <summary>What others need to seal something for this box.</summary>
    public byte[] Address => _key.ExportSubjectPublicKeyInfo();

    public static SealedKeys Seal(byte[] address, ReadOnlySpan<byte> secret)
    {
        using var receiver = ECDiffieHellman.Create();
        receiver.ImportSubjectPublicKeyInfo(address, out _);
        using var sender = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
        var (text, tag) = (new byte[secret.Length], new byte[AesGcm.TagByteSizes.MaxSize]);
        using var cipher = Cipher(sender, receiver.PublicKey);
        cipher.Encrypt(Nonce, secret, text, tag);
        return new SealedKeys(sender.ExportSubjectPublicKeyInfo(), text, tag);
    }

    /// <exception cref="CryptographicException">It was sealed for another box, or changed.</exception>
    public byte[] Open(SealedKeys keys)
    {
        using var sender = ECDiffieHellman.Create();
        sender.ImportSubjectPublicKeyInfo(keys.Sender, out _);
        var secret = new byte[keys.Text.Length];
        using var cipher = Cipher(_key, sender.PublicKey);
        cipher.Decrypt(Nonce, keys.Text, keys.Tag, secret);
        return secret;
    }

    public void Dispose() => _key.Dispose();

    /// <summary>Each key encrypts one message, so the nonce may be the same.</summary>
    private static ReadOnlySpan<byte> Nonce => new byte[12];

    private static AesGcm Cipher(ECDiffieHellman own, ECDiffieHellmanPublicKey other)
    {
        var shared = own.DeriveRawSecretAgreement(other);
        return new AesGcm(HKDF.DeriveKey(HashAlgorithmName.SHA256, shared, 32, info: "daytwo cluster keys"u8.ToArray()), AesGcm.TagByteSizes.MaxSize);
    }
}

/// <summary>The keys of a cluster on their way to another controller.</summary>
/// <param name="Sender">The public key that this message was sealed with.</param>
public sealed record SealedKeys(byte[] Sender, byte[] Text, byte[] Tag)
{
    /// <summary>For objects of Kubernetes, which hold text.</summary>
    public string ToBase64() => Convert.ToBase64String(JsonSerializer.SerializeToUtf8Bytes(this, SealedKeysJson.Default.SealedKeys));

    /// <exception cref="FormatException">Something else wrote it.</exception>
    public static SealedKeys FromBase64(string text)
    {
        try
        {
            return JsonSerializer.Deserialize(Convert.FromBase64String(text), SealedKeysJson.Default.SealedKeys)
                ?? throw new FormatException("it holds no keys");
        }
        catch (JsonException e)
        {
            throw new FormatException(e.Message, e);
        }
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(SealedKeys))]
internal sealed partial class SealedKeysJson : JsonSerializerContext;
