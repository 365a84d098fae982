using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Operator.Health;
using Daytwo.Runtime.Election;

namespace Daytwo.Cli.Clusters;

/// <summary>A control plane machine that a command takes out of the cluster.</summary>
/// <param name="IsGone">Whether it is known to be lost for good.</param>
internal sealed record LeavingMachine(string Name, bool IsGone)
{
    /// <summary>
    /// The operator keeps the Lease until a task on the control plane has ended, and a task on a dead machine never ends. Taking that Lease
    /// over is safe, because the only machine that may be down for its sake is the one that leaves.
    /// </summary>
    /// <returns>Who holds the Lease for nothing but such a task; null when it is free or is held for other work.</returns>
    public async Task<string?> StrandedHolder(KubernetesClient client, LeaseReference lease, TimeProvider time, CancellationToken ct)
    {
        if (await Turn.Holder(client, lease, ct) is not { } holder || !await IsDead(client, time, ct))
        {
            return null;
        }

        var open = (await client.ListIfInstalled(Kinds.HostTasks, ct))
            .Where(task => task.Spec.Holder == holder && task.Status.State is not (HostTaskState.Succeeded or HostTaskState.Failed))
            .Select(task => task.Metadata.Name);
        return open.SequenceEqual([Name]) ? holder : null;
    }

    private async Task<bool> IsDead(KubernetesClient client, TimeProvider time, CancellationToken ct) =>
        IsGone || ((await client.Get(Kinds.Hosts, null, Name, ct)).OrNull() is { } host && host.Health(time.GetUtcNow()).IsSilent);
}
