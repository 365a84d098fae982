using System.Text;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;
using Daytwo.Waiting;

namespace Daytwo.Agent.Procedures.Joining;

/// <summary>
/// Gets certificates for this machine through the API: the operator approves a request, and the agent of a controller signs it.
/// </summary>
/// <param name="signer">The <c>signerName</c> of the requests.</param>
public sealed class ApiSignatures(KubernetesClient client, string signer, string machine, TimeProvider time)
{
    private const int ShortestSeconds = 600;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <returns>The certificate, PEM.</returns>
    /// <exception cref="HostException">It was refused, or nobody answered in time; the message says which.</exception>
    public async Task<string> Get(SigningRequest request, CancellationToken ct)
    {
        if (request.Signer != Authority.Cluster)
        {
            throw new HostException($"{request.Path} is signed by the CA of {request.Signer}, whose key only control plane machines have");
        }

        var name = (await FindOrCreate(request, ct).ConfigureAwait(false)).Metadata.Name;
        var found = await new Poll(time, PollInterval, Limit).Until(
            async () => (await client.Get(CertificateSigningRequest.Resource, null, name, ct).ConfigureAwait(false)).Required(),
            one => one.Status?.Certificate is { Length: > 0 } || Refusal(one) is not null,
            ct).ConfigureAwait(false);
        if (found.Status?.Certificate is { Length: > 0 } certificate)
        {
            return Encoding.ASCII.GetString(certificate);
        }

        var missing = found.Status?.Conditions is null or [] ? "the operator has not evaluated it" : "no control plane machine has signed it";
        var why = Refusal(found) is { } refused ? refused.Message : $"{missing} after {Limit.TotalSeconds:0} s";
        throw new HostException($"no new certificate for {request.Path}: {why} (CertificateSigningRequest {name})");
    }

    /// <summary>
    /// The same key asks by the same name, so that an interrupted request goes on; after a refusal by the next one, since its reason may be
    /// gone.
    /// </summary>
    private async Task<CertificateSigningRequest> FindOrCreate(SigningRequest request, CancellationToken ct)
    {
        var wanted = RequestedCertificate.Read(request.Request);
        var name = $"daytwo-{machine}-{wanted.KeyId[..10]}";
        for (var number = 2; ; number++)
        {
            var created = await Create(name, request, wanted.Uses, ct).ConfigureAwait(false);
            if (created.Error is not { Kind: ApiErrorKind.AlreadyExists })
            {
                return created.Required();
            }

            var earlier = (await client.Get(CertificateSigningRequest.Resource, null, name, ct).ConfigureAwait(false)).Required();
            if (Refusal(earlier) is null)
            {
                return earlier;
            }

            name = $"daytwo-{machine}-{wanted.KeyId[..10]}-{number}";
        }
    }

    private static Condition? Refusal(CertificateSigningRequest request) =>
        request.Status?.Conditions?.FirstOrDefault(condition => condition.Type is "Denied" or "Failed");

    private ValueTask<ApiResult<CertificateSigningRequest>> Create(
        string name, SigningRequest request, IReadOnlyList<string> uses, CancellationToken ct)
    {
        var spec = new CertificateSigningRequestSpec
        {
            Request = Encoding.ASCII.GetBytes(request.Request),
            SignerName = signer,
            ExpirationSeconds = Math.Max(ShortestSeconds, (int)Math.Min(request.Validity.TotalSeconds, int.MaxValue)),
            Usages =
            [
                "digital signature",
                .. uses.Contains(KeyUses.Client) ? ["client auth"] : Array.Empty<string>(),
                .. uses.Contains(KeyUses.Server) ? ["server auth"] : Array.Empty<string>(),
            ],
        };
        return client.Create(
            CertificateSigningRequest.Resource,
            null,
            new CertificateSigningRequestWrite(new ObjectMetaWrite { Name = name }, spec),
            KubernetesJson.Default.CertificateSigningRequestWrite,
            ct);
    }
}
