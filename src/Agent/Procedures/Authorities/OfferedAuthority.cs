using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Authorities;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Procedures.Authorities;

/// <summary>Checks the certificates of CAs that arrive in an order, which anyone who may create a HostTask can write.</summary>
/// <remarks>
/// Guarantee: what is returned is encoded anew from the one certificate that was checked. Programs trust everything in a CA file, and
/// their parsers accept more than ours, so no text of an order may reach such a file.
/// </remarks>
internal static class OfferedAuthority
{
    /// <summary>The certificates that a machine may trust on an order, PEM, each key once.</summary>
    /// <param name="trusted">Those that it trusts now.</param>
    /// <exception cref="HostException">One of them is new, and no trusted CA vouches for it.</exception>
    public static string[] ToTrust(TrustOrder order, IReadOnlyList<string> trusted)
    {
        var accepted = new List<string>();
        foreach (var (index, text) in order.Certificates.Index())
        {
            var certificate = Single($"certificates[{index}]", text);
            // Anybody can make another certificate around a public key, so the machine keeps the one that it has.
            var known = trusted.FirstOrDefault(present => HaveSameKey(present, certificate));
            if (known is null)
            {
                CheckVouchedFor(certificate, order.Cross, trusted);
            }

            accepted.Add(known ?? certificate);
        }

        return [.. accepted.DistinctBy(KeyOf)];
    }

    /// <summary>A successor as a machine may keep it.</summary>
    /// <param name="trusted">The CAs that the machine trusts now, PEM.</param>
    /// <exception cref="HostException">No trusted CA vouches for it.</exception>
    /// <exception cref="Daytwo.Pki.PkiException">The private key is not its own.</exception>
    public static KeyedSuccessor ToKeep(KeyedSuccessor offered, IReadOnlyList<string> trusted)
    {
        var certificate = Single("the new CA", offered.Successor.Certificate);
        var cross = CheckVouchedFor(certificate, offered.Successor.Cross, trusted);
        using var pair = CertificateAuthority.Load(
            PemDocument.Read("the new CA", certificate), PemDocument.Read("the key that was sent", offered.Key));
        var successor = offered.Successor with { Certificate = certificate + "\n", Cross = cross + "\n" };
        return new KeyedSuccessor(successor, pair.ExportKeyPem() + "\n");
    }

    /// <returns>The certificate by which a trusted CA vouches for the new one.</returns>
    private static string CheckVouchedFor(string certificate, string? crossText, IReadOnlyList<string> trusted)
    {
        var id = AuthorityId.Of(certificate);
        var cross = string.IsNullOrEmpty(crossText) ? null : Single("cross", crossText);
        if (cross is null || !HaveSameKey(cross, certificate))
        {
            throw new HostException($"CA {id} is not signed by the current CA");
        }

        using var signed = X509Certificate2.CreateFromPem(cross);
        if (!RequestedCertificate.Of(signed).IsAuthority || !trusted.Any(signer => TrustedAuthorities.HasSigned(signer, signed)))
        {
            throw new HostException($"CA {id} is not signed by one that this machine trusts");
        }

        // The cross certificate proves only the key. Name, dates and limits are the owner's word only if that key has signed them.
        if (!SignsItself(certificate))
        {
            throw new HostException($"the certificate of CA {id} is not signed by its own key with ECDSA: send the one that the control plane made");
        }

        return cross;
    }

    /// <summary>X509Chain does not check the signature of a root. Machines make their CAs with ECDSA and SHA-256.</summary>
    private static bool SignsItself(string pem)
    {
        using var certificate = X509Certificate2.CreateFromPem(pem);
        var parts = new AsnReader(certificate.RawDataMemory, AsnEncodingRules.BER).ReadSequence();
        var content = parts.ReadEncodedValue();
        _ = parts.ReadEncodedValue(); // the algorithm
        var signature = parts.ReadBitString(out _);
        using var key = certificate.GetECDsaPublicKey();
        return key?.VerifyData(content.Span, signature, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence) == true;
    }

    /// <summary>The only certificate of a text, as PEM without a line break at its end.</summary>
    private static string Single(string field, string text)
    {
        var document = PemDocument.Read(field, text);
        if (document.Faults is [var fault, ..])
        {
            throw NotSingle(field, $"cannot be read ({fault})");
        }

        if (document.Blocks is not [var block])
        {
            throw NotSingle(field, $"has {document.Blocks.Count} blocks");
        }

        try
        {
            using var certificate = X509Certificate2.CreateFromPem(block.ToPem());
            return certificate.ExportCertificatePem();
        }
        catch (CryptographicException)
        {
            throw NotSingle(field, "holds something else");
        }
    }

    private static HostException NotSingle(string field, string finding) =>
        new($"{field} must be exactly one certificate in PEM, and {finding}: give each CA as an item of its own");

    /// <summary>Whole keys are compared, because an <see cref="AuthorityId"/> has only 64 bits.</summary>
    private static bool HaveSameKey(string one, string other) => KeyOf(one) == KeyOf(other);

    private static string KeyOf(string pem)
    {
        using var certificate = X509Certificate2.CreateFromPem(pem);
        return Convert.ToBase64String(certificate.PublicKey.ExportSubjectPublicKeyInfo());
    }
}
