using Daytwo.AgentApi;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;

namespace Daytwo.Agent.Routes;

/// <summary>The cluster as its administrator described it. Many who ask at the same time make one request.</summary>
internal sealed class ClusterRecord(KubernetesClient client, TimeProvider time)
{
    private const string Remedy = "'daytwo install --spec cluster.yaml' writes it, and lets agents read it";

    /// <summary>How old an answer may be.</summary>
    public static readonly TimeSpan Age = TimeSpan.FromSeconds(5);

    private (RecordedCluster? Cluster, string Fault) _found;
    private long? _readAt;
    private (long At, IReadOnlyList<NodeClaim> All)? _claims;

    /// <returns>The cluster; or null, and why there is none.</returns>
    public async Task<(RecordedCluster? Cluster, string Fault)> Read(CancellationToken ct)
    {
        if (_readAt is not { } at || time.GetElapsedTime(at) > Age)
        {
            var now = time.GetTimestamp();
            _found = await Find(ct);
            _readAt = now;
        }

        return _found;
    }

    /// <summary>The machines of pools, which the description does not have; none in a cluster without that kind.</summary>
    /// <exception cref="ApiErrorException">The API refuses.</exception>
    public async Task<IReadOnlyList<NodeClaim>> Claims(CancellationToken ct)
    {
        if (_claims is not { } known || time.GetElapsedTime(known.At) > Age)
        {
            var now = time.GetTimestamp();
            _claims = known = (now, (await client.List(Kinds.NodeClaims, new ListRequest(), ct)).OrNull()?.All ?? []);
        }

        return known.All;
    }

    private async Task<(RecordedCluster? Cluster, string Fault)> Find(CancellationToken ct)
    {
        try
        {
            return (await RecordedCluster.Read(client, ct), $"the cluster is not described: {Remedy}");
        }
        catch (HostException e)
        {
            return (null, e.Message);
        }
        catch (ApiErrorException e) when (e.Error.Kind == ApiErrorKind.Forbidden)
        {
            // Agents may be newer than the roles in the cluster.
            return (null, $"the description of the cluster is closed to this agent: {Remedy}");
        }
    }
}
