using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Crds.Hosts;
using Daytwo.Pki.Issuing;

namespace Daytwo.Agent.Tasks;

/// <summary>Does a step on the way to another certificate authority. The machine itself judges whether it may.</summary>
internal static class AuthoritySteps
{
    /// <returns>Keys for other controllers, sealed; null when the step has none.</returns>
    public static async Task<IReadOnlyDictionary<string, string>?> Do(HostSession session, AuthorityOrder order, CancellationToken ct)
    {
        var authority = Enum.Parse<Authority>(order.Name.ToString());
        switch (order.Step)
        {
            case AuthorityStep.Prepare:
                await session.Ask(Verbs.PrepareAuthority, authority, ct);
                var keys = new Dictionary<string, string>(StringComparer.Ordinal);
                foreach (var (host, certificate) in order.Receivers ?? new Dictionary<string, string>())
                {
                    keys[host] = await Seal(session, authority, host, certificate, ct);
                }

                return keys;
            case AuthorityStep.Receive:
                await session.Ask(Verbs.ReceiveAuthority, Parcels.Read("spec.authority.sealed", order.Sealed!), ct);
                return null;
            case AuthorityStep.Trust:
                await session.Ask(Verbs.Trust, new TrustOrder(authority, order.Certificates!, order.Cross), ct);
                return null;
            default:
                await session.Ask(Verbs.SwitchAuthority, new AuthoritySwitch(authority, order.Signer!), ct);
                return null;
        }
    }

    private static async Task<string> Seal(HostSession session, Authority authority, string host, string certificate, CancellationToken ct)
    {
        using var receiver = X509Certificate2.CreateFromPem(certificate);
        var owner = RequestedCertificate.Of(receiver);
        if (!MachineCertificates.IsForController(owner, host))
        {
            throw new HostException($"{owner.Subject} is not the agent of a control plane machine {host}, and gets no keys");
        }

        return (await session.Ask(Verbs.ShareAuthority, new AuthorityReceiver(authority, certificate), ct)).ToBase64();
    }
}
