using System.Text;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.NodePools.Claims;
using Daytwo.Pki.Issuing;

namespace Daytwo.Operator.CertificateRequests;

/// <summary>A machine that asks for its first certificates, and was started for a NodeClaim.</summary>
/// <param name="Claim">The one with its name; null when there is none.</param>
/// <param name="Approved">What the same user got before.</param>
internal sealed record JoiningMachine(NodeClaim? Claim, IReadOnlyList<CertificateSigningRequest> Approved)
{
    /// <summary>Whether a machine asks that has no certificate yet.</summary>
    public static bool Asks(CertificateSigningRequestSpec request) =>
        request.SignerName == Kinds.Signer && MachineCertificates.IsJoining(request.Username ?? "", request.Groups ?? []);

    /// <summary>Whether its instance is known. It may ask before that was written down.</summary>
    public bool IsStarted => Claim?.Status.InstanceID is not null;

    /// <summary>Whether a machine may still join for the claim.</summary>
    public bool IsExpected => Claim is { Metadata.DeletionTimestamp: null } && !ClaimDecisions.HasFailed(Claim);

    /// <summary>Whether it has this certificate with another key: then two have its token, and one of them is not the machine.</summary>
    public bool HasAnotherKey(RequestedCertificate wanted) =>
        Approved.Select(Read).Any(earlier => earlier.CommonName == wanted.CommonName && earlier.KeyId != wanted.KeyId);

    private static RequestedCertificate Read(CertificateSigningRequest request) =>
        RequestedCertificate.Read(Encoding.ASCII.GetString(request.Spec.Request));
}
