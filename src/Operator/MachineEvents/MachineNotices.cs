using Daytwo.AgentApi.Tasks;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.MachineEvents;

/// <summary>What is worth an event on a machine: how its tasks ended, and when its pods leave and may come back.</summary>
internal static class MachineNotices
{
    /// <summary>Null while a task has not ended.</summary>
    public static Notice? Of(HostTask task)
    {
        var (action, done, failed) = TaskKind.OfAny(task.Spec).Events;
        var message = task.Status.Message ?? "";
        return task.Status.State switch
        {
            HostTaskState.Succeeded => Notice.Normal(done, action, message),
            HostTaskState.Failed => Notice.Warning(failed, action, message),
            _ => null,
        };
    }

    /// <summary>Null when no upgrade began or ended to keep pods away from a worker.</summary>
    public static Notice? Of(Node before, Node after) => (UpgradeOf(before), UpgradeOf(after)) switch
    {
        (null, { } upgrade) => Notice.Normal("Draining", "Drain", $"NodeUpgrade {upgrade} moves its pods elsewhere"),
        ({ } upgrade, null) => Notice.Normal("DrainEnded", "Uncordon", $"NodeUpgrade {upgrade} no longer keeps pods away"),
        _ => null,
    };

    /// <summary>Null when the worker of a pool did not begin to end.</summary>
    public static Notice? Of(NodeClaim before, NodeClaim after) =>
        before.Metadata.DeletionTimestamp is null && after.Metadata.DeletionTimestamp is not null
            ? Notice.Normal("Draining", "Drain", $"NodePool {after.Spec.Pool} moves its pods elsewhere, and then terminates the machine")
            : null;

    /// <summary>Null when an upgrade has not stopped because of a machine.</summary>
    public static (string Machine, Notice Notice)? Of(NodeUpgrade before, NodeUpgrade after) =>
        after.Status.Failure is { } failure && failure != before.Status.Failure
            ? (failure.Host, Notice.Warning("UpgradeStopped", "Upgrade", $"NodeUpgrade {after.Metadata.Name} has stopped: {failure.Message}"))
            : null;

    private static string? UpgradeOf(Node node) => node.Metadata.Annotations?.GetValueOrDefault(Crds.Kinds.UpgradeAnnotation);
}
