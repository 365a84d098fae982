using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Waiting;

namespace Daytwo.Operator.Fencing;

/// <summary>Fences a Node on a person's word. It needs no operator, which may have run on that machine.</summary>
/// <param name="progress">Gets what happens.</param>
public sealed class ManualFence(KubernetesClient client, TimeProvider time, Action<string> progress)
{
    private const string KubeletLeases = "kube-node-lease";

    /// <summary>Kubelet and agent renew their Leases every ten seconds, and the agent later when a service does not answer it.</summary>
    private static readonly TimeSpan Listening = TimeSpan.FromSeconds(25);

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);

    /// <returns>The sign of life that contradicts the person, who may have mistyped the name; null when the Node is fenced.</returns>
    public async Task<string?> Set(string name, CancellationToken ct)
    {
        // Watching for a renewal needs no clock that agrees with the machine's.
        var before = await Look(name, ct);
        progress($"listen for signs of life, for up to {Listening.TotalSeconds:0} s");
        var after = await new Poll(time, PollInterval, Listening).Until(() => Look(name, ct), now => now.Since(before) is not null, ct);
        if (after.Since(before) is { } signOfLife)
        {
            return signOfLife;
        }

        if (!FenceTaints.IsFenced(after.Node) || FenceTaints.HasBootedSince(after.Node))
        {
            progress($"add the taint {FenceTaints.OutOfService.Key}");
            (await client.JsonPatch(Node.Resource, null, name, FenceTaints.Adding(after.Node), null, ct)).Required();
        }

        return null;
    }

    /// <returns>What is left when Kubernetes has done its part, or the time is over.</returns>
    public async Task<FencedNode> AwaitEmpty(string name, TimeSpan limit, CancellationToken ct)
    {
        progress("wait until its pods and volumes have left");
        var node = (await client.Get(Node.Resource, null, name, ct)).Required();
        return await new Poll(time, PollInterval, limit)
            .Until(() => FencedNode.Read(client, node, ct), one => one is { Remains: null, Kept: [] }, ct);
    }

    private async Task<Signs> Look(string name, CancellationToken ct)
    {
        var kubelet = (await client.Get(Lease.Resource, KubeletLeases, name, ct)).OrNull();
        var agent = (await client.Get(Lease.Resource, Crds.Kinds.HeartbeatNamespace, name, ct)).OrNull();
        return new Signs((await client.Get(Node.Resource, null, name, ct)).Required(), kubelet?.Spec.RenewTime, agent?.Spec.RenewTime);
    }

    private sealed record Signs(Node Node, DateTimeOffset? Kubelet, DateTimeOffset? Agent)
    {
        public string? Since(Signs before)
        {
            if (Node.Status?.Ready == true)
            {
                return "its Node is Ready. That lasts for about a minute after a machine is switched off";
            }

            if (Kubelet != before.Kubelet)
            {
                return "its kubelet has just renewed its Lease";
            }

            return Agent != before.Agent ? "its agent has just renewed its heartbeat" : null;
        }
    }
}
