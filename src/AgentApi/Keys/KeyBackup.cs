using System.Text.Json;
using System.Text.Json.Serialization;

namespace Daytwo.AgentApi.Keys;

/// <summary>
/// The keys of a cluster as they are stored outside of it: authorities, service account key and the configuration that encrypts Secrets,
/// sealed by a controller. Only the owner of a recovery key can open them. The format is described in docs/reference/keys.md.
/// </summary>
public sealed record KeyBackup
{
    private const int Known = 1;

    /// <summary>The format of this document; readers refuse a higher one.</summary>
    public int FormatVersion { get; init; } = Known;

    /// <summary>The cluster's name.</summary>
    public required string Cluster { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>
    /// The digest of <see cref="ClusterIdentity"/>: whether a controller has these keys. The file's author chose it; what proves that
    /// the keys are the cluster's is their <see cref="KeyIdentity"/>, which is kept elsewhere.
    /// </summary>
    public required string Identity { get; init; }

    /// <summary>The <see cref="RecoveryKey.Fingerprint"/> of the key that opens them.</summary>
    public required string RecoveryKey { get; init; }

    public required SealedKeys Keys { get; init; }

    public string ToJson() => JsonSerializer.Serialize(this, KeyBackupJson.Default.KeyBackup) + "\n";

    /// <exception cref="FormatException">It is something else, or from a later version of Daytwo.</exception>
    public static KeyBackup Parse(string text)
    {
        try
        {
            using var document = JsonDocument.Parse(text);
            var version = document.RootElement.GetProperty("formatVersion").GetInt32();
            return version <= Known
                ? document.Deserialize(KeyBackupJson.Default.KeyBackup)!
                : throw new FormatException($"these keys were stored by a later version of daytwo (format {version}; this one knows {Known}): use that version");
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            throw new FormatException("not a key backup written by 'daytwo cluster keys backup'", e);
        }
    }
}

/// <summary>Stored keys, and what opens them.</summary>
/// <param name="RecoveryKey">PEM.</param>
public sealed record RecoveredKeys(KeyBackup Backup, string RecoveryKey)
{
    /// <summary>The <see cref="KeyIdentity"/> that they must have; null to take whatever keys are stored.</summary>
    public string? Identity { get; init; }

    public override string ToString() => $"the keys of {Backup.Cluster}";
}

/// <summary>Keys of a cluster for a machine that has none.</summary>
/// <param name="Keys">Sealed for the machine.</param>
/// <param name="Identity">The <see cref="KeyIdentity"/> that they must have; null when nobody knows it.</param>
public sealed record KeyRecovery(SealedKeys Keys, string? Identity);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    WriteIndented = true,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(KeyBackup))]
internal sealed partial class KeyBackupJson : JsonSerializerContext;
