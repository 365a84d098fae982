using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;

namespace Daytwo.Agent.Signing;

/// <summary>
/// Signs the certificates that machines asked for and the operator approved, after checking them itself: an attacker with the operator's
/// rights can approve anything. The agents of all controllers sign; the first one wins.
/// </summary>
internal sealed class RequestSigner(
    KubernetesClient client, Machine machine, HostProfile profile, Informer<CertificateSigningRequest> requests) : IReconciler
{
    private readonly MachineStandings _standings = new(client);

    public async ValueTask<ReconcileResult> Reconcile(ReconcileContext context, CancellationToken ct)
    {
        if (requests.Store.Get(context.Key) is not { Status: { Certificate: not { Length: > 0 }, Conditions: { } conditions } } request
            || conditions.All(condition => condition.Type != "Approved") || conditions.Any(condition => condition.Type == "Failed"))
        {
            return ReconcileResult.Done;
        }

        var pem = Encoding.ASCII.GetString(request.Spec.Request);
        var user = request.Spec.Username ?? "";
        try
        {
            var wanted = RequestedCertificate.Read(pem);
            var standing = await _standings.Read(user, wanted, ct);
            var (fate, reason) = MachineCertificates.Judge(user, request.Spec.Groups ?? [], wanted, standing);
            return fate switch
            {
                CertificateFate.Denied => await Answer(request, "conditions/-", Refusal(reason), ct),
                CertificateFate.Undecided => ReconcileResult.Retry(reason),
                _ => await Sign(request, pem, MachineCertificates.MachineOf(user), ct),
            };
        }
        catch (PkiException e)
        {
            return await Answer(request, "conditions/-", Refusal(e.Message), ct);
        }
        catch (HostException e)
        {
            return ReconcileResult.Retry(e.Message);
        }
    }

    private async Task<ReconcileResult> Sign(CertificateSigningRequest request, string pem, string name, CancellationToken ct)
    {
        var asked = request.Spec.ExpirationSeconds is { } seconds ? TimeSpan.FromSeconds(seconds) : (TimeSpan?)null;
        // Only they allow more than a year. An agent's own renewal asks for no more, so it does not depend on the right to read them.
        var rotations = asked > SigningLimit.Year
            ? (await client.List(Kinds.CertRotations, new ListRequest(), ct)).OrNull()?.RequireAll()
            : null;
        var order = new SigningRequest(request.Metadata.Name, Authority.Cluster, pem)
        {
            OnlyJudged = true,
            Validity = SigningLimit.Of(asked, name, rotations ?? []),
        };
        await using var session = await HostSession.Here(profile.Name, machine, ct);
        var signed = (await session.Ask(Verbs.Sign, [order], ct))[order.Path];
        return await Answer(request, "certificate", Convert.ToBase64String(Encoding.ASCII.GetBytes(signed)), ct);
    }

    private async Task<ReconcileResult> Answer(CertificateSigningRequest request, string field, JsonNode value, CancellationToken ct)
    {
        var result = await client.JsonPatch(
            CertificateSigningRequest.Resource,
            null,
            request.Metadata.Name,
            [
                JsonPatchOperation.Test("/metadata/resourceVersion", request.Metadata.ResourceVersion),
                JsonPatchOperation.Add("/status/" + field, value),
            ],
            "status",
            ct);
        // Where another controller was faster, the informer shows it soon.
        return result.Error is null or { Kind: ApiErrorKind.Invalid or ApiErrorKind.Conflict or ApiErrorKind.NotFound }
            ? ReconcileResult.Done
            : ReconcileResult.Retry(result.Error.ToString());
    }

    private static JsonObject Refusal(string message) =>
        new() { ["type"] = "Failed", ["status"] = "True", ["reason"] = "NotItsOwn", ["message"] = message };
}
