using Daytwo.AgentApi;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;

namespace Daytwo.Status;

/// <summary>Machines as the operator sees them: with the roles of the cluster's description.</summary>
/// <param name="Unchecked">Says why the machines are shown as they report themselves instead; null when they are not.</param>
public sealed record DescribedHosts(IReadOnlyList<Host> All, string? Unchecked)
{
    /// <summary>Null when there are no Hosts, or they are shown as they report themselves.</summary>
    public RecordedCluster? Cluster { get; init; }

    /// <summary>Null when there is no description that can be read.</summary>
    public ExpectedMachines? Expected { get; init; }

    /// <summary>The ConfigMap with the description, or the API's refusal.</summary>
    public static async Task<Listed<ConfigMap>> Source(KubernetesClient client, CancellationToken ct)
    {
        var answer = await client.Get(ConfigMap.Resource, JoinOrder.Namespace, JoinOrder.Cluster, ct);
        return new Listed<ConfigMap>(answer.Succeeded(out var source) ? [source] : [], answer.Error);
    }

    public static DescribedHosts Of(IReadOnlyList<Host> reported, Listed<ConfigMap> source)
    {
        if (!source.IsRead || source.Missing is not null)
        {
            return AsReported($"the cluster's description was not read: {source.Missing ?? "the API has not answered yet"}");
        }

        try
        {
            var description = source.Items.SingleOrDefault();
            if (RecordedCluster.Read(description) is not { } cluster)
            {
                return AsReported("the cluster is not described: run 'daytwo install --spec cluster.yaml'");
            }

            return new DescribedHosts(HostFilter.Apply(reported, cluster).All, null)
            {
                Cluster = reported.Count > 0 ? cluster : null,
                Expected = new([.. cluster.Machines.Select(machine => machine.Name)], description!.Metadata.CreationTimestamp),
            };
        }
        catch (HostException e)
        {
            return AsReported(e.Message);
        }

        DescribedHosts AsReported(string reason) =>
            new(reported, reported.Count == 0 ? null : $"Roles are shown as the machines report them, because {reason}");
    }
}
