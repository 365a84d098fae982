using System.Globalization;
using System.Text;
using Daytwo.Crds;
using Daytwo.Etcd;
using Daytwo.Kubernetes;
using Etcdserverpb;
using Google.Protobuf;

namespace Daytwo.Operator.EtcdBackups.Operations;

/// <summary>An EtcdBackup may name any etcd: that of its cluster, a separate one for events, or in a clone that of the original.</summary>
internal static class OwnEtcd
{
    private const string UsualPrefix = "/registry", SystemNamespace = "/namespaces/kube-system";
    private const int PageSize = 2000;

    /// <param name="cluster">The UID of kube-system.</param>
    /// <returns>The apiserver's <c>--etcd-prefix</c>; null when this etcd does not hold the cluster.</returns>
    /// <exception cref="EtcdException">etcd does not answer.</exception>
    public static async Task<string?> Prefix(EtcdClient etcd, string cluster, CancellationToken ct)
    {
        if (await Holds(UsualPrefix))
        {
            return UsualPrefix;
        }

        var page = new RangeRequest(KeyRange.All()) { KeysOnly = true, Serializable = true, Limit = PageSize };
        while (true)
        {
            var found = await etcd.Range(page, ct);
            foreach (var key in found.Kvs.Select(stored => stored.Key.ToStringUtf8()))
            {
                if (key.EndsWith(SystemNamespace, StringComparison.Ordinal) && await Holds(key[..^SystemNamespace.Length]))
                {
                    return key[..^SystemNamespace.Length];
                }
            }

            if (!found.More)
            {
                return null;
            }

            page.Key = ByteString.CopyFrom((byte[])[.. found.Kvs[^1].Key.Span, 0]);
        }

        async Task<bool> Holds(string prefix) =>
            (await etcd.Range(new(KeyRange.One(prefix + SystemNamespace)) { Serializable = true }, ct)).Kvs is [var stored]
            && (stored.Value.Span.StartsWith("k8s:enc:"u8) || stored.Value.Span.IndexOf(Encoding.UTF8.GetBytes(cluster)) >= 0);
    }

    /// <summary>No restore shows in the etcd of a clone's original. It has the same objects as the clone, in other versions.</summary>
    /// <exception cref="EtcdOfOriginalException">It has the EtcdBackup, and is not where this cluster's API stores it.</exception>
    /// <exception cref="EtcdException">etcd does not answer.</exception>
    public static async Task RequireNotOfOriginal(
        EtcdClient etcd, string prefix, KubernetesClient client, string backup, CancellationToken ct)
    {
        if (await StoredVersion() is not { } oldest)
        {
            return;
        }

        // The object may change meanwhile, so the API's version must lie between two of etcd's.
        var served = (await client.Get(Kinds.EtcdBackups, null, backup, ct)).Required().Metadata.ResourceVersion;
        var version = long.Parse(served, CultureInfo.InvariantCulture);
        if (version == oldest || (version > oldest && version <= await StoredVersion()))
        {
            return;
        }

        throw new EtcdOfOriginalException(
            "spec.source names the etcd of another cluster with this very EtcdBackup, such as the one that this cluster was cloned from. "
            + "Name this cluster's own etcd there, or set spec.suspend");

        async Task<long?> StoredVersion() =>
            (await etcd.Range(KeyRange.One($"{prefix}/{Kinds.Group}/etcdbackups/{backup}"), ct)).Kvs is [var stored]
                ? stored.ModRevision
                : null;
    }
}

internal sealed class EtcdOfOriginalException(string message) : Exception(message);
