using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Writes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Runtime;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.Hosts;

/// <summary>Gives machines their tasks on behalf of objects of one kind.</summary>
/// <param name="label">On tasks: the object that ordered them.</param>
internal sealed class HostOrders(KubernetesClient client, Informer<HostTask> tasks, ControlPlaneLock turn, string label)
{
    /// <summary>Agents report every minute, and at once after a task.</summary>
    public static readonly TimeSpan ReportTimeout = TimeSpan.FromMinutes(3);

    /// <summary>Whether the API may have created a task without saying so.</summary>
    private bool _isInDoubt;

    /// <summary>The object that ordered a task; none for those of others.</summary>
    public IEnumerable<ObjectKey> OwnerOf(HostTask task) =>
        task.Metadata.Labels?.GetValueOrDefault(label) is { } name ? [new ObjectKey("", name)] : [];

    /// <summary>The tasks that an object ordered.</summary>
    public IReadOnlyList<HostTask> Of(ObjectKey owner) => [.. tasks.Store.List().Where(task => OwnerOf(task).Contains(owner))];

    /// <summary>Whether a machine runs a part of the control plane, of which one at a time may stop.</summary>
    public static bool NeedsTurn(Host host) => host.Status.Role != HostRole.Worker;

    /// <summary>Why a machine is not fit for work, or to do without another one; null when it is.</summary>
    public static string? Trouble(Host host, DateTimeOffset wall)
    {
        var ready = host.Status.Conditions?.FirstOrDefault(condition => condition.Type == ConditionTypes.Ready);
        return !(host.Status.ReportedAt + ReportTimeout > wall)
                ? $"the agent of {host.Metadata.Name} does not report; 'systemctl status daytwo-agent' there shows why"
            : ready?.Status == ConditionStatus.False ? $"{host.Metadata.Name}: {ready.Message}"
            : null;
    }

    /// <summary>Whether a task is over.</summary>
    public static bool HasEnded(HostTask task, DateTimeOffset wall) =>
        HasResult(task) || OverdueTasks.IsAbandoned(task) || IsUnanswered(task, wall);

    /// <summary>Whether the agent did not take a task in time.</summary>
    public static bool IsUnanswered(HostTask task, DateTimeOffset wall) =>
        task.Status.State is null && task.Metadata.CreationTimestamp + ReportTimeout <= wall;

    /// <summary>When a task ended by its machine's clock, which may be ahead of the operator's by minutes, and not by more.</summary>
    public static DateTimeOffset CompletedAt(HostTask task, DateTimeOffset wall) =>
        task.Status.CompletedAt is { } reported && reported <= wall + ReportTimeout ? reported : ApiTime.Of(wall);

    /// <summary>The result of a finished task, without the name of its machine in front.</summary>
    public static string? Outcome(HostTask task, DateTimeOffset wall)
    {
        var (name, message) = (task.Metadata.Name, task.Status.Message);
        if (IsUnanswered(task, wall))
        {
            return $"the agent of {name} does not answer; 'systemctl status daytwo-agent' there shows why";
        }

        if (!HasResult(task) && OverdueTasks.IsAbandoned(task))
        {
            return $"the task was abandoned by hand, or was not finished within an hour ({message ?? "no message"}); "
                + "'journalctl --unit=daytwo-agent' there shows why";
        }

        return message?.StartsWith(name + ": ", StringComparison.Ordinal) == true ? message[(name.Length + 2)..] : message;
    }

    public bool HasTurn(ObjectKey owner) => turn.IsHeldFor(owner.Name);

    public async Task<StepOutcome> AcquireLock(ObjectKey owner, CancellationToken ct) =>
        await turn.Take(owner.Name, ct) is { } busy ? StepOutcome.Failed(busy) : StepOutcome.Ok;

    /// <summary>Lets the agent of a machine do something, in its turn.</summary>
    public async Task<StepOutcome> Give(ReconcileContext context, Host host, HostTaskSpec spec, CancellationToken ct)
    {
        if (_isInDoubt && await HasTasksAfterAll(ct))
        {
            return StepOutcome.Failed("the API's answer to the last task was lost; deciding again with the tasks that exist");
        }

        if (NeedsTurn(host) && await AcquireLock(context.Key, ct) is { Failure: not null } busy)
        {
            return busy;
        }

        var name = host.Metadata.Name;
        var write = new HostTaskWrite
        {
            Metadata = new ObjectMetaWrite { Name = name, Labels = new Dictionary<string, string> { [label] = context.Key.Name } },
            Spec = spec with { Holder = NeedsTurn(host) ? turn.Identity : null, RestoreEpoch = host.Status.RestoreEpoch ?? 0 },
        };
        _isInDoubt = true;
        var created = await client.Create(Kinds.HostTasks, null, write, CrdsJson.Default.HostTaskWrite, ct);
        _isInDoubt = created.Error is { Retryable: true };
        if (created.Error is not null)
        {
            // Whatever the machine does may need the turn.
            await turn.Release(context.Key.Name);
        }

        return created.Error is { Kind: ApiErrorKind.AlreadyExists }
            ? StepOutcome.Failed($"{name} is busy with another task; 'kubectl get hosttask {name}' shows it")
            : StepOutcome.Of(context.Wrote(Kinds.HostTasks, created).Error);
    }

    /// <summary>Clears what an object ordered that is gone, once it has finished: until then the machine gets no other task.</summary>
    public async Task Leave(ReconcileContext context, CancellationToken ct)
    {
        var left = Of(context.Key);
        foreach (var task in left.Where(task => HasResult(task) || OverdueTasks.IsAbandoned(task)))
        {
            await Clear(context, task, ct);
        }

        if (left.Count == 0)
        {
            await turn.Release(context.Key.Name);
        }
    }

    /// <summary>Makes room for the next task of a machine, and gives the turn back.</summary>
    public async Task<StepOutcome> Clear(ReconcileContext context, HostTask task, CancellationToken ct)
    {
        try
        {
            return await client.Delete(context, Kinds.HostTasks.Type, task.Metadata, ct);
        }
        finally
        {
            // After a lost answer the task may be gone, and then nothing would release the Lease.
            await turn.Release(context.Key.Name);
        }
    }

    /// <summary>Asks the API, because a decision may have been made before the informer had such a task.</summary>
    private async Task<bool> HasTasksAfterAll(CancellationToken ct)
    {
        var present = (await client.List(Kinds.HostTasks, new ListRequest { LabelSelector = label }, ct)).Required().Items;
        _isInDoubt = present.Any(task => tasks.Store.Get(ObjectKey.Of(task))?.Metadata.Uid != task.Metadata.Uid);
        return present.Count > 0;
    }

    private static bool HasResult(HostTask task) => task.Status.State is HostTaskState.Succeeded or HostTaskState.Failed;
}
