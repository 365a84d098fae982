using System.Text.Json.Serialization;
using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Backups;

/// <summary>
/// Envelope encryption: each snapshot has its own key, which is encrypted with the key in the Secret. That key also signs the manifest.
/// </summary>
public sealed record EncryptionSpec
{
    /// <summary>How to give an EtcdBackup a key.</summary>
    public const string Advice =
        "make a key with '(umask 077; set -C; openssl rand -base64 32 > backup.key)' and 'kubectl -n daytwo-system create secret generic "
        + "etcd-backup-key --from-file=encryption.key=backup.key', and set spec.encryption.keySecret.name to etcd-backup-key. Keep a copy of "
        + "backup.key outside the cluster: no snapshot opens without it. To accept plain text, set spec.insecureUnencrypted to true";

    /// <summary>
    /// Secret with the key encryption.key: 32 random bytes in base64. Keep a copy outside the cluster: without it no snapshot
    /// can be restored.
    /// </summary>
    [Required]
    public SecretReference KeySecret { get => field ?? new(); init; }

    /// <summary>The cipher: AES-256-GCM.</summary>
    [Default]
    public EncryptionAlgorithm Algorithm { get; init; }
}

/// <summary>Ciphers for stored snapshots.</summary>
public enum EncryptionAlgorithm
{
    [JsonStringEnumMemberName("AES-256-GCM")]
    Aes256Gcm,
}
