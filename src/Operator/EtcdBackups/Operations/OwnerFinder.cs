using Daytwo.Backup;
using Daytwo.Backup.Ownership;
using Daytwo.Backup.Pruning;
using Daytwo.Backup.Sources;
using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Etcd;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.Hosts;
using Daytwo.Storage;

namespace Daytwo.Operator.EtcdBackups.Operations;

/// <summary>Finds out what in a store belongs to an EtcdBackup, and records a new generation there when one begins.</summary>
internal sealed class OwnerFinder(KubernetesClient client, HostReader hosts, TimeProvider time)
{
    /// <summary>Doubt about the owner never stops a backup.</summary>
    /// <returns>The UID that names this cluster; null when the API does not tell.</returns>
    public async Task<string?> Cluster(CancellationToken ct)
    {
        try
        {
            return (await ReadCluster(ct)).Uid;
        }
        catch (Exception e) when (e is ApiErrorException or IOException)
        {
            return null;
        }
    }

    /// <returns>The store with what was written to it, and what is the object's. A failure leaves the latter unsettled.</returns>
    public async Task<(StoreState State, Ownership Ownership)> Find(
        EtcdBackup backup, IObjectStore store, StoreState state, BackupSecrets secrets, CancellationToken ct)
    {
        var (name, remembered) = (backup.Metadata.Name, backup.Status.Ownership);
        var (owner, withoutCluster) = (remembered?.Owner, OwnerName.Of(name, backup.Metadata.Uid));
        var (generation, request) = (state.Generations.Find(remembered?.Generation), OwnershipDecisions.RequestOf(backup.Metadata));
        try
        {
            var cluster = await ReadCluster(ct);
            owner = OwnerName.Of(name, cluster.Uid);
            using var etcd = Connections.OpenEtcd(backup.Spec.Source, secrets, time);
            var prefix = await OwnEtcd.Prefix(etcd, cluster.Uid, ct);
            if (backup.Spec is { Schedule: null, DeletionPolicy: BackupDeletionPolicy.Retain })
            {
                // It never deletes, and must not supersede an EtcdBackup of its name that does.
                var own = Claim.OfBackup(owner, withoutCluster, null, state.Generations);
                return (state, new Ownership(own, request) { IsOfOtherEtcd = prefix is null });
            }

            var claimant = await Describe(backup, cluster, etcd, ct) with { TakeOver = request };
            if (prefix is not null)
            {
                await OwnEtcd.RequireNotOfOriginal(etcd, prefix, client, name, ct);
            }

            (state, generation) = Succession.Decide(state, claimant, time.GetUtcNow()) switch
            {
                GenerationChoice.Begins begins => await Begin(store, state, begins, secrets.Key, ct),
                var continues => (state, ((GenerationChoice.Continues)continues).Generation),
            };
            var claim = Claim.OfBackup(owner, withoutCluster, generation, state.Generations);
            string[] others = [.. Succession.OtherClusters(state, owner, claim).Take(StoreOwnership.MostOthers)];
            string[] taken = [.. generation.Record.TakenOver.Except([withoutCluster])];
            var settled = new StoreOwnership
            {
                Owner = owner,
                Generation = generation.Id,
                TakenOver = taken.Length > 0 ? taken : null,
                Others = others.Length > 0 ? others : null,
                OtherEtcd = prefix is null ? true : null,
            };
            return (state, new Ownership(claim, request) { Settled = settled });
        }
        catch (Exception e) when (e is ApiErrorException or IOException or EtcdOfOriginalException)
        {
            var claim = Claim.OfBackup(owner ?? withoutCluster, withoutCluster, generation, state.Generations);
            return (state, new Ownership(claim, request) { Obstacle = Obstacle(e) });
        }
    }

    private static (string Reason, string Message) Obstacle(Exception failure) => failure switch
    {
        ApiErrorException { Error.Kind: ApiErrorKind.Forbidden or ApiErrorKind.NotFound } =>
            (Reasons.OwnerUnknown, $"{failure.Message.TrimEnd('.')}. 'daytwo install' gives the operator its rights"),
        EtcdOfOriginalException => (Reasons.OwnerUnknown, failure.Message),
        EtcdException etcd => FailureReasons.Describe(EtcdFailures.Describe(etcd)),
        _ => FailureReasons.Describe(failure),
    };

    private async Task<ObjectMeta> ReadCluster(CancellationToken ct) =>
        (await client.Get(Namespace.Resource, null, "kube-system", ct)).Required().Metadata;

    private async Task<Claimant> Describe(EtcdBackup backup, ObjectMeta cluster, EtcdClient etcd, CancellationToken ct)
    {
        var (etcdId, revision) = await new EtcdSnapshotSource(etcd).Position(ct);
        var controllers = hosts.IsSynced
            ? await hosts.RestoredControllers(ct)
            : throw new ApiUnreachableException("the Hosts, which tell of a restore, cannot be listed");
        var (name, status) = (backup.Metadata.Name, backup.Status);
        return new Claimant(
            OwnerName.Of(name, cluster.Uid),
            OwnerName.Of(name, backup.Metadata.Uid),
            cluster.CreationTimestamp ?? time.GetUtcNow(),
            etcdId,
            revision)
        {
            Generation = status.Ownership?.Generation,
            TakenOver = status.Ownership?.TakenOver ?? [],
            KnownSnapshots = [.. new[] { status.CurrentRun?.Id, status.LastSuccess?.Id }.OfType<string>()],
            ReportedEpoch = controllers.Max(host => host.Status.RestoreEpoch) ?? 0,
            ResumedEpoch = controllers.Select(host => host.Spec.RestoreEpoch).DefaultIfEmpty().Max(),
        };
    }

    /// <summary>The pins come first: once the generation is recorded, nothing shows that they are missing.</summary>
    private async Task<(StoreState, Generation)> Begin(
        IObjectStore store, StoreState state, GenerationChoice.Begins begins, EncryptionKey? key, CancellationToken ct)
    {
        var until = StoredSnapshot.Seconds(time.GetUtcNow())!.Value + Pins.AfterRestore;
        await Pins.Add(store, begins.Kept, until, ct);
        var generation = await GenerationFiles.Write(store, begins.Record, key, ct);
        return (state.Pinning(begins.Kept, until).With(generation), generation);
    }
}
