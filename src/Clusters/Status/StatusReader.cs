using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator;
using Daytwo.Status.Notifications;

namespace Daytwo.Status;

/// <summary>Reads what <c>daytwo status</c> judges, also where only some kinds are installed or may be read.</summary>
public static class StatusReader
{
    /// <summary>For the first answer, which is small. An API that takes longer is down for all that matters.</summary>
    private static readonly TimeSpan FirstAnswer = TimeSpan.FromSeconds(10);

    /// <exception cref="NotInstalledException">No kind is installed that could be shown.</exception>
    /// <exception cref="TimeoutException">The API does not answer.</exception>
    public static async Task<ClusterObjects> Read(KubernetesClient client, TimeProvider time, CancellationToken ct)
    {
        var leases = await Leases(client, time, ct);
        // Before the Hosts, for whose findings they vouch.
        var heartbeats = await List(client, Lease.Resource, ct, Kinds.HeartbeatNamespace);
        var (backups, hosts, pools) =
            (List(client, Kinds.EtcdBackups, ct), List(client, Kinds.Hosts, ct), List(client, Kinds.NodePools, ct));
        var (upgrades, rotations, rules) =
            (List(client, Kinds.NodeUpgrades, ct), List(client, Kinds.CertRotations, ct), List(client, Kinds.AdmissionRules, ct));
        var (nodes, deployments) = (List(client, Node.Resource, ct), Deployment(client, ct));
        var ledgers = Own(client, ConfigMap.Resource, LedgerStore.Name, ct);
        await Task.WhenAll(backups, hosts, pools, upgrades, rotations, rules, nodes, deployments, ledgers);
        var found = new ClusterObjects
        {
            EtcdBackups = await backups,
            Hosts = await hosts,
            NodePools = await pools,
            NodeUpgrades = await upgrades,
            CertRotations = await rotations,
            AdmissionRules = await rules,
            Nodes = await nodes,
            Deployments = await deployments,
            Ledgers = await ledgers,
            Leases = leases,
        };
        if (found.Hosts.Items.Count > 0)
        {
            // After the Nodes: a claim is there before its Node, and goes after it.
            var (claims, tasks) = (List(client, Kinds.NodeClaims, ct), List(client, Kinds.HostTasks, ct));
            var description = DescribedHosts.Source(client, ct);
            await Task.WhenAll(claims, tasks, description);
            ThrowIfUnknown((await description).Refusal);
            found = found with { NodeClaims = await claims, HostTasks = await tasks, Heartbeats = heartbeats };
            found = found.DescribedBy(await description);
        }

        return found.EtcdBackups.IsInstalled || found.Hosts.IsInstalled || found.AdmissionRules.IsInstalled
            ? found
            : throw new NotInstalledException(
                "the CRD EtcdBackup is not installed in this cluster; install it with 'daytwo crds | kubectl apply --server-side -f -'");
    }

    public static Task<Listed<T>> List<T>(KubernetesClient client, Resource<T> kind, CancellationToken ct, string? @namespace = null)
        where T : class, IObject => List(client, kind, new ListRequest { Namespace = @namespace }, ct);

    public static async Task<Listed<T>> List<T>(KubernetesClient client, Resource<T> kind, ListRequest request, CancellationToken ct)
        where T : class, IObject
    {
        var answer = await client.List(kind, request, ct);
        ThrowIfUnknown(answer.Error);
        return new Listed<T>(answer.Succeeded(out var page) ? page.All : [], answer.Error);
    }

    private static async Task<Listed<Lease>> Leases(KubernetesClient client, TimeProvider time, CancellationToken ct)
    {
        using var timeout = new CancellationTokenSource(FirstAnswer, time);
        using var limited = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        try
        {
            return await List(client, Lease.Resource, limited.Token, Kinds.SecretsNamespace);
        }
        catch (OperationCanceledException e) when (!ct.IsCancellationRequested)
        {
            throw new TimeoutException($"the Kubernetes API did not answer within {FirstAnswer.TotalSeconds:0} s", e);
        }
    }

    public static Task<Listed<OperatorDeployment>> Deployment(KubernetesClient client, CancellationToken ct) =>
        Own(client, OperatorDeployment.Resource, OperatorState.Name, ct);

    /// <summary>One object of Daytwo's namespace.</summary>
    private static async Task<Listed<T>> Own<T>(KubernetesClient client, Resource<T> kind, string name, CancellationToken ct)
        where T : class, IObject
    {
        var answer = await client.Get(kind, Kinds.SecretsNamespace, name, ct);
        ThrowIfUnknown(answer.Error);
        return new Listed<T>(answer.Succeeded(out var found) ? [found] : [], answer.Error);
    }

    /// <summary>A kind may be missing, or a right. After any other refusal it is unknown whether all is well.</summary>
    private static void ThrowIfUnknown(ApiError? refusal)
    {
        if (refusal is { Kind: not (ApiErrorKind.NotFound or ApiErrorKind.Forbidden) })
        {
            throw new ApiErrorException(refusal);
        }
    }
}
