using System.Security.Cryptography;
using System.Text;
using Org.BouncyCastle.Crypto.Engines;
using Org.BouncyCastle.Crypto.Macs;
using Org.BouncyCastle.Crypto.Parameters;

namespace Daytwo.Kubernetes.Encryption;

/// <summary>The ciphers that kube-apiserver encrypts objects with. Each returns null when the key is not the right one.</summary>
internal static class StorageCiphers
{
    private const int BlockSize = 16;
    private const int TagSize = 16;
    private const int GcmNonceSize = 12;
    private const int BoxNonceSize = 24;

    public static byte[]? Open(string provider, byte[] secret, string key, ReadOnlySpan<byte> content) => provider switch
    {
        "aescbc" => Cbc(secret, content),
        "aesgcm" => Gcm(secret, key, content),
        _ => SecretBox(secret, content),
    };

    /// <summary>The vector, then the blocks. Nothing vouches for them, and one wrong key in 256 leaves a valid padding.</summary>
    private static byte[]? Cbc(byte[] secret, ReadOnlySpan<byte> content)
    {
        if (content.Length < 2 * BlockSize || content.Length % BlockSize != 0)
        {
            return null;
        }

        using var aes = Aes.Create();
        aes.Key = secret;
        try
        {
            var plain = aes.DecryptCbc(content[BlockSize..], content[..BlockSize]);
            return IsObject(plain) ? plain : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    /// <summary>Objects are stored as Protobuf, JSON or CBOR.</summary>
    private static bool IsObject(ReadOnlySpan<byte> plain) =>
        plain.StartsWith("k8s\0"u8) || plain.StartsWith("{\""u8) || plain is [0xd9, 0xd9, 0xf7, ..];

    /// <summary>The nonce, the text, its tag, which also vouches for the place in etcd.</summary>
    private static byte[]? Gcm(byte[] secret, string key, ReadOnlySpan<byte> content)
    {
        if (content.Length < GcmNonceSize + TagSize)
        {
            return null;
        }

        using var aes = new AesGcm(secret, TagSize);
        var plain = new byte[content.Length - GcmNonceSize - TagSize];
        try
        {
            aes.Decrypt(content[..GcmNonceSize], content[GcmNonceSize..^TagSize], content[^TagSize..], plain, Encoding.UTF8.GetBytes(key));
            return plain;
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }

    /// <summary>NaCl's secretbox: the nonce, the tag, the text. The stream's first 32 bytes are the key of the tag.</summary>
    private static byte[]? SecretBox(byte[] secret, ReadOnlySpan<byte> content)
    {
        const int tagKeySize = 32;
        if (secret.Length != tagKeySize || content.Length < BoxNonceSize + TagSize)
        {
            return null;
        }

        var cipher = new XSalsa20Engine();
        cipher.Init(forEncryption: false, new ParametersWithIV(new KeyParameter(secret), content[..BoxNonceSize]));
        var tagKey = new byte[tagKeySize];
        cipher.ProcessBytes(tagKey, 0, tagKeySize, tagKey, 0);

        var text = content[(BoxNonceSize + TagSize)..].ToArray();
        var mac = new Poly1305();
        mac.Init(new KeyParameter(tagKey));
        mac.BlockUpdate(text, 0, text.Length);
        var tag = new byte[TagSize];
        mac.DoFinal(tag, 0);
        if (!CryptographicOperations.FixedTimeEquals(tag, content.Slice(BoxNonceSize, TagSize)))
        {
            return null;
        }

        cipher.ProcessBytes(text, 0, text.Length, text, 0);
        return text;
    }
}
