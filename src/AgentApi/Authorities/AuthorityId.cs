using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki;

namespace Daytwo.AgentApi.Authorities;

/// <summary>Names an authority by its key: the same for its own certificate and for one that another authority signed.</summary>
public static class AuthorityId
{
    /// <returns>16 hexadecimal digits.</returns>
    public static string Of(X509Certificate2 certificate) =>
        Convert.ToHexStringLower(SHA256.HashData(certificate.PublicKey.ExportSubjectPublicKeyInfo()))[..16];

    /// <param name="pem">A certificate, PEM.</param>
    public static string Of(string pem)
    {
        using var certificate = Remembered.Certificate(pem);
        return Of(certificate);
    }
}
