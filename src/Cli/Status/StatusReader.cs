using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;

namespace Daytwo.Cli.Status;

/// <summary>Reads what <c>daytwo status</c> judges, also where only some kinds are installed or may be read.</summary>
internal static class StatusReader
{
    /// <exception cref="CliException">No kind is installed that could be shown.</exception>
    public static async Task<ClusterObjects> Read(KubernetesClient client, CancellationToken ct)
    {
        // All at once: none needs the answer of another.
        var (backups, hosts, pools) =
            (List(client, Kinds.EtcdBackups, ct), List(client, Kinds.Hosts, ct), List(client, Kinds.NodePools, ct));
        var (upgrades, rotations, rules) =
            (List(client, Kinds.NodeUpgrades, ct), List(client, Kinds.CertRotations, ct), List(client, Kinds.AdmissionRules, ct));
        await Task.WhenAll(backups, hosts, pools, upgrades, rotations, rules);
        var found = new ClusterObjects
        {
            EtcdBackups = await backups,
            Hosts = await hosts,
            NodePools = await pools,
            NodeUpgrades = await upgrades,
            CertRotations = await rotations,
            AdmissionRules = await rules,
        };
        if (found.Hosts.Items.Count > 0)
        {
            // Nodes first: a claim is there before its Node, and goes after it.
            found = found with { Nodes = await List(client, Node.Resource, ct), NodeClaims = await List(client, Kinds.NodeClaims, ct) };
            var description = await DescribedHosts.Source(client, ct);
            ThrowIfUnknown(description.Refusal);
            found = found.DescribedBy(description);
        }

        return found.EtcdBackups.IsInstalled || found.Hosts.IsInstalled || found.AdmissionRules.IsInstalled
            ? found
            : throw new CliException(
                "the kind EtcdBackup is not installed in this cluster; install it with 'daytwo crds | kubectl apply --server-side -f -'",
                ExitCode.NotFound);
    }

    public static async Task<Listed<T>> List<T>(KubernetesClient client, Resource<T> kind, CancellationToken ct) where T : class, IObject
    {
        var answer = await client.List(kind, new ListRequest(), ct);
        ThrowIfUnknown(answer.Error);
        return new Listed<T>(answer.Succeeded(out var page) ? page.Items : [], answer.Error);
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
