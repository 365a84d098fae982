using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Sources;
using Daytwo.Crds.Backups;
using Daytwo.Operator.EtcdBackups.Observation;

namespace Daytwo.Operator.EtcdBackups.Operations;

/// <summary>
/// Checks whether a backup can use etcd, its Secrets and its store, with as few requests as possible and without writing.
/// </summary>
internal sealed class ReachCheck(SecretReader secrets, TimeProvider time)
{
    /// <summary>
    /// A snapshot that does not exist, since names of runs end with a tag. Every run starts by looking for its snapshot, which the store
    /// answers only if the bucket exists and may be both listed and read.
    /// </summary>
    private static readonly SnapshotId Missing = SnapshotId.Parse("reach-check");

    /// <param name="newest">The newest snapshot that the store is known to have, and what to call if it is gone.</param>
    /// <returns>What cannot be reached, and the remedy; null when it is unknown, because the Kubernetes API does not answer.</returns>
    public async Task<Prerequisites?> Run(EtcdBackupSpec spec, (string Id, Action NoteLoss)? newest, CancellationToken ct)
    {
        try
        {
            using var material = await secrets.Read(spec, ct);
            using var etcd = Connections.OpenEtcd(spec.Source, material, time);
            await new EtcdSnapshotSource(etcd).Check(ct);
            await using var store = Connections.OpenStore(spec.Store, material, time);
            await InventoryReader.Find(store, Missing, key: null, [], ct);
            if (newest is var (id, noteLoss) && await store.Find(SnapshotLayout.Manifest(SnapshotId.Parse(id)), ct) is null)
            {
                noteLoss();
            }

            // Secrets are not watched. Another key makes this another result, which causes a decision.
            return Prerequisites.Met with { KeyId = material.Key?.Id };
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            var (reason, message) = FailureReasons.Describe(e);
            return reason == FailureReasons.ApiUnreachable ? null : new Prerequisites(reason, message);
        }
    }
}
