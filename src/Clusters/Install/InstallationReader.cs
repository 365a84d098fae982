using System.Text;
using Daytwo.AgentApi.Joining;
using Daytwo.Backup;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.CertRotations;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Waiting;

namespace Daytwo.Install;

/// <summary>Reads what a cluster has of Daytwo. Changes nothing.</summary>
/// <remarks>Throws <see cref="ApiErrorException"/> when the API refuses to show something: nothing may be deleted unseen.</remarks>
public sealed class InstallationReader(KubernetesClient client, TimeProvider time)
{
    private const int Tries = 20;
    private const string Namespace = Kinds.SecretsNamespace;
    private static readonly string NotInstalled = InstalledKind.Installed.Replace("=", "!=", StringComparison.Ordinal);
    private static readonly ResourceType Claims = new("", "v1", "persistentvolumeclaims", "PersistentVolumeClaim", Namespaced: true);

    /// <summary>A workload may have no pod just now.</summary>
    private static readonly ResourceType[] Workloads =
    [
        Pod.Resource.Type,
        InstalledKind.Deployments,
        new("apps", "v1", "statefulsets", "StatefulSet", Namespaced: true),
        NetworkTest.DaemonSets,
        new("batch", "v1", "cronjobs", "CronJob", Namespaced: true),
    ];

    public async Task<Installation> Read(CancellationToken ct)
    {
        var objects = new List<InstalledObject>();
        foreach (var step in Enum.GetValues<RemovalStep>())
        {
            objects.AddRange(await Objects(step, ct));
        }

        var secrets = await All(Secret.Resource, new ListRequest { Namespace = Namespace }, ct);
        var backups = await All(Kinds.EtcdBackups, new ListRequest(), ct);
        return new Installation(
            objects,
            [
                .. backups.Select(backup => new StoredBackups(
                    backup.Metadata.Name, backup.Status.Store, backup.Spec.Encryption?.KeySecret.Name)),
            ],
            [.. secrets.Where(secret => secret.Data?.ContainsKey(SecretKeys.EncryptionKey) ?? false).Select(Key)],
            await Foreign(ct))
        {
            Settings = [.. secrets.Select(secret => "secret/" + secret.Metadata.Name), .. await ConfigMapsOfUsers(ct)],
        };
    }

    /// <summary>A renewal may have turned decades into a year, for an owner who never had to think of that.</summary>
    public async Task<UnrenewedCertificate?> FirstExpiry(CancellationToken ct)
    {
        var hosts = await All(Kinds.Hosts, new ListRequest(), ct);
        return hosts.SelectMany(ExpiringCertificate.Of)
            .Where(one => one is { IsSelfMade: false, Certificate.ExpiresAt: not null })
            .Select(one => new UnrenewedCertificate(one.Host.Metadata.Name, one.Certificate.Path, one.Certificate.ExpiresAt!.Value))
            .MinBy(one => one.ExpiresAt);
    }

    /// <summary>The machines whose agent has reported. Only ssh can remove an agent.</summary>
    public async Task<IReadOnlyList<string>> Agents(CancellationToken ct) =>
    [
        .. from host in await All(Kinds.Hosts, new ListRequest(), ct)
           where host.Status.ReportedAt is not null
           select host.Metadata.Name,
    ];

    /// <summary>The machines whose agent may keep the system's own updates off, because a NodeUpgrade installs them.</summary>
    public async Task<IReadOnlyList<string>> PatchedMachines(CancellationToken ct)
    {
        var upgrades = await All(Kinds.NodeUpgrades, new ListRequest(), ct);
        var patching = upgrades.Where(upgrade => upgrade.Spec.System is not null).ToArray();
        return [.. (await Agents(ct)).Where(host => patching.Any(upgrade => upgrade.Spec.Hosts?.Contains(host) != false))];
    }

    public async Task<IReadOnlyList<string>> SelfUpdatingMachines(CancellationToken ct) =>
    [
        .. from host in await All(Kinds.Hosts, new ListRequest(), ct)
           where host.Status.UpdatesItself == true
           select host.Metadata.Name,
    ];

    /// <summary>
    /// The operations that would stay half done, also rotations and upgrades that wait for a person. One that waits for its first window
    /// or its next run leaves nothing behind, and neither does a restore test.
    /// </summary>
    public async Task<IReadOnlyList<Operation>> Unfinished(IReadOnlyList<Host> hosts, CancellationToken ct)
    {
        var operations = new Operations
        {
            Upgrades = await All(Kinds.NodeUpgrades, new ListRequest(), ct),
            Rotations = await All(Kinds.CertRotations, new ListRequest(), ct),
            Tasks = await All(Kinds.HostTasks, new ListRequest(), ct),
            Hosts = hosts,
            Lease = (await client.Get(Lease.Resource, Namespace, Kinds.ControlPlaneLease, ct)).OrNull()?.Spec,
        };
        var begun = operations.Upgrades.Where(upgrade => upgrade.Status.StartedAt is not null).Select(Operations.NameOf).ToHashSet();
        return [.. operations.UnderWay(time.GetUtcNow()).Where(IsHalfDone)];

        bool IsHalfDone(Operation operation) => operation.Kind switch
        {
            OperationKind.KeyRotation or OperationKind.AuthorityRotation => true,
            OperationKind.Upgrade => operation.IsRunning || begun.Contains(operation.Name),
            OperationKind.Drill => false,
            _ => operation.IsRunning,
        };
    }

