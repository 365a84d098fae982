using Daytwo.AgentApi;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;

namespace Daytwo.Operator.CertificateRequests;

/// <summary>Reads what is known about machines that ask for certificates.</summary>
internal sealed class MachineStandings(KubernetesClient client, Informer<Node> nodes, Informer<NodeClaim> claims)
{
    /// <summary>Machines ask as soon as they got a task or a Host, which informers may not know by then.</summary>
    /// <param name="joining">Null when the machine is in the cluster already.</param>
    public async Task<MachineStanding> Read(string machine, JoiningMachine? joining, CancellationToken ct)
    {
        var host = await client.Get(Kinds.Hosts, null, machine, ct);
        var tasks = await client.List(Kinds.HostTasks, new ListRequest { FieldSelector = "metadata.name=" + machine }, ct);
        var claim = joining is { IsExpected: false } ? null : claims.Store.Get(new ObjectKey("", machine));
        // A request that is denied stays so.
        claim?.RequireReadable();
        return new MachineStanding
        {
            Cluster = await Cluster(ct),
            Claimed = claim is null ? null : new RecordedMachine(machine, claim.Status.Address ?? ""),
            HasHost = host.Error is not { Kind: ApiErrorKind.NotFound } && host.Required() is not null,
            HasNode = nodes.Store.Get(new ObjectKey("", machine)) is not null,
            IsRenewing = tasks.Required().RequireAll().Any(task => task is { Spec.Renew: not null, Status.State: HostTaskState.Running }),
        };
    }

    /// <summary>A description that cannot be read is as good as none, and mended in the same way.</summary>
    private async Task<RecordedCluster?> Cluster(CancellationToken ct)
    {
        try
        {
            return await RecordedCluster.Read(client, ct);
        }
        catch (HostException)
        {
            return null;
        }
    }
}
