using System.Text.Json.Nodes;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.CertificateRequests;

/// <summary>Observes requests for certificates, and approves or denies them.</summary>
internal sealed class CertificateRequestEffects(
    KubernetesClient client,
    Informer<CertificateSigningRequest> requests,
    Informer<CertRotation> rotations,
    Informer<NodeClaim> claims,
    MachineStandings standings)
    : IEffects<RequestSeen, Condition?, RequestEffect>
{
    public async ValueTask<RequestSeen?> Observe(ReconcileContext context, CancellationToken ct)
    {
        if (requests.Store.Get(context.Key) is not { } request)
        {
            return null;
        }

        var judgesKubelets = rotations.Store.List().Any(rotation => rotation.Spec.KubeletRequests == KubeletRequests.Approve);
        var seen = new RequestSeen(request, judgesKubelets) { Joining = JoiningMachine.Asks(request.Spec) ? Joining(request) : null };
        return seen.IsOpen
            ? seen with { Standing = await standings.Read(MachineCertificates.MachineOf(request.Spec.Username!), seen.Joining, ct) }
            : seen;
    }

    /// <summary>People who investigate a machine look at its events, not at its requests.</summary>
    public ObjectReference Regarding(RequestSeen seen) => seen.Betrayed is { } claim
        ? ObjectReference.To(Kinds.NodeClaims.Type, claim.Metadata)
        : ObjectReference.To(CertificateSigningRequest.Resource.Type, seen.Request.Metadata);

    public bool IsCurrent(RequestSeen seen, Condition? status) => status is null;

    public async ValueTask<StepOutcome> WriteStatus(
        ReconcileContext context, RequestSeen seen, Condition? status, CancellationToken ct)
    {
        var verdict = new JsonObject
        {
            ["type"] = status!.Type,
            ["status"] = status.Status,
            ["reason"] = status.Reason,
            ["message"] = status.Message,
        };
        // The version makes sure that the request is the one that was judged.
        var result = await client.JsonPatch(
            CertificateSigningRequest.Resource,
            null,
            seen.Request.Metadata.Name,
            [
                JsonPatchOperation.Test("/metadata/resourceVersion", seen.Request.Metadata.ResourceVersion),
                JsonPatchOperation.Add("/status/conditions", new JsonArray(verdict)),
            ],
            "approval",
            ct);
        return StepOutcome.Of(context.Wrote(CertificateSigningRequest.Resource, result).Error);
    }

    public async ValueTask<StepOutcome> Act(ReconcileContext context, RequestSeen seen, RequestEffect effect, CancellationToken ct) =>
        effect is RequestEffect.EndMachine end
            ? await client.Delete(context, Kinds.NodeClaims.Type, end.Claim.Metadata, ct)
            : throw new InvalidOperationException($"{effect} is not an effect of requests");

    private JoiningMachine Joining(CertificateSigningRequest request)
    {
        var user = request.Spec.Username!;
        var claim = claims.Store.Get(new ObjectKey("", MachineCertificates.MachineOf(user)));
        claim?.RequireReadable();
        return new JoiningMachine(
            claim,
            [
                .. requests.Store.List().Where(other => other.Spec.Username == user
                    && other.Status?.Conditions?.Any(condition => condition.Type == "Approved") == true),
            ]);
    }
}
