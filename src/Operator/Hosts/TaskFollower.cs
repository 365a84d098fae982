using Daytwo.AgentApi.Tasks;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Operator.Hosts;

/// <summary>The ways in which a task ends.</summary>
public enum TaskEnding
{
    Succeeded,

    /// <summary>Its agent says so, or it was abandoned.</summary>
    Failed,

    /// <summary>Its agent did not take it in time.</summary>
    Unanswered,

    /// <summary>
    /// Its machine has left the cluster or was replaced, or the cluster was restored since. That says nothing about the step, which is
    /// decided anew.
    /// </summary>
    Obsolete,
}

/// <summary>How a task ended.</summary>
/// <param name="Message">Without the name of the machine in front.</param>
public sealed record TaskEnd(TaskEnding Kind, DateTimeOffset At, string Message);

/// <summary>What to do about a task now.</summary>
/// <param name="End">Null while it goes on. The status must have it before the effect clears the task.</param>
/// <param name="WakeAt">When to look again if the task does not change.</param>
public sealed record FollowedTask(TaskEnd? End, MachineEffect? Effect, DateTimeOffset? WakeAt);

/// <summary>Follows a task to its end, for all operations and commands that give tasks to machines.</summary>
public static class TaskFollower
{
    /// <summary>The policy host-task.daytwo.dev lets a running task be deleted only with it. Agents cannot remove it.</summary>
    public const string AbandonedAnnotation = "daytwo.dev/abandoned";

    /// <summary>Its value when the machine was taken out of the cluster.</summary>
    public const string Removed = "removed";

    /// <summary>How the holder of a task begins that this command has created.</summary>
    public const string RestartCommand = "daytwo restart";

    /// <inheritdoc cref="RestartCommand"/>
    public const string RebootCommand = "daytwo reboot";

    /// <inheritdoc cref="RestartCommand"/>
    public const string RehearseCommand = "daytwo upgrade rehearse";

    /// <param name="hasTurn">Whether the one who follows it holds the control plane's Lease.</param>
    public static FollowedTask Follow(HostTask task, IReadOnlyList<Host> hosts, bool hasTurn, DateTimeOffset wall)
    {
        if (EndOf(task, wall) is { } end)
        {
            var isObsolete = end.Kind != TaskEnding.Succeeded
                && (IsReplaced(task.Metadata.Name, task.Metadata.CreationTimestamp, hosts)
                    || IsFromBeforeRestore(task, hosts)
                    || IsFromBeforeRebuild(task, hosts));

            // An agent may refuse such a task before it has reported the restore, and only that report is believed.
            var reportedBy = end.At + HostOrders.ReportTimeout;
            var isRefused = FailureReason(task) == HostTaskReasons.Restored && end.At == task.Status.CompletedAt;
            if (isRefused && !isObsolete && (wall < reportedBy || !HasReportedSince(task, hosts)))
            {
                return new FollowedTask(null, null, wall < reportedBy ? reportedBy : wall + HostOrders.ReportTimeout);
            }

            return new FollowedTask(isObsolete ? end with { Kind = TaskEnding.Obsolete } : end, new MachineEffect.Clear(task), null);
        }

        var effect = task.Spec.Holder is not null && !hasTurn ? new MachineEffect.AcquireLock() : null;
        var since = IsUnanswered(task) ? task.Metadata.CreationTimestamp : null;
        return new FollowedTask(null, effect, (since ?? wall) + HostOrders.ReportTimeout);
    }

    /// <returns>Null while the task goes on.</returns>
    public static TaskEnd? EndOf(HostTask task, DateTimeOffset wall)
    {
        var (name, message) = (task.Metadata.Name, task.Status.Message ?? "");
        if (task.Status.State is HostTaskState.Succeeded or HostTaskState.Failed)
        {
            var kind = task.Status.State == HostTaskState.Succeeded ? TaskEnding.Succeeded : TaskEnding.Failed;
            var text = message.StartsWith(name + ": ", StringComparison.Ordinal) ? message[(name.Length + 2)..] : message;
            return new TaskEnd(kind, CompletedAt(task, wall), text);
        }

        if (Abandonment(task) == Removed)
        {
            return new TaskEnd(TaskEnding.Obsolete, ApiTime.Of(wall), "the machine was removed from the cluster");
        }

        if (IsUnanswered(task) && task.Metadata.CreationTimestamp + HostOrders.ReportTimeout is { } limit && limit <= wall)
        {
            var silence = $"the agent of {name} does not answer; 'systemctl status daytwo-agent' there shows why";
            return new TaskEnd(TaskEnding.Unanswered, limit, silence);
        }

        if (!IsAbandoned(task))
        {
            return null;
        }

        var abandoned = $"the task was abandoned by hand, or was not finished within {TaskKind.OfAny(task.Spec).TimeLimit.TotalMinutes:0} min "
            + $"({LastWord(task) ?? "no message"}); 'journalctl --unit=daytwo-agent' there shows why";
        return new TaskEnd(TaskEnding.Failed, ApiTime.Of(wall), abandoned);
    }

