using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Runtime;
using Daytwo.Runtime.Election;
using Daytwo.Runtime.Events;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.MachineEvents;

/// <summary>
/// Writes what happens to machines where people look: on the Node of a worker, for 'kubectl describe node', and on the Host of any other.
/// </summary>
/// <remarks>
/// Only the leader writes. A task's event is written when the task is deleted, so a change of leader does not repeat it.
/// </remarks>
internal sealed class MachineEventWriter
{
    private readonly SharedInformers _shared;
    private readonly LeaderFence _fence;
    private readonly IEventRecorder _events;

    private MachineEventWriter(SharedInformers shared, LeaderFence fence, IEventRecorder events) =>
        (_shared, _fence, _events) = (shared, fence, events);

    /// <summary>Writes from now on, as long as the informers run.</summary>
    public static void Start(SharedInformers shared, LeaderFence fence, IEventRecorder events)
    {
        var writer = new MachineEventWriter(shared, fence, events);
        shared.Tasks.Subscribe(change => writer.Write(
            change.Object.Metadata.Name, change.IsDeleted ? MachineNotices.Of(change.Object) : null));
        shared.Nodes.Subscribe(change => writer.Write(
            change.Object.Metadata.Name, change is { Before: { } before, After: { } after } ? MachineNotices.Of(before, after) : null));
        shared.Claims.Subscribe(change => writer.Write(
            change.Object.Metadata.Name, change is { Before: { } before, After: { } after } ? MachineNotices.Of(before, after) : null));
        shared.Upgrades.Subscribe(change =>
        {
            if (change is { Before: { } before, After: { } after } && MachineNotices.Of(before, after) is (var machine, var notice))
            {
                writer.Write(machine, notice);
            }
        });
    }

    private void Write(string machine, Notice? notice)
    {
        if (notice is not null && _fence.IsOpen && Find(machine) is { } found)
        {
            _events.Record(found, notice);
        }
    }

    /// <summary>Null when the machine is gone.</summary>
    private ObjectReference? Find(string machine)
    {
        var key = new ObjectKey("", machine);
        var (host, node) = (_shared.Hosts.Store.Get(key), _shared.Nodes.Store.Get(key));
        return node is not null && host?.Status.Role is null or HostRole.Worker
            ? ObjectReference.To(Node.Resource.Type, node.Metadata)
            : host is null ? null : ObjectReference.To(Crds.Kinds.Hosts.Type, host.Metadata);
    }
}
