using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Writes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Operator.Hosts;

/// <summary>
/// Decides which machines get a Host: those that an administrator described, and those of NodePools. Agents create none, so a machine that
/// was removed stays out.
/// </summary>
internal static class MissingHosts
{
    /// <param name="cluster">Null when nobody has described the cluster.</param>
    public static IReadOnlyList<HostWrite> Of(
        RecordedCluster? cluster, IReadOnlyList<NodeClaim> claims, IReadOnlyList<Node> nodes, IReadOnlyList<Host> hosts)
    {
        var filtered = HostFilter.Apply(hosts, cluster).All;
        if (RestoreHold.Of(filtered) is not null)
        {
            // The description may list machines that were removed since the backup.
            return [];
        }

        var present = hosts.Select(host => host.Metadata.Name).ToHashSet(StringComparer.Ordinal);
        var joined = nodes.Select(node => node.Metadata.Name).ToHashSet(StringComparer.Ordinal);
        // A new object holds no work for a restore that was before it. With an epoch that a worker chose, it would miss the next one.
        var epoch = filtered
            .Where(host => !HostFilter.IsOutsideControlPlane(host))
            .Select(host => host.Spec.RestoreEpoch)
            .DefaultIfEmpty()
            .Max();
        return
        [
            .. (cluster?.Machines ?? []).Select(machine => new ObjectMetaWrite { Name = machine.Name })
                // Until its kubelet runs, a machine gets its certificates as one that joins, and such a machine has no Host.
                .Concat(claims
                    .Where(claim => claim.Metadata.DeletionTimestamp is null && joined.Contains(claim.Metadata.Name))
                    .Select(Owned))
                .Where(machine => present.Add(machine.Name!))
                .Select(machine => new HostWrite { Metadata = machine, Spec = new HostSpecWrite(epoch) }),
        ];
    }

    /// <summary>The Host goes with the claim, also when it was created while the claim was being deleted.</summary>
    private static ObjectMetaWrite Owned(NodeClaim claim) => new()
    {
        Name = claim.Metadata.Name,
        OwnerReferences =
        [
            new OwnerReference
            {
                ApiVersion = Kinds.NodeClaims.Type.ApiVersion,
                Kind = Kinds.NodeClaims.Type.Kind,
                Name = claim.Metadata.Name,
                Uid = claim.Metadata.Uid,
            },
        ],
    };
}
