using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.Hosts;

/// <summary>Removes the <see cref="RebootMark"/> of a Node that a person has uncordoned. The "status" is whether the mark goes.</summary>
internal sealed class RebootMarkController(KubernetesClient client, Informer<Node> nodes)
    : IRules<Node, bool, NoEffect>, IEffects<Node, bool, NoEffect>
{
    public static void AddTo(Wiring wiring) => wiring
        .Reconcile<RebootMarkController, Node, bool, NoEffect>("rebootmark", new RebootMarkController(wiring.Client, wiring.Shared.Nodes))
        .For(wiring.Shared.Nodes, (in change) => RebootMark.IsObsolete(change.Object));

    public static Decision<bool, NoEffect> Decide(Node seen, DateTimeOffset wall) => new(RebootMark.IsObsolete(seen), null, null, []);

    public ValueTask<Node?> Observe(ReconcileContext context, CancellationToken ct) => ValueTask.FromResult(nodes.Store.Get(context.Key));

    public ObjectReference Regarding(Node seen) => ObjectReference.To(Node.Resource.Type, seen.Metadata);

    public bool IsCurrent(Node seen, bool status) => !status;

    public async ValueTask<StepOutcome> WriteStatus(ReconcileContext context, Node seen, bool status, CancellationToken ct)
    {
        // Another reboot may have cordoned the Node since it was read.
        JsonPatchOperation[] removal =
        [
            JsonPatchOperation.Test("/metadata/resourceVersion", seen.Metadata.ResourceVersion),
            JsonPatchOperation.Remove("/metadata/annotations/" + Kinds.RebootAnnotation.Replace("/", "~1", StringComparison.Ordinal)),
        ];
        var result = await client.JsonPatch(Node.Resource, null, context.Key.Name, removal, null, ct);
        return StepOutcome.Of(context.Wrote(Node.Resource, result).Error);
    }

    public ValueTask<StepOutcome> Act(ReconcileContext context, Node seen, NoEffect effect, CancellationToken ct) =>
        ValueTask.FromResult(StepOutcome.Ok);
}
