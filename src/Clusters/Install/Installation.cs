using Daytwo.Crds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Install;

/// <summary>What a cluster has of Daytwo.</summary>
/// <param name="Objects">What Daytwo installed or created, in the order of its removal.</param>
/// <param name="Backups">The EtcdBackups; their snapshots outlive the removal.</param>
/// <param name="Keys">The backup keys in Secrets of the namespace.</param>
/// <param name="Foreign">What would go with the namespace, is not Daytwo's, and may hold data:
/// <c>kind/name</c> of volume claims and workloads.</param>
public sealed record Installation(
    IReadOnlyList<InstalledObject> Objects,
    IReadOnlyList<StoredBackups> Backups,
    IReadOnlyList<BackupKey> Keys,
    IReadOnlyList<string> Foreign)
{
    /// <summary><c>kind/name</c> of the Secrets and of users' ConfigMaps, which go with the namespace.</summary>
    public IReadOnlyList<string> Settings { get; init; } = [];

    /// <summary>Why deleting all of it would lose something that nobody can bring back; null when it would not.</summary>
    public string? Loss(bool keysAreSaved, bool namespaceStays) =>
        namespaceStays ? null
        : Keys.Count > 0 && !keysAreSaved
            ? $"no backup can be restored without its key, and {Kinds.SecretsNamespace} may hold the only copy ({string.Join(", ", Keys.Select(key => "Secret " + key.Secret))}): "
                + "add --save-keys DIR to save the keys first, or --keep-namespace to leave them in the cluster"
        : Foreign.Count > 0
            ? $"the namespace {Kinds.SecretsNamespace} also holds {string.Join(", ", Foreign)}, which would be deleted with it: delete or move that first, or add --keep-namespace"
        : null;
}

/// <summary>One object to delete.</summary>
public sealed record InstalledObject(ResourceType Type, ObjectMeta Metadata)
{
    public override string ToString() =>
        $"{Type.Kind.ToLowerInvariant()}/{Metadata.Name}"
        + (Metadata.Namespace is { Length: > 0 } ns && ns != Kinds.SecretsNamespace ? $" in {ns}" : "");
}

/// <summary>Where the snapshots of an EtcdBackup are, and the Secret that has their key.</summary>
public sealed record StoredBackups(string EtcdBackup, string? Store, string? KeySecret);

/// <summary>A backup key as a Secret has it. Its text form shows no data.</summary>
/// <param name="Id">Names the key in manifests of snapshots; null when the Secret holds no usable key.</param>
public sealed record BackupKey(string Secret, string? Id, byte[] Data)
{
    public override string ToString() => $"BackupKey {Id} in Secret {Secret}";
}

/// <summary>A certificate on a machine that nobody renews once Daytwo is gone.</summary>
public sealed record UnrenewedCertificate(string Host, string Path, DateTimeOffset ExpiresAt);
