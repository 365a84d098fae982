using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.Routes;
using Daytwo.Cloud;
using Daytwo.Crds.Pools;

namespace Daytwo.Operator.NodePools.Routes;

/// <summary>Without routes in the VPC, the bridge network reaches only the subnet that the cluster's machines are in.</summary>
internal static class SubnetReach
{
    /// <param name="cluster">Null when another pod network connects the machines.</param>
    /// <returns>The subnets that workers may start in.</returns>
    public static IReadOnlyList<Subnet> Of(Ec2Spec ec2, IReadOnlyList<Subnet> subnets, RecordedCluster? cluster)
    {
        if (cluster is null || ec2.RouteTables is not null)
        {
            return subnets;
        }

        var addresses = cluster.Controllers.Concat(cluster.Workers).Select(machine => Ipv4Text.Address(machine.Address)).ToArray();
        Subnet[] reached = [.. subnets.Where(subnet => addresses.All(one => one is null || subnet.Range?.Contains(one) != false))];
        // Other servers with EC2's API may have one flat network, of which subnets are only ranges.
        return reached.Length == 0 && ec2.Endpoint is not null ? subnets : reached;
    }

    /// <returns>Reason and message of a condition; null when all subnets are used.</returns>
    public static (string Reason, string Message)? Refusal(Ec2Spec ec2, IReadOnlyList<Subnet>? reached) =>
        reached is not null && reached.Count < ec2.Subnets.Count
            ? ("SubnetsApart", $"spec.ec2.subnets: no worker starts in {string.Join(", ", ec2.Subnets.Except(reached.Select(subnet => subnet.Id)))}, "
                + "because the bridge network reaches only the subnet of the cluster's machines: set spec.ec2.routeTables, or use another pod network")
            : null;
}