    /// <summary>What its agent said last, or why that cannot be read; null when it has said nothing.</summary>
    public static string? LastWord(HostTask task) => task.Metadata.Unreadable ?? task.Status.Message;

    /// <summary>Whether the task itself shows that it is over, so that no clock has to be believed.</summary>
    public static bool HasResult(HostTask task) =>
        task.Status.State is HostTaskState.Succeeded or HostTaskState.Failed || IsAbandoned(task);

    /// <summary>The command deletes such a task, unless it was interrupted.</summary>
    public static bool IsLeftByCommand(HostTask task) => HasResult(task) && IsOfCommand(task);

    public static bool IsOfCommand(HostTask task) =>
        CommandLease.CommandOf(task.Spec.Holder ?? "") is RestartCommand or RebootCommand or RehearseCommand;

    /// <summary>Whether the operator, a command or a person has given a task up.</summary>
    public static bool IsAbandoned(HostTask task) => Abandonment(task) is not null;

    /// <summary>Whether the machine that had a name at some time has left. A new Host has the name when it was replaced.</summary>
    /// <param name="then">Null when it is unknown.</param>
    public static bool IsReplaced(string machine, DateTimeOffset? then, IReadOnlyList<Host> hosts) =>
        hosts.FirstOrDefault(host => host.Metadata.Name == machine) is not { } present
        || present is { Status.ReportedAt: null, Metadata.Unreadable: null }
        || present.Metadata.CreationTimestamp > then;

    /// <summary>An agent that has not been upgraded yet has no reason for a refusal after a restore, only these words.</summary>
    private static string? FailureReason(HostTask task)
    {
        const string OfOlderAgents = "the cluster was restored from a backup since this was decided";
        return task.Status.Message?.Contains(OfOlderAgents, StringComparison.Ordinal) == true
            ? HostTaskReasons.Restored
            : task.Status.Conditions?.FirstOrDefault(condition => condition.Type == ConditionTypes.Failed)?.Reason;
    }

    /// <summary>Both times are by the machine's clock, so this holds while the operator's clock is ahead.</summary>
    private static bool HasReportedSince(HostTask task, IReadOnlyList<Host> hosts) =>
        hosts.Any(host => host.Metadata.Name == task.Metadata.Name && host.Status.ReportedAt > task.Status.CompletedAt);

    /// <summary>A task whose status cannot be read may be running.</summary>
    private static bool IsUnanswered(HostTask task) => task is { Status.State: null, Metadata.Unreadable: null };

    /// <summary>A machine's epoch never goes back, so one that reports an earlier epoch was rebuilt.</summary>
    private static bool IsFromBeforeRebuild(HostTask task, IReadOnlyList<Host> hosts) =>
        hosts.Any(host => host.Metadata.Name == task.Metadata.Name && (host.Status.RestoreEpoch ?? 0) < task.Spec.RestoreEpoch);

    /// <summary>A backup has the tasks of its time, and agents refuse them. The control plane must confirm the restore.</summary>
    private static bool IsFromBeforeRestore(HostTask task, IReadOnlyList<Host> hosts)
    {
        var epoch = hosts.FirstOrDefault(host => host.Metadata.Name == task.Metadata.Name)?.Status.RestoreEpoch;
        return epoch > task.Spec.RestoreEpoch
            && hosts.Any(host => host.Status.Role == HostRole.Controller && host.Status.RestoreEpoch == epoch);
    }

    private static string? Abandonment(HostTask task) => task.Metadata.Annotations?.GetValueOrDefault(AbandonedAnnotation);

    /// <summary>By the machine's clock, which may be ahead of the operator's by minutes, and not by more.</summary>
    private static DateTimeOffset CompletedAt(HostTask task, DateTimeOffset wall) =>
        task.Status.CompletedAt is { } reported && reported <= wall + HostOrders.ReportTimeout ? reported : ApiTime.Of(wall);
}
