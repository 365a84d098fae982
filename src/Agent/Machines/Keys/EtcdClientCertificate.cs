using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;

namespace Daytwo.Agent.Machines.Keys;

/// <summary>Renews the certificate with which the operator logs in to etcd. The key stays the same, and is never on the machine.</summary>
/// <remarks>
/// Guarantees: only the certificate that was noted over ssh is renewed, so nothing in the API gets one for another key. And only the CA
/// that issued it renews it, so a key that was stolen before the CA was replaced gets nothing from the new one.
/// </remarks>
internal sealed class EtcdClientCertificate(MachineFiles files, TimeProvider time)
{
    public const string Path = MachineFiles.Own + "etcd-client.crt";

    private static readonly TimeSpan Validity = TimeSpan.FromDays(365);

    /// <param name="certificate">PEM.</param>
    public void Note(string certificate) => files.Write(Path, certificate, MachineFiles.Public);

    /// <summary>The noted certificate, renewed first if that is due; empty when none is noted.</summary>
    public string Current()
    {
        if (files.Read(Path) is not { } pem)
        {
            return "";
        }

        using var certificate = X509Certificate2.CreateFromPem(pem);
        if (!IsDue(certificate, time.GetUtcNow()) || !CanRenew(certificate))
        {
            return pem;
        }

        var renewed = new ClusterKeys(files, time).Sign(Authority.Etcd, RequestedCertificate.Of(certificate), Validity);
        Note(renewed);
        return renewed;
    }

    /// <summary>After two thirds of its lifetime, or when it was issued while the machine's clock was ahead.</summary>
    private static bool IsDue(X509Certificate2 certificate, DateTimeOffset now)
    {
        var (start, end) = (certificate.NotBefore.ToUniversalTime(), certificate.NotAfter.ToUniversalTime());
        return now < start || now > start + ((end - start) * 2 / 3);
    }

    /// <summary>No certificate outlives its CA, so near the end of the CA a new one would gain nothing.</summary>
    private bool CanRenew(X509Certificate2 certificate)
    {
        if (new TrustStore(files).Read(Authority.Etcd) is not { Signer: not null, Certificates: [var pem, ..] })
        {
            return false;
        }

        using var signer = X509Certificate2.CreateFromPem(pem);
        return CertificateAuthority.HasSigned(signer, certificate)
            && signer.NotAfter > certificate.NotAfter
            && signer.NotAfter.ToUniversalTime() > time.GetUtcNow();
    }
}
