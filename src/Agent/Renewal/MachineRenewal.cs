using Daytwo.Agent.Procedures.Joining;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Crds;
using Daytwo.Kubernetes;

namespace Daytwo.Agent.Renewal;

/// <summary>Renews certificates of this machine. A controller signs its own; other machines ask through the API.</summary>
internal sealed class MachineRenewal(KubernetesClient client, HostProfile profile, TimeProvider time)
{
    private readonly ApiSignatures _signatures = new(client, Kinds.Signer, profile.Name, time);

    /// <param name="path">The file of a certificate that a program uses.</param>
    /// <param name="validity">How long the new one is valid; null for a year.</param>
    /// <exception cref="HostException">It stays as it was; the message says why.</exception>
    public async Task Renew(HostSession session, string path, TimeSpan? validity, CancellationToken ct)
    {
        var request = await session.Ask(Verbs.RequestRenewal, path, ct);
        request = request with { Validity = validity ?? request.Validity };
        await session.Ask(Verbs.InstallCertificate, new IssuedCertificate(path, await Sign(session, request, ct)), ct);
    }

    private async Task<string> Sign(HostSession session, SigningRequest request, CancellationToken ct)
    {
        var hasOnlyEtcd = profile.Adopted && profile.Components.All(component => component.Program != "kube-apiserver");
        if (!profile.IsController || (hasOnlyEtcd && request.Signer == Authority.Cluster))
        {
            return await _signatures.Get(request, ct);
        }

        try
        {
            return (await session.Ask(Verbs.Sign, [request], ct))[request.Path];
        }
        catch (HostException) when (profile.Adopted && request.Path == KeyPaths.Agent)
        {
            // The CA's key may be on another machine only. Through the API, each agent gets its own certificate.
            return await _signatures.Get(request, ct);
        }
    }
}
