using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Machines.Keys;

/// <summary>Seals keys on their way through the API from one control plane machine to another.</summary>
/// <remarks>
/// Guarantee: sealing and opening both need a private key of the cluster's CA. An agent's certificate is not enough, because
/// kube-controller-manager signs one for anyone who may approve requests.
/// While that CA is replaced a machine has two such keys, and either will do: a machine that joined meanwhile has only one of them.
/// Inside a <see cref="KeyBox"/> for the receiver are: the version; a random salt; the number of slots; for each key of the CA a slot with
/// the content's key; and the content. Keys are derived with HKDF-SHA256, and each encrypts one text with AES-256-GCM.
/// </remarks>
internal sealed class ControlPlaneSeal(MachineFiles files)
{
    /// <summary>The first version was plain JSON, without a secret of the machines.</summary>
    private const byte Version = 2;

    private const int KeySize = 32;
    private const int TagSize = 16;
    private const int SlotSize = KeySize + TagSize;
    private const int HeaderSize = 1 + KeySize + 1;

    /// <param name="purpose">What the content is. It cannot be opened as something else.</param>
    public SealedKeys Seal(string purpose, byte[] content, X509Certificate2 receiver)
    {
        var (salt, key) = (RandomNumberGenerator.GetBytes(KeySize), RandomNumberGenerator.GetBytes(KeySize));
        var body = Encrypt(key, content, []);
        // Bound to the body, so that the holder of one key of the CA cannot send other content with the slot of the other key.
        var slots = SlotKeys(purpose, salt).Select(slotKey => Encrypt(slotKey, key, body)).ToArray();
        byte[] packed = [Version, .. salt, (byte)slots.Length, .. slots.SelectMany(slot => slot), .. body];
        return KeyBox.Seal(receiver.PublicKey.ExportSubjectPublicKeyInfo(), packed);
    }

    /// <exception cref="HostException">No control plane machine of this cluster has sealed it.</exception>
    /// <exception cref="CryptographicException">It is for another machine.</exception>
    public byte[] Open(string purpose, SealedKeys keys)
    {
        using var box = KeyBox.Of(Read(KeyPaths.Agent));
        var packed = box.Open(keys);
        if (packed is not [Version, ..])
        {
            throw new HostException(
                "the keys were sealed by an agent of another version, or by none: give all machines the same agent with "
                + "'daytwo install --spec cluster.yaml'. The rotation then seals them again");
        }

        return Unpack(purpose, packed) ?? throw new HostException(
            "the keys were not sealed by a control plane machine of this cluster, or that machine has another key of the cluster's CA "
            + "than this one: give all control plane machines the same");
    }

    /// <returns>Null when it is damaged, or no key of this machine opens it.</returns>
    private byte[]? Unpack(string purpose, byte[] packed)
    {
        if (packed.Length < HeaderSize)
        {
            return null;
        }

        var bodyAt = HeaderSize + (packed[HeaderSize - 1] * SlotSize);
        if (packed.Length < bodyAt + TagSize)
        {
            return null;
        }

        var body = packed[bodyAt..];
        var key = SlotKeys(purpose, salt: packed[1..(1 + KeySize)])
            .SelectMany(slotKey => packed[HeaderSize..bodyAt].Chunk(SlotSize).Select(slot => Decrypt(slotKey, slot, body)))
            .FirstOrDefault(opened => opened is not null);
        return key is null ? null : Decrypt(key, body, []);
    }

    /// <summary>From the key that signs and, during a replacement, the next or the previous one.</summary>
    private byte[][] SlotKeys(string purpose, byte[] salt)
    {
        var (certificate, key) = new AuthorityFiles(files).Of(Authority.Cluster);
        List<byte[]> secrets = [Secret(key, Read(key), Read(certificate))];
        if (new TrustStore(files).Next(Authority.Cluster) is { } other)
        {
            secrets.Add(Secret(TrustStore.PathOf(Authority.Cluster), other.Key, other.Successor.Certificate));
        }

        var info = Encoding.UTF8.GetBytes("daytwo control plane seal: " + purpose);
        return [.. secrets.Select(secret => HKDF.DeriveKey(HashAlgorithmName.SHA256, secret, KeySize, salt, info))];
    }

    /// <summary>The key as PKCS #8, whichever format its file has.</summary>
    private static byte[] Secret(string path, string key, string certificate)
    {
        using var authority = CertificateAuthority.Load(PemDocument.Read("the cluster's CA", certificate), PemDocument.Read(path, key));
        return PemDocument.Read(path, authority.ExportKeyPem()).Blocks[0].Content.ToArray();
    }

    private string Read(string path) => files.Read(path)
        ?? throw new HostException($"{path} is missing, without which this machine neither sends nor receives keys");

    private static byte[] Encrypt(byte[] key, byte[] plain, byte[] boundTo)
    {
        var result = new byte[plain.Length + TagSize];
        using var cipher = new AesGcm(key, TagSize);
        cipher.Encrypt(Nonce, plain, result.AsSpan(0, plain.Length), result.AsSpan(plain.Length), boundTo);
        return result;
    }

    /// <returns>Null when the key is another one, or something was changed.</returns>
    private static byte[]? Decrypt(byte[] key, byte[] encrypted, byte[] boundTo)
    {
        var plain = new byte[encrypted.Length - TagSize];
        using var cipher = new AesGcm(key, TagSize);
        try
        {
            cipher.Decrypt(Nonce, encrypted.AsSpan(0, plain.Length), encrypted.AsSpan(plain.Length), plain, boundTo);
            return plain;
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }

    /// <summary>Each key encrypts one text, so the nonce may be the same.</summary>
    private static ReadOnlySpan<byte> Nonce => new byte[12];
}
