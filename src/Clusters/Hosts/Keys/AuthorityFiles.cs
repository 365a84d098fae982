using System.Security.Cryptography.X509Certificates;
using Daytwo.Hosts.Authorities;
using Daytwo.Hosts.Description;
using Daytwo.Hosts.Facts;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.State;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;

namespace Daytwo.Hosts.Keys;

/// <summary>
/// Where a controller keeps the authorities of its cluster: in the usual places, or where the cluster's owner put them.
/// </summary>
internal sealed class AuthorityFiles(MachineFiles files)
{
    /// <summary>Whether someone else set up this controller.</summary>
    public bool AreForeign { get; } = HostProfile.Read(files) is { } profile
        ? profile.Adopted
        : ClusterProcesses.FlagsOf("kube-controller-manager", files) is not null
            || ClusterProcesses.FlagsOf("etcd", files)?.ContainsKey("trusted-ca-file") == true;

    /// <summary>Whether this machine knows an authority. Etcd has none where it speaks plain HTTP, as some guides leave it.</summary>
    public bool Know(Authority authority)
    {
        var (program, flag) = FlagOf(authority);
        return AreForeign ? Named(program, flag) is not null : files.Exists(KeyPaths.Of(authority));
    }

    /// <summary>The file with the certificate of an authority.</summary>
    /// <exception cref="HostException">Nobody knows where it is.</exception>
    public string CertificateOf(Authority authority)
    {
        if (!AreForeign)
        {
            return KeyPaths.Of(authority);
        }

        var (program, flag) = FlagOf(authority);
        if (Named(program, flag) is { } path)
        {
            return path;
        }

        throw new HostException(ClusterProcesses.FlagsOf(program, files) is null
            ? $"{program} does not run, whose flag --{flag} names the CA"
            : $"{program} has no flag --{flag} that names the CA file");
    }

    /// <summary>Which authority signed a certificate; null when none did that this machine knows.</summary>
    public Authority? Signer(X509Certificate2 certificate) =>
        new Authority?[] { Authority.Cluster, Authority.Etcd, Authority.FrontProxy }.FirstOrDefault(
            authority => Signed(authority!.Value, certificate));

    /// <summary>The files of certificate and key.</summary>
    /// <exception cref="HostException">The key is not on this machine, or nobody knows where.</exception>
    public (string Certificate, string Key) Of(Authority authority)
    {
        var certificate = CertificateOf(authority);
        if (!AreForeign)
        {
            return (certificate, KeyPaths.KeyOf(certificate));
        }

        var keys = KeyPlaces(authority, certificate);
        return (certificate, keys.FirstOrDefault(files.Exists)
            ?? throw new HostException($"the key of {certificate} is not on this machine; looked for {string.Join(", ", keys)}"));
    }

    /// <summary>The file of the key where someone else set up the controller; null when it is not on this machine.</summary>
    public string? KeyOf(Authority authority) =>
        Know(authority) ? KeyPlaces(authority, CertificateOf(authority)).FirstOrDefault(files.Exists) : null;

    /// <summary>
    /// As the controller manager says, as kubeadm names them, and as cfssl does. Another authority with the cluster's certificate prefers a
    /// key of its own, which stays when the cluster's is replaced.
    /// </summary>
    private string[] KeyPlaces(Authority authority, string certificate)
    {
        var manager = ClusterProcesses.FlagsOf("kube-controller-manager", files);
        string[] beside = [KeyPaths.KeyOf(certificate), Path.ChangeExtension(certificate, null) + "-key.pem"];
        return manager?.GetValueOrDefault(AuthorityFlags.SigningCertificate) is { } signing && AreSame(signing, certificate)
            && manager.GetValueOrDefault(AuthorityFlags.SigningKey) is { } named
            ? authority == Authority.Cluster ? [named, .. beside] : [.. beside, named]
            : beside;
    }

    private (string Program, string Flag) FlagOf(Authority authority) => authority switch
    {
        // Where etcd runs on other machines, the apiserver's flag names its CA.
        Authority.Etcd when ClusterProcesses.FlagsOf("etcd", files) is null => ("kube-apiserver", "etcd-cafile"),
        Authority.Etcd => ("etcd", "trusted-ca-file"),
        Authority.FrontProxy => ("kube-apiserver", "requestheader-client-ca-file"),
        _ => ("kube-controller-manager", AuthorityFlags.SigningCertificate),
    };

    /// <summary>The file that a flag of a program names; null when there is none.</summary>
    private string? Named(string program, string flag) =>
        ClusterProcesses.FlagsOf(program, files)?.GetValueOrDefault(flag) is { } path && files.Exists(path) ? path : null;

    /// <summary>Many clusters have one authority for everything, in copies or behind links.</summary>
    private bool AreSame(string one, string other)
    {
        if (one == other)
        {
            return true;
        }

        return files.Read(one) is { } first && files.Read(other) is { } second
            && PemDocument.Read(one, first).Blocks.FirstOrDefault(block => block.IsCertificate)?.ToPem() is { } certificate
            && certificate == PemDocument.Read(other, second).Blocks.FirstOrDefault(block => block.IsCertificate)?.ToPem();
    }

    private bool Signed(Authority authority, X509Certificate2 certificate)
    {
        try
        {
            var path = CertificateOf(authority);
            using var trusted = AuthorityBundle.From(PemDocument.Read(path, files.Read(path)!));
            return trusted.Certificates.Any(signer => CertificateAuthority.HasSigned(signer, certificate));
        }
        catch (Exception e) when (e is HostException or PkiException)
        {
            // Not on this machine.
            return false;
        }
    }
}
