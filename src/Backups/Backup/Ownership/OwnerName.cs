using System.Security.Cryptography;
using System.Text;
using Daytwo.Backup.Changes.Files;
using Daytwo.Backup.Manifests;

namespace Daytwo.Backup.Ownership;

/// <summary>
/// Names whom a snapshot belongs to: <c>prod@1a2b3c4d</c> is the EtcdBackup prod of one cluster, and <c>etcd:cdf818194e3a8c32</c> an etcd
/// that was backed up without Kubernetes.
/// </summary>
public static class OwnerName
{
    /// <summary>A manifest without a cluster UID falls back to the UID of its EtcdBackup.</summary>
    public static string Of(SnapshotManifest manifest) =>
        manifest.Owner is { } owner ? Of(owner.Name, owner.Cluster ?? owner.Uid) : $"etcd:{manifest.Origin.ClusterId}";

    /// <param name="uid">That of the cluster's namespace kube-system, which a restore keeps.</param>
    public static string Of(string backup, string uid) =>
        $"{backup}@{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(uid)).AsSpan(0, 4))}";

    /// <returns>The name of the EtcdBackup; null for an etcd.</returns>
    public static string? Backup(string owner) => owner.Split('@') is [var name, _] ? name : null;

    /// <summary>The name of a line has only the name of its EtcdBackup, and no cluster.</summary>
    public static bool MayHaveWritten(string owner, LineId line) => Backup(owner) is { } name && LineId.OwnerOf(name) == line.Owner;

    public static bool AreOfOneCluster(string owner, string other) => owner.Split('@')[^1] == other.Split('@')[^1];
}
