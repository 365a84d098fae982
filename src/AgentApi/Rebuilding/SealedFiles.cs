using System.Globalization;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Daytwo.AgentApi.Keys;

namespace Daytwo.AgentApi.Rebuilding;

/// <summary>
/// A <see cref="SavedMachine"/> as it is stored outside of the cluster. The format is described in docs/reference/kit.md.
/// </summary>
/// <remarks>
/// Guarantee: <see cref="Objection"/> passes only what the named machine has signed, with a key that the owner of the kit has endorsed
/// for it over ssh. A certificate of the cluster would not do: kube-controller-manager signs one for anyone who may approve requests.
/// </remarks>
/// <param name="HasRun">Whether all services of the machine have worked with these files.</param>
public sealed record SealedFiles(
    int FormatVersion, string Cluster, string Machine, DateTimeOffset SealedAt, bool HasRun, SealedKeys Content, Endorsement Endorsement)
{
    /// <summary>The longest text of a copy. A Host must be able to report it.</summary>
    public const int MaxLength = 256 << 10;

    /// <summary>Base64 and its escapes in JSON make up the rest.</summary>
    private const int MaxPacked = 160 << 10;

    private const int Known = 1;

    public byte[] Signature { get => field ?? []; init; }

    /// <param name="key">The machine's own, which <see cref="SealingChoice.Endorsement"/> names.</param>
    public static SealedFiles Seal(SavedMachine saved, SealingChoice choice, ECDsa key, DateTimeOffset now, bool hasRun)
    {
        var content = KeyBox.Seal(RecoveryKey.Address(choice.RecoveryKey), Packed(saved));
        var copy = new SealedFiles(Known, choice.Cluster, choice.Machine, now.ToUniversalTime(), hasRun, content, choice.Endorsement);
        return copy with { Signature = key.SignData(copy.Statement(), HashAlgorithmName.SHA256) };
    }

    /// <returns>Why the files do not fit into a copy; null when they do.</returns>
    public static string? Excess(SavedMachine saved) => Packed(saved).Length is > MaxPacked and var size
        ? $"its files have {size >> 10} KiB when compressed, and the limit is {MaxPacked >> 10}. "
            + $"The largest is {saved.Files.MaxBy(file => file.Content?.Length)}"
        : null;

    /// <exception cref="FormatException">It is something else, or from a later version of Daytwo.</exception>
    public static SealedFiles Parse(string text)
    {
        SealedFiles? copy;
        try
        {
            copy = JsonSerializer.Deserialize(text, SealedJson.Default.SealedFiles);
        }
        catch (JsonException e)
        {
            throw new FormatException("it is no sealed copy of a machine", e);
        }

        return copy switch
        {
            { FormatVersion: > Known } => throw new FormatException(
                $"a later version of daytwo has sealed it (format {copy.FormatVersion}; this one knows {Known}): use that version"),
            {
                Cluster: not null, Machine: not null, Content: { Sender: not null, Text: not null, Tag: not null },
                Endorsement: { Identity: not null, MachineKey: not null, Signature: not null },
            } => copy,
            _ => throw new FormatException("it is no sealed copy of a machine"),
        };
    }

    public string ToJson() => JsonSerializer.Serialize(this, SealedJson.Default.SealedFiles) + "\n";

    /// <summary>The SHA-256 of all that the machine has signed.</summary>
    public string Digest() => Convert.ToHexStringLower(SHA256.HashData(Statement()));

    /// <param name="kitKey">The key that endorses the keys of machines.</param>
    /// <returns>Why it must not be used for this machine; null when it may.</returns>
    public string? Objection(string cluster, string machine, string identity, ECDsa kitKey)
    {
        if ((Cluster, Machine) != (cluster, machine))
        {
            return $"it is of the machine '{Machine}' of the cluster '{Cluster}'";
        }

        if (Endorsement.Identity != identity || !Endorsement.IsBy(kitKey, cluster, machine))
        {
            return "it was signed with a key that this kit has not endorsed";
        }

        using var key = ECDsa.Create();
        key.ImportSubjectPublicKeyInfo(Endorsement.MachineKey, out _);
        return key.VerifyData(Statement(), Signature, HashAlgorithmName.SHA256) ? null : "it was changed after it had been signed";
    }

    /// <exception cref="FormatException">It is sealed for another key.</exception>
    public SavedMachine Open(string recoveryKey)
    {
        try
        {
            using var box = KeyBox.Of(recoveryKey);
            using var content = new GZipStream(new MemoryStream(box.Open(Content)), CompressionMode.Decompress);
            return JsonSerializer.Deserialize(content, SealedJson.Default.SavedMachine)!;
        }
        catch (CryptographicException e)
        {
            throw new FormatException("the recovery key does not open it", e);
        }
        catch (Exception e) when (e is JsonException or InvalidDataException)
        {
            throw new FormatException("what it has sealed are no files of a machine", e);
        }
    }

    private static byte[] Packed(SavedMachine saved)
    {
        using var packed = new MemoryStream();
        using (var packer = new GZipStream(packed, CompressionLevel.Optimal, leaveOpen: true))
        {
            JsonSerializer.Serialize(packer, saved, SealedJson.Default.SavedMachine);
        }

        return packed.ToArray();
    }

    private byte[] Statement()
    {
        string[] lines =
        [
            $"daytwo machine files {FormatVersion}", Cluster, Machine, SealedAt.UtcDateTime.ToString("O", CultureInfo.InvariantCulture),
            HasRun ? "has run" : "has not run",
            .. new[] { Content.Sender, Content.Text, Content.Tag }.Select(part => Convert.ToHexStringLower(SHA256.HashData(part))),
        ];
        return Encoding.UTF8.GetBytes(string.Join('\n', lines));
    }
}

/// <summary>The word of a kit's owner that a key is that of one machine of one cluster.</summary>
/// <param name="Identity">The <see cref="KeyIdentity"/> of the cluster when the kit was made.</param>
/// <param name="MachineKey">The public part, in DER.</param>
public sealed record Endorsement(string Identity, byte[] MachineKey, byte[] Signature)
{
    /// <summary>Null while the machine has its first key. It has a signature of its own.</summary>
    public SigningKeyChange? Change { get; init; }

    public static Endorsement Of(ECDsa kitKey, string cluster, string machine, string identity, byte[] machineKey) =>
        new(identity, machineKey, kitKey.SignData(Statement(cluster, machine, identity, machineKey), HashAlgorithmName.SHA256));

    public bool IsBy(ECDsa kitKey, string cluster, string machine) =>
        kitKey.VerifyData(Statement(cluster, machine, Identity, MachineKey), Signature, HashAlgorithmName.SHA256);

    private static byte[] Statement(string cluster, string machine, string identity, byte[] machineKey) =>
        Encoding.UTF8.GetBytes(string.Join('\n', "daytwo machine key 1", cluster, machine, identity, Convert.ToHexStringLower(machineKey)));
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(SealedFiles))]
[JsonSerializable(typeof(SavedMachine))]
internal sealed partial class SealedJson : JsonSerializerContext;