    /// <summary>The workers of pools. Only the operator ends their instances, so they outlive it.</summary>
    public async Task<IReadOnlyList<string>> PoolWorkers(CancellationToken ct) =>
    [
        .. from claim in await All(Kinds.NodeClaims, new ListRequest(), ct)
           where claim.Status.TerminatedAt is null
           select claim.Status.InstanceID is { } instance ? $"{claim.Metadata.Name} ({instance})" : claim.Metadata.Name,
    ];

    /// <summary>What a step has to delete now, in the order in which it may go.</summary>
    public async Task<IReadOnlyList<InstalledObject>> Objects(RemovalStep step, CancellationToken ct)
    {
        var objects = new List<InstalledObject>();
        foreach (var kind in InstalledKind.All.Where(kind => kind.Step == step))
        {
            objects.AddRange(
                (await All(AnyMetadata.Of(kind.Type), new ListRequest { LabelSelector = kind.LabelSelector }, ct)).Select(
                    found => new InstalledObject(kind.Type, found.Metadata)));
        }

        switch (step)
        {
            case RemovalStep.Rights:
                objects.InsertRange(0, await BindingsOfUsers(objects, ct));
                break;
            case RemovalStep.Namespace:
                var leases = await All(Lease.Resource, new ListRequest { Namespace = Namespace }, ct);
                objects.AddRange(
                    leases
                        .Where(lease => lease.Metadata.Name.StartsWith("daytwo-", StringComparison.Ordinal))
                        .Select(lease => new InstalledObject(Lease.Resource.Type, lease.Metadata)));
                foreach (var name in new[] { Kinds.HeartbeatNamespace, JoinOrder.Namespace, Namespace })
                {
                    var ns = await client.Get(Kubernetes.Kinds.Namespace.Resource, null, name, ct);
                    if (ns.Error is not { Kind: ApiErrorKind.NotFound })
                    {
                        objects.Add(new InstalledObject(Kubernetes.Kinds.Namespace.Resource.Type, ns.Required().Metadata));
                    }
                }

                break;
        }

        return objects;
    }

    /// <summary>
    /// People bind Daytwo's roles to others under names of their own; left behind, such a binding
    /// would take effect again with the next role of that name.
    /// </summary>
    private async Task<List<InstalledObject>> BindingsOfUsers(IReadOnlyList<InstalledObject> rights, CancellationToken ct)
    {
        var roles = rights
            .Where(found => found.Type == InstalledKind.ClusterRoles)
            .Select(found => found.Metadata.Name)
            .ToHashSet(StringComparer.Ordinal);
        var known = rights.Select(found => found.Metadata.Uid).ToHashSet(StringComparer.Ordinal);
        var bindings = new List<InstalledObject>();
        foreach (var type in (ResourceType[])[InstalledKind.ClusterRoleBindings, InstalledKind.RoleBindings])
        {
            bindings.AddRange(
                (await All(DynamicObject.Resource(type), new ListRequest(), ct))
                    .Where(binding =>
                        binding.Json["roleRef"] is { } role
                        && (string?)role["kind"] == InstalledKind.ClusterRoles.Kind
                        && roles.Contains((string?)role["name"] ?? "")
                        && !known.Contains(binding.Metadata.Uid))
                    .Select(binding => new InstalledObject(type, binding.Metadata)));
        }

        return bindings;
    }

    private async Task<IReadOnlyList<string>> Foreign(CancellationToken ct)
    {
        var found = new List<string>(await Names(Claims, selector: null, ct));
        foreach (var type in Workloads)
        {
            found.AddRange(await Names(type, NotInstalled, ct));
        }

        return found;
    }

    /// <summary>The operator and Kubernetes also write some, without the label.</summary>
    private async Task<IEnumerable<string>> ConfigMapsOfUsers(CancellationToken ct) =>
        from name in await Names(ConfigMap.Resource.Type, NotInstalled, ct)
        where name != "configmap/kube-root-ca.crt" && !name.StartsWith("configmap/daytwo-", StringComparison.Ordinal)
        select name;

    private async Task<IEnumerable<string>> Names(ResourceType type, string? selector, CancellationToken ct) =>
        from found in await All(AnyMetadata.Of(type), new ListRequest { Namespace = Namespace, LabelSelector = selector }, ct)
        select new InstalledObject(type, found.Metadata).ToString();

    private static BackupKey Key(Secret secret)
    {
        var data = secret.Data![SecretKeys.EncryptionKey];
        try
        {
            using var key = EncryptionKey.Parse(Encoding.UTF8.GetString(data));
            return new BackupKey(secret.Metadata.Name, key.Id, data);
        }
        catch (FormatException)
        {
            return new BackupKey(secret.Metadata.Name, null, data);
        }
    }

    /// <summary>All objects, or none where the API does not know the kind.</summary>
    private async Task<IReadOnlyList<T>> All<T>(Resource<T> resource, ListRequest request, CancellationToken ct) where T : class, IObject
    {
        // A kind whose definition changed a moment ago is refused for some seconds, while the API fills its cache.
        var result = await new Poll(time, TimeSpan.FromSeconds(1)) { MostTries = Tries }
            .Until(async () => await client.List(resource, request, ct), listed => listed.Error is not { Retryable: true }, ct);
        return result.Error is { Kind: ApiErrorKind.NotFound } ? [] : result.Required().All;
    }
}
