using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.EtcdClients;

/// <summary>Reports when a backup's certificate for etcd expires, and takes the one that the control plane has renewed.</summary>
/// <remarks>Guarantee: a certificate is replaced only by one for the same key and subject, from the same CA, that lasts longer.</remarks>
public sealed class EtcdClientDecisions : IRules<EtcdClientSeen, SourceCertificate, ReplaceCertificate>
{
    /// <summary>The only Secret that the operator may change.</summary>
    public const string SecretName = "etcd-client";

    /// <summary>The operator may not watch Secrets.</summary>
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMinutes(1);

    /// <summary>All control plane machines renew at about the same time, and one of their certificates is enough.</summary>
    private static readonly TimeSpan MinGain = TimeSpan.FromDays(1);

    public static Decision<SourceCertificate, ReplaceCertificate> Decide(EtcdClientSeen seen, DateTimeOffset wall)
    {
        using var present = Parse(seen.Secret?.Certificate);
        if (seen.Secret is not { } secret || present is null)
        {
            return new Decision<SourceCertificate, ReplaceCertificate>(new SourceCertificate(), null, wall + CheckInterval, []);
        }

        var expiresAt = present.NotAfter.ToUniversalTime();
        var status = new SourceCertificate { Secret = secret.Name, Subject = present.Subject, ExpiresAt = expiresAt };
        var offers = secret.Name == SecretName ? seen.Offers : [];
        var renewed = offers.FirstOrDefault(offer => Renews(offer, present, secret.Authorities, wall));
        return new Decision<SourceCertificate, ReplaceCertificate>(
            status, renewed is null ? null : new ReplaceCertificate(renewed), wall + CheckInterval, []);
    }

    private static bool Renews(string offer, X509Certificate2 present, string authorities, DateTimeOffset wall)
    {
        using var offered = Parse(offer);
        if (offered is null || offered.NotBefore.ToUniversalTime() > wall || offered.NotAfter - present.NotAfter < MinGain)
        {
            return false;
        }

        return offered.Subject == present.Subject
            && RequestedCertificate.Of(offered).KeyId == RequestedCertificate.Of(present).KeyId
            && HaveSameSigner(offered, present, authorities);
    }

    private static bool HaveSameSigner(X509Certificate2 one, X509Certificate2 other, string authorities)
    {
        var signers = new X509Certificate2Collection();
        try
        {
            signers.ImportFromPem(string.Join('\n', PemDocument.Read("", authorities).Authorities()));
            return signers.Any(signer => CertificateAuthority.HasSigned(signer, one) && CertificateAuthority.HasSigned(signer, other));
        }
        catch (CryptographicException)
        {
            return false;
        }
        finally
        {
            foreach (var signer in signers)
            {
                signer.Dispose();
            }
        }
    }

    private static X509Certificate2? Parse(string? pem)
    {
        try
        {
            return pem is null ? null : PemDocument.FirstCertificate(pem);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}

/// <param name="Secret">Null when the backup names none, or it is missing or incomplete.</param>
/// <param name="Offers">The certificates that control plane machines report, PEM.</param>
public sealed record EtcdClientSeen(EtcdBackup Backup, ClientSecret? Secret, IReadOnlyList<string> Offers);

/// <summary>What is public in a Secret for TLS.</summary>
/// <param name="Version">Its resourceVersion.</param>
public sealed record ClientSecret(string Name, string? Version, string Certificate, string Authorities);

/// <param name="Certificate">PEM.</param>
public sealed record ReplaceCertificate(string Certificate);
