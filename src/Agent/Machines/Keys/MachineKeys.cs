using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.State;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;

namespace Daytwo.Agent.Machines.Keys;

/// <summary>The private keys of a machine's own certificates. They are made here and never leave.</summary>
internal sealed class MachineKeys(MachineFiles files)
{
    /// <summary>Makes a key for each certificate that is missing, and asks for its signature.</summary>
    public IReadOnlyList<SigningRequest> Request(HostState wanted)
    {
        AllowList.Check(wanted);
        return [.. wanted.Certificates.Where(certificate => !Has(certificate.Path)).Select(Request)];
    }

    /// <summary>A file without a certificate, as a full disk leaves it, counts as missing.</summary>
    public bool Has(string path) => files.Read(path)?.Contains("-----BEGIN CERTIFICATE-----", StringComparison.Ordinal) == true;

    /// <summary>Makes a key for the successor of a certificate, and asks for one with the same subject, names and uses.</summary>
    /// <param name="keptKey">The present key, PEM, where that must stay.</param>
    public SigningRequest RequestSuccessor(string path, Authority signer, RequestedCertificate present, string? keptKey = null)
    {
        using var key = (keptKey ?? Waiting(path)) is { } made ? Load(made) : present.NewKey();
        Keep(path, key);
        return new SigningRequest(path, signer, present.Request(key));
    }

    /// <summary>Puts an issued certificate in place, with the key that was made for it.</summary>
    /// <exception cref="HostException">It was not issued, or for another key.</exception>
    public void Install(string path, string? certificate)
    {
        files.Write(path, (certificate ?? "").TrimEnd() + "\n" + KeyOf(path, certificate), MachineFiles.Private);
        Forget(path);
    }

    /// <summary>The key that was made for a certificate, PEM.</summary>
    /// <exception cref="HostException">The certificate was not issued, or for another key.</exception>
    public string KeyOf(string path, string? certificate)
    {
        if (certificate is null || Waiting(path) is not { } key)
        {
            throw new HostException($"no certificate was issued for {path}");
        }

        using var issued = X509Certificate2.CreateFromPem(certificate);
        using var own = Load(key);
        return issued.PublicKey.ExportSubjectPublicKeyInfo().AsSpan().SequenceEqual(own.ExportSubjectPublicKeyInfo())
            ? key
            : throw new HostException($"the certificate issued for {path} belongs to another key");
    }

    /// <summary>Called when the key is where it is used.</summary>
    public void Forget(string path) => files.Delete(PathOf(path));

    private SigningRequest Request(WantedCertificate wanted)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        if (Waiting(wanted.Path) is { } made)
        {
            key.ImportFromPem(made);
        }
        else
        {
            Keep(wanted.Path, key);
        }

        return new SigningRequest(wanted.Path, wanted.Signer, wanted.Profile.Request(key)) { Validity = wanted.Profile.Validity };
    }

    /// <summary>The key that waits for its certificate, so that an interrupted request goes on; null when there is none.</summary>
    private string? Waiting(string path) => files.Read(PathOf(path));

    private void Keep(string path, AsymmetricAlgorithm key) =>
        files.Write(PathOf(path), key.ExportPkcs8PrivateKeyPem() + "\n", MachineFiles.Private);

    private static AsymmetricAlgorithm Load(string pem)
    {
        var ecdsa = ECDsa.Create();
        try
        {
            ecdsa.ImportFromPem(pem);
            return ecdsa;
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException)
        {
            ecdsa.Dispose();
            var rsa = RSA.Create();
            rsa.ImportFromPem(pem);
            return rsa;
        }
    }

    private static string PathOf(string path) => MachineFiles.Own + "requested" + path;
}
