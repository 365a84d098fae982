using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Writes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.Hosts;

/// <summary>Gives machines their tasks on behalf of objects of one kind.</summary>
/// <param name="label">On tasks: the object that ordered them.</param>
public sealed class HostOrders(KubernetesClient client, Informer<HostTask> tasks, ControlPlaneLock turn, string label)
{
    /// <summary>Agents report every minute, and at once after a task.</summary>
    public static readonly TimeSpan ReportTimeout = TimeSpan.FromMinutes(3);

    /// <summary>Whether the API may have created a task without saying so.</summary>
    private bool _isInDoubt;

    /// <summary>The object that ordered a task; none for those of others.</summary>
    public IEnumerable<ObjectKey> OwnerOf(HostTask task) =>
        task.Metadata.Labels?.GetValueOrDefault(label) is { } name ? [new ObjectKey("", name)] : [];

    /// <summary>Whether a machine runs a part of the control plane, of which one at a time may stop.</summary>
    public static bool NeedsTurn(Host host) => host.Status.Role != HostRole.Worker;

    public bool HasTurn(ObjectKey owner) => turn.IsHeldFor(owner.Name);

    /// <summary>The tasks that an object ordered. Without any it gives the turn back: a command may have deleted the last one.</summary>
    public async Task<IReadOnlyList<HostTask>> Observe(ObjectKey owner, CancellationToken ct)
    {
        var ordered = Of(owner);
        if (ordered.Length == 0 && !await HasUnseenTask(owner, ct))
        {
            await turn.Release(owner.Name);
        }

        return ordered;
    }

    /// <summary>Carries out one of the effects that all operations have.</summary>
    public async ValueTask<StepOutcome> Act(ReconcileContext context, MachineEffect effect, CancellationToken ct) => effect switch
    {
        MachineEffect.Order order => await Give(context, order.Host, order.Spec, ct),
        MachineEffect.AcquireLock => await AcquireLock(context.Key, ct),
        MachineEffect.Clear clear => await Clear(context, clear.Task, ct),
        _ => throw new InvalidOperationException($"{effect} is not an effect on tasks"),
    };

    /// <summary>Clears what an object ordered that is gone, once it has finished: until then the machine gets no other task.</summary>
    public async Task Leave(ReconcileContext context, CancellationToken ct)
    {
        foreach (var task in (await Observe(context.Key, ct)).Where(TaskFollower.HasResult))
        {
            await Clear(context, task, ct);
        }
    }

    private HostTask[] Of(ObjectKey owner) => [.. tasks.Store.List().Where(task => OwnerOf(task).Contains(owner))];

    private async Task<StepOutcome> AcquireLock(ObjectKey owner, CancellationToken ct) =>
        await turn.Take(owner.Name, ct) is { } busy ? StepOutcome.Failed(busy) : StepOutcome.Ok;

    /// <summary>Lets the agent of a machine do something, in its turn.</summary>
    private async Task<StepOutcome> Give(ReconcileContext context, Host host, HostTaskSpec spec, CancellationToken ct)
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

    /// <summary>Makes room for the next task of a machine, and gives the turn back.</summary>
    private async Task<StepOutcome> Clear(ReconcileContext context, HostTask task, CancellationToken ct)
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

    /// <summary>After a lost answer the turn may be needed by a task that the informer does not have yet.</summary>
    private async Task<bool> HasUnseenTask(ObjectKey owner, CancellationToken ct)
    {
        if (!_isInDoubt || !HasTurn(owner))
        {
            return false;
        }

        var present = (await client.List(Kinds.HostTasks, new ListRequest { LabelSelector = label }, ct)).Required().All;
        return present.Any(task => OwnerOf(task).Contains(owner));
    }

    /// <summary>Asks the API, because a decision may have been made before the informer had such a task.</summary>
    private async Task<bool> HasTasksAfterAll(CancellationToken ct)
    {
        var present = (await client.List(Kinds.HostTasks, new ListRequest { LabelSelector = label }, ct)).Required().All;
        _isInDoubt = present.Any(task => tasks.Store.Get(ObjectKey.Of(task))?.Metadata.Uid != task.Metadata.Uid);
        return present.Count > 0;
    }
}
