using System.Text.RegularExpressions;
using Daytwo.AgentApi.Keys;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;

namespace Daytwo.Operator.CertRotations;

/// <summary>A certificate that a program shows, and that expires unless a CertRotation or a person renews it.</summary>
/// <param name="Obstacle">Why a CertRotation cannot, and what to do; null when it can.</param>
public sealed partial record ExpiringCertificate(Host Host, HostCertificate Certificate, string? Obstacle)
{
    /// <summary>Whether a kubelet has signed it itself, for lack of another. Nobody trusts it, so its key is worth nothing.</summary>
    public bool IsSelfMade => IsByKubelet(Certificate);

    /// <summary>Leaves out CAs, certificates that only carry a public key, and those that kubelets and agents renew themselves.</summary>
    public static IEnumerable<ExpiringCertificate> Of(Host host)
    {
        var all = host.Status.Certificates ?? [];
        var knownIssuers = all.Where(one => one.SignedBy is not null).Select(one => one.Issuer).ToHashSet();
        foreach (var certificate in all.Where(one => one is { SelfRenewing: not true, Path: not KeyPaths.Agent }))
        {
            if (certificate.Renewable == true)
            {
                var isForeign = knownIssuers.Count > 0 && certificate.Issuer is not null && !knownIssuers.Contains(certificate.Issuer);
                var obstacle = isForeign ? $"Daytwo does not sign as '{certificate.Issuer}'; renew it yourself" : null;
                yield return new ExpiringCertificate(host, certificate, obstacle);
            }
            else if (IsByKubelet(certificate))
            {
                yield return new ExpiringCertificate(host, certificate, "its kubelet made it; delete it and its key, and restart the kubelet");
            }
            else if (all.All(other => other.Issuer != certificate.Subject) && !IsOnlyTrusted(host, certificate.Path))
            {
                yield return new ExpiringCertificate(
                    host, certificate, "its key is unknown; name the key with its whole path and let the service read it, or renew it yourself");
            }
        }
    }

    private static bool IsByKubelet(HostCertificate certificate) => KubeletIssuer().IsMatch(certificate.Issuer ?? "");

    /// <summary>Such as an intermediate CA, or a certificate around the key of tokens, whose dates mean nothing.</summary>
    private static bool IsOnlyTrusted(Host host, string path) => (host.Status.Programs ?? [])
        .SelectMany(program => program.Flags?.AsEnumerable() ?? [])
        .Any(flag => flag.Value == path && TrustFlag().IsMatch(flag.Key));

    [GeneratedRegex(@"-ca@\d+$")]
    private static partial Regex KubeletIssuer();

    [GeneratedRegex("ca-?file$|certificate-authority$|^service-account-|^cluster-signing-")]
    private static partial Regex TrustFlag();
}
