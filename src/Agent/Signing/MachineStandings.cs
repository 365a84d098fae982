using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Pki.Issuing;

namespace Daytwo.Agent.Signing;

/// <summary>
/// Reads what is known about a machine whose certificate is to be signed. It asks the API, and does not rely on the operator's verdict.
/// </summary>
internal sealed class MachineStandings(KubernetesClient client)
{
    /// <param name="user">Who asks.</param>
    public async Task<MachineStanding> Read(string user, RequestedCertificate wanted, CancellationToken ct)
    {
        var machine = MachineCertificates.MachineOf(user);
        var standing = new MachineStanding { HasHost = await Find(Kinds.Hosts, machine, ct) is not null };
        if (wanted.CommonName == user)
        {
            // An agent renews its own also while the rights to read the rest are still those of an earlier release.
            return standing;
        }

        var claim = await Find(Kinds.NodeClaims, machine, ct);
        var task = await Find(Kinds.HostTasks, machine, ct);
        return standing with
        {
            Cluster = await RecordedCluster.Read(client, ct),
            Claimed = claim is { Metadata.DeletionTimestamp: null } ? new RecordedMachine(machine, claim.Status.Address ?? "") : null,
            HasNode = await Find(Node.Resource, machine, ct) is not null,
            IsRenewing = task is { Spec.Renew: not null, Status.State: HostTaskState.Running },
        };
    }

    private async Task<T?> Find<T>(Resource<T> resource, string name, CancellationToken ct)
        where T : class, IObject
    {
        var found = await client.Get(resource, null, name, ct);
        return found.Error is { Kind: ApiErrorKind.NotFound } ? null : found.Required();
    }
}
