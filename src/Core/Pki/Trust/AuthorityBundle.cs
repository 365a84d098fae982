using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki.Pem;

namespace Daytwo.Pki.Trust;

/// <summary>The certificates of a CA file or field. Each is trusted by itself, also one that another authority issued.</summary>
public sealed class AuthorityBundle : IDisposable
{
    private AuthorityBundle(string name, IReadOnlyList<X509Certificate2> certificates, IReadOnlyList<string> faults) =>
        (Name, Certificates, Faults) = (name, certificates, faults);

    /// <summary>The file or field, for messages.</summary>
    public string Name { get; }

    public IReadOnlyList<X509Certificate2> Certificates { get; }

    /// <summary>What is wrong with parts that were left out.</summary>
    internal IReadOnlyList<string> Faults { get; }

    /// <summary>Reads every certificate of a text. One that cannot be read is left out as long as another can.</summary>
    /// <exception cref="PkiException">It holds no readable certificate.</exception>
    public static AuthorityBundle From(PemDocument document)
    {
        var certificates = new List<X509Certificate2>();
        var faults = new List<string>(document.Faults);
        foreach (var block in document.Blocks.Where(b => b.IsCertificate))
        {
            if (block.HasHeaders)
            {
                faults.Add("a certificate has header lines, with which it does not count as a CA: delete the lines that have a colon");
                continue;
            }

            try
            {
                certificates.Add(Remembered.Certificate(block.Content));
            }
            catch (CryptographicException e)
            {
                faults.Add($"a certificate cannot be read: {e.Message}");
            }
        }

        return certificates.Count > 0 ? new AuthorityBundle(document.Name, certificates, faults)
            : faults.Count > document.Faults.Count ? throw new PkiException($"{document.Name}: {string.Join("; ", faults)}")
            : throw document.Lacks("certificate");
    }

    public void Dispose()
    {
        foreach (var certificate in Certificates)
        {
            certificate.Dispose();
        }
    }

    public override string ToString() => Name;

    internal X509ChainPolicy Policy()
    {
        var policy = CertificationPath.Policy();
        policy.CustomTrustStore.AddRange(Certificates.ToArray());
        return policy;
    }
}
