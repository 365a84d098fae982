using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;

namespace Daytwo.Operator.CertificateRequests;

/// <summary>Approves or denies the certificates that machines ask for.</summary>
internal static class CertificateRequestController
{
    public static void AddTo(Wiring wiring)
    {
        var (client, shared) = (wiring.Client, wiring.Shared);
        var requests = wiring.Follow(new Informer<CertificateSigningRequest>(client, CertificateSigningRequest.Resource, wiring.Services));
        var standings = new MachineStandings(client, shared.Nodes, shared.Claims);
        var effects = new CertificateRequestEffects(client, requests, shared.Rotations, shared.Claims, standings);
        wiring.Reconcile<CertificateRequestDecisions, RequestSeen, Condition?, RequestEffect>("certificaterequest", effects)
            .For(requests)
            .Watches(shared.Rotations, _ => requests.Store.List().Select(request => ObjectKey.Of(request)), Predicates.GenerationChanged)
            .Reads(shared.Nodes, shared.Claims);
    }
}
