using System.Text;
using Daytwo.AgentApi.Joining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.CertificateRequests;

/// <summary>
/// Decides whether a machine gets a certificate: only for what it is. Otherwise an attacker with one machine's certificate could become
/// another, or the administrator. Requests of others are not judged.
/// </summary>
internal sealed class CertificateRequestDecisions : IRules<RequestSeen, Condition?, RequestEffect>
{
    /// <summary>Why a request was denied: a machine that joins has this certificate with another key.</summary>
    public const string SecondKey = "SecondKey";

    /// <summary>How often someone looks whether an administrator has described the machine since.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    public static Decision<Condition?, RequestEffect> Decide(RequestSeen seen, DateTimeOffset wall)
    {
        if (seen.Betrayed is { } claim)
        {
            var why = $"two machines asked for the certificates of {claim.Metadata.Name}: someone else knows its token, so its instance {claim.Status.InstanceID} is terminated";
            return new Decision<Condition?, RequestEffect>(
                null, new RequestEffect.EndMachine(claim), null, [Notice.Warning("TokenUsedTwice", "Terminate", why)]);
        }

        if (!seen.IsOpen)
        {
            return new Decision<Condition?, RequestEffect>(null, null, null, []);
        }

        if (seen.Joining is { Claim: not null, IsStarted: false })
        {
            return new Decision<Condition?, RequestEffect>(null, null, wall + PollInterval, []);
        }

        var spec = seen.Request.Spec;
        var machine = MachineCertificates.MachineOf(spec.Username!);
        try
        {
            var wanted = RequestedCertificate.Read(Encoding.ASCII.GetString(spec.Request));
            var (fate, reason) = spec.SignerName == RequestSeen.KubeletServers
                ? MachineCertificates.JudgeKubelet(spec.Username!, spec.Groups!, wanted, Uses(spec), seen.Standing)
                : MachineCertificates.Judge(spec.Username!, spec.Groups!, wanted, seen.Standing);
            return fate switch
            {
                CertificateFate.Undecided => new Decision<Condition?, RequestEffect>(
                    null, null, wall + RetryDelay, [Notice.Warning("MachineNotDescribed", "Approve", reason)]),
                CertificateFate.Denied => Deny("NotItsOwn", reason),
                _ when seen.Joining?.HasAnotherKey(wanted) == true =>
                    Deny(SecondKey, $"{machine} has this certificate with another key: someone else knows its token"),
                _ => new Decision<Condition?, RequestEffect>(
                    Verdict("Approved", "ItsOwn", $"{machine} gets a certificate for {wanted.Subject}"), null, null, []),
            };
        }
        catch (PkiException e)
        {
            return Deny("NotItsOwn", e.Message);
        }
    }

    private static Decision<Condition?, RequestEffect> Deny(string reason, string message) =>
        new(Verdict("Denied", reason, message), null, null, [Notice.Warning("CertificateDenied", "Approve", message)]);

    private static Condition Verdict(string type, string reason, string message) =>
        new() { Type = type, Status = ConditionStatus.True, Reason = reason, Message = message };

    /// <summary>What kubelets ask for says in the API what it is for, and the signer of Kubernetes sees to it.</summary>
    private static string[] Uses(CertificateSigningRequestSpec spec) =>
    [
        .. (spec.Usages ?? []).Select(use => use switch { "client auth" => KeyUses.Client, "server auth" => KeyUses.Server, _ => "" })
            .Where(use => use.Length > 0),
    ];
}
