using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.Fencing;

/// <summary>Removes Daytwo's own fences, which Kubernetes never does.</summary>
internal sealed class FenceController(KubernetesClient client, Informer<Node> nodes) : IEffects<FencedNode, bool, NoEffect>
{
    public static void AddTo(Wiring wiring) => wiring
        .Reconcile<FenceDecisions, FencedNode, bool, NoEffect>("fence", new FenceController(wiring.Client, wiring.Shared.Nodes))
        .For(wiring.Shared.Nodes, (in change) => FenceTaints.IsOurs(change.Object));

    public async ValueTask<FencedNode?> Observe(ReconcileContext context, CancellationToken ct) =>
        nodes.Store.Get(context.Key) is { } node && FenceTaints.IsOurs(node) ? await FencedNode.Read(client, node, ct) : null;

    public ObjectReference Regarding(FencedNode seen) => ObjectReference.To(Node.Resource.Type, seen.Node.Metadata);

    public bool IsCurrent(FencedNode seen, bool status) => status;

    public async ValueTask<StepOutcome> WriteStatus(ReconcileContext context, FencedNode seen, bool status, CancellationToken ct)
    {
        var result = await client.JsonPatch(Node.Resource, null, context.Key.Name, FenceTaints.Removing(seen.Node), null, ct);
        return StepOutcome.Of(context.Wrote(Node.Resource, result).Error);
    }

    public ValueTask<StepOutcome> Act(ReconcileContext context, FencedNode seen, NoEffect effect, CancellationToken ct) =>
        ValueTask.FromResult(StepOutcome.Ok);
}
