using Daytwo.Agent.Machines.Keys;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Joining;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;

namespace Daytwo.Agent.Procedures.Renewal;

/// <summary>Decides what a machine asks for when it renews a certificate, and of which CA.</summary>
public static class NextCertificate
{
    private static readonly string[] ServerFlags = ["cert-file", "peer-cert-file", "tls-cert-file", "config.tlsCertFile"];

    /// <summary>
    /// The same as the present one, without what nobody would sign. Those made by hand often have names and uses of a server, whatever they
    /// are for, and a company as their organization, which is a group to Kubernetes.
    /// </summary>
    public static RequestedCertificate Of(HostDescription found, FoundCertificate certificate)
    {
        var isClient = IsClient(found, certificate);
        var isServer = AuthorityFlags.Files(found).Any(file => file.Path == certificate.Path && ServerFlags.Contains(file.Flag));
        var wanted = isClient && !isServer ? Present(certificate).ForClient() : Present(certificate);
        if (IsSignedHere(found, certificate))
        {
            return wanted;
        }

        if (wanted.CommonName == MachineCertificates.ProxyUser)
        {
            // Kubernetes gives kube-proxy its rights by this name alone.
            return wanted.KeepingOrganizations(group => group == MachineCertificates.ProxyGroup);
        }

        if (IsOfNode(wanted.CommonName) && wanted.Organizations.Contains(MachineCertificates.NodeGroup))
        {
            // A kubelet may depend on another group of Kubernetes. Then it is better refused than left without rights.
            return wanted.KeepingOrganizations(group => group.StartsWith("system:", StringComparison.Ordinal));
        }

        return isServer && !isClient && NodeName(found) is { } node ? wanted.ForServer(node) : wanted;
    }

    /// <summary>Whether the machine signs it itself. A worker with a member of etcd asks for the others, as any worker does.</summary>
    public static bool IsSignedHere(HostDescription found, FoundCertificate certificate) =>
        found.IsSetUpFor("kube-apiserver") || certificate.Programs.Contains("etcd");

    /// <summary>
    /// Whether a server shows it only to those who ask for its names (<c>--tls-sni-cert-key</c>). Such a one often comes from a public
    /// CA, and has something else that renews it.
    /// </summary>
    public static bool IsForOtherNames(HostDescription found, FoundCertificate certificate) =>
        !IsClient(found, certificate) && AuthorityFlags.Files(found).All(file => file.Path != certificate.Path);

    /// <summary>The CA that renews a certificate. One CA may serve as several; then the certificate's use decides.</summary>
    /// <param name="authorities">Those of the machine that signs.</param>
    /// <returns>Null when none of them issued it, or takes the place of the one that did.</returns>
    public static FoundAuthorityKey? SignerOf(
        HostDescription found, FoundCertificate certificate, IEnumerable<FoundAuthorityKey> authorities)
    {
        return authorities.Where(IsIssuer)
            .OrderByDescending(one => AuthorityFlags.Issued(found, one.Authority).Contains(certificate.Path))
            .ThenByDescending(one => one.Key is not null)
            .FirstOrDefault();

        bool IsIssuer(FoundAuthorityKey one) => one.Subject == certificate.Issuer || found.Authorities.Any(
            trusted => trusted.Authority == one.Authority && trusted.Certificates.Select(AuthorityId.Of).Contains(certificate.SignedBy));
    }

    /// <summary>Why a certificate without a <see cref="SignerOf"/> is not renewed.</summary>
    public static string ForeignIssuer(FoundCertificate certificate) =>
        $"{certificate.Path} was issued by '{certificate.Issuer}', and Daytwo signs only with the CAs of the cluster, of etcd and of the "
        + "front proxy: renew it yourself, or replace it with one from such a CA that its peers trust";

    private static bool IsClient(HostDescription found, FoundCertificate certificate) =>
        found.Kubeconfigs.Any(kubeconfig => kubeconfig.Certificate == certificate.Path);

    private static bool IsOfNode(string user) => user.StartsWith(MachineCertificates.NodeUser, StringComparison.Ordinal);

    private static string? NodeName(HostDescription found) => found.Certificates
        .Where(certificate => certificate.Programs.Contains("kubelet") && IsClient(found, certificate))
        .Select(certificate => Present(certificate).CommonName)
        .Where(IsOfNode)
        .Select(MachineCertificates.MachineOf)
        .FirstOrDefault();

    private static RequestedCertificate Present(FoundCertificate certificate)
    {
        using var present = PemDocument.FirstCertificate(certificate.Pem);
        return RequestedCertificate.Of(present);
    }
}
