using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Waiting;

namespace Daytwo.Kubernetes.Draining;

/// <summary>
/// Moves the pods of a node elsewhere, as <c>kubectl drain</c> does: the budgets of their owners decide when each may go.
/// </summary>
/// <param name="progress">Gets what happens.</param>
public sealed class NodeDrain(KubernetesClient client, TimeProvider time, Action<string> progress)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>Whether the node leaves for good, so that hostPath and local PersistentVolumes count as local data.</summary>
    public bool LosesDisk { get; init; }

    /// <summary>Why a command would not drain the node, with the options that let it; null when it would.</summary>
    public static string? Objection(DrainPlan plan) => plan.Objection("add --force", "add --delete-emptydir-data");

    /// <summary>What would be lost with the disk of a node that is off, and how to accept that; null when nothing would.</summary>
    public static async Task<string?> LossOfDisk(KubernetesClient client, string node, CancellationToken ct)
    {
        var policy = new DrainPolicy { LostDisk = new LostDisk(node, await LostDisk.ReadVolumes(client, ct).ConfigureAwait(false)) };
        var plan = DrainPlan.OfSilentNode(await DrainedPods.On(client, node, ct).ConfigureAwait(false), policy);
        return plan.LosesData ? plan.DataObjection("save the data and add --delete-emptydir-data") : null;
    }

    /// <summary>Returns when only pods are left that stay. Nothing new is scheduled there until someone uncordons the node.</summary>
    /// <exception cref="DrainException">A pod must not go, or did not in time; the message names it and the reason.</exception>
    public async Task Run(string node, DrainPolicy policy, TimeSpan limit, CancellationToken ct)
    {
        if (LosesDisk && !policy.DeleteLocalData)
        {
            policy = policy with { LostDisk = new LostDisk(node, await LostDisk.ReadVolumes(client, ct).ConfigureAwait(false)) };
        }

        if (Objection(DrainPlan.Of(await DrainedPods.On(client, node, ct).ConfigureAwait(false), policy)) is { } objection)
        {
            throw new DrainException(objection);
        }

        progress("cordon");
        (await client.JsonPatch(
            Node.Resource, null, node, [JsonPatchOperation.Add("/spec/unschedulable", true)], null, ct).ConfigureAwait(false)).Required();
        var first = new FirstPods(await DrainedPods.On(client, node, ct).ConfigureAwait(false));
        if (await new Poll(time, PollInterval, limit).UntilHealthy(EvictNext, ct).ConfigureAwait(false) is { } left)
        {
            throw new DrainException(left);
        }

        async Task<string?> EvictNext()
        {
            var plan = DrainPlan.Of(first.WithoutSuccessors(await DrainedPods.On(client, node, ct).ConfigureAwait(false)), policy);
            var current = await client.Get(Node.Resource, null, node, ct).ConfigureAwait(false);
            // Each evicted pod would come back, and be evicted again.
            if (current.OrNull() is { } found && found.Spec?.Unschedulable != true)
            {
                throw new DrainException($"somebody has uncordoned {node}, so its drain has stopped");
            }

            // A pod may have arrived just before the cordon.
            if (Objection(plan) is { } late)
            {
                throw new DrainException($"{late}. {node} stays cordoned");
            }

            var refusals = new List<string>();
            foreach (var pod in plan.Next)
            {
                if (await DrainedPods.Evict(client, pod, ct).ConfigureAwait(false) is { } refusal)
                {
                    refusals.Add($"{DrainedPods.Name(pod)}: {refusal}");
                }
                else
                {
                    progress($"evict {DrainedPods.Name(pod)}");
                }
            }

            return plan.Leaving.Count == 0 ? null
                : $"{node} still has {plan.Leaving.Count} {(plan.Leaving.Count == 1 ? "pod" : "pods")} after {limit.TotalMinutes:0} min, and stays cordoned: "
                    + string.Join("; ", refusals.DefaultIfEmpty(DrainedPods.Waiting(plan.Leaving) + " do not end"));
        }
    }
}

/// <summary>A node keeps pods that it should not have any more.</summary>
public sealed class DrainException(string message) : Exception(message);
