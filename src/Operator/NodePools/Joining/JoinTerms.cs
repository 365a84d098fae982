using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Operator.NodePools.Claims;
using Daytwo.Releases;

namespace Daytwo.Operator.NodePools.Joining;

/// <summary>Decides the settings that new machines join with.</summary>
/// <param name="Cluster">
/// As its administrator described it. It says where the API is: machines report an address, too, but may want to have the tokens of others.
/// </param>
/// <param name="Authority">The certificate of the cluster's authority, PEM.</param>
/// <param name="Namespace">Of the operator, which hands out Daytwo's program.</param>
/// <param name="Digest">Of that program.</param>
internal sealed record JoinTerms(
    RecordedCluster Cluster, IReadOnlyCollection<Host> Hosts, string Authority, string Namespace, string Digest)
{
    /// <exception cref="JoinException">No machine can join this cluster.</exception>
    public UserData For(NodeClaim claim, InstanceAttempt attempt, string token)
    {
        if (JoinObstacles.Of(Cluster, Hosts, claim.Spec).FirstOrDefault() is { } obstacle)
        {
            throw new JoinException(obstacle.ToString());
        }

        var server = Cluster.Server;
        var releases = new WorkerReleases(Cluster, Hosts);
        var order = new JoinOrder(claim.Metadata.Name, server, Authority, token)
        {
            PodRange = claim.Spec.PodRange,
            Kubernetes = releases.Kubernetes!,
            Containerd = ContainerdReleases.IsTooOld(releases.Containerd) ? ContainerdReleases.Default : releases.Containerd,
            Kubelet = claim.Spec.Kubelet ?? new Dictionary<string, string>(),
            // Who only speaks like EC2 has no metadata service.
            Spot = attempt.Offering.Capacity == CapacityType.Spot && claim.Spec.Ec2.Endpoint is null,
            Taints =
            [
                $"{ClaimJoin.Taint}:NoSchedule",
                .. (claim.Spec.Taints ?? []).Select(taint => $"{taint.Key}{(string.IsNullOrEmpty(taint.Value) ? "" : "=" + taint.Value)}:{taint.Effect}"),
            ],
        };
        var program = $"{server}/api/v1/namespaces/{Namespace}/services/daytwo-operator:http/proxy"
            + WorkerPrograms.PathOf(WorkerPrograms.ArchitectureOf(attempt.Offering.Type));
        return new UserData(order, program, Digest, claim.Spec.Ec2.Setup);
    }
}
