using System.Globalization;
using System.Text;
using Daytwo.Backup.Sources;
using Daytwo.Crds;
using Daytwo.Etcd.KeyValues;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Operator.EtcdBackups.Operations;

/// <summary>
/// A clone's EtcdBackups still name the etcd of the original, where no restore shows. That etcd has the same objects, in other versions.
/// </summary>
internal static class OwnEtcd
{
    /// <returns>The id and the revision of the etcd that an EtcdBackup names.</returns>
    /// <exception cref="EtcdOfOriginalException">It has the EtcdBackup, and is not where this cluster's API stores it.</exception>
    public static async Task<(string Id, long Revision)> Position(
        EtcdSnapshotSource etcd, KubernetesClient client, ObjectMeta backup, CancellationToken ct)
    {
        var key = $"/registry/{Kinds.Group}/etcdbackups/{backup.Name}";
        var (id, before) = await etcd.Position(key, ct);
        if (VersionIn(before, backup) is not { } oldest)
        {
            return (id, before.Revision);
        }

        // The object may change meanwhile, so the API's version must lie between two of etcd's.
        var served = (await client.Get(Kinds.EtcdBackups, null, backup.Name, ct)).Required().Metadata.ResourceVersion;
        var version = long.Parse(served, CultureInfo.InvariantCulture);
        if (version == oldest || (version > oldest && version <= VersionIn((await etcd.Position(key, ct)).Found, backup)))
        {
            return (id, before.Revision);
        }

        throw new EtcdOfOriginalException(
            $"spec.source names etcd {id}, which belongs to another cluster with this very EtcdBackup, such as the one that this cluster "
            + "was cloned from. Name this cluster's own etcd there, or set spec.suspend");
    }

    private static long? VersionIn(RangeResult found, ObjectMeta backup) =>
        found.KeyValues is [var stored] && stored.Value.Span.IndexOf(Encoding.UTF8.GetBytes(backup.Uid)) >= 0 ? stored.ModRevision : null;
}

internal sealed class EtcdOfOriginalException(string message) : Exception(message);
