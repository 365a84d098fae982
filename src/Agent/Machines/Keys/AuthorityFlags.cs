using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Machines.Keys;

/// <summary>
/// Which CA each file belongs to on a machine that someone else set up. Only the flag that names a file shows that: many clusters use one
/// CA for everything.
/// </summary>
internal static class AuthorityFlags
{
    public const string SigningCertificate = "cluster-signing-cert-file";
    public const string SigningKey = "cluster-signing-key-file";

    private static readonly Dictionary<string, Authority> Trust = new(StringComparer.Ordinal)
    {
        ["client-ca-file"] = Authority.Cluster,
        ["kubelet-certificate-authority"] = Authority.Cluster,
        ["root-ca-file"] = Authority.Cluster,
        ["trusted-ca-file"] = Authority.Etcd,
        ["peer-trusted-ca-file"] = Authority.Etcd,
        ["etcd-cafile"] = Authority.Etcd,
        ["requestheader-client-ca-file"] = Authority.FrontProxy,
    };

    private static readonly string[] OfEtcd =
    [
        "cert-file", "key-file", "client-cert-file", "client-key-file", "peer-cert-file", "peer-key-file", "peer-client-cert-file",
        "peer-client-key-file", "etcd-certfile", "etcd-keyfile",
    ];

    private static readonly string[] OfFrontProxy = ["proxy-client-cert-file", "proxy-client-key-file"];

    /// <summary>Whether it names what kube-controller-manager signs with, for all of its signers or for one.</summary>
    public static bool IsSigning(string flag) => flag.StartsWith("cluster-signing-", StringComparison.Ordinal);

    public static bool IsTrustFlag(string flag) => Trust.ContainsKey(flag);

    /// <summary>Every file that a flag or a configuration names, also of programs that do not run now.</summary>
    public static IEnumerable<NamedFile> Files(HostDescription found) =>
        from program in found.Programs.Concat(found.Stopped)
        from flag in program.Flags
        where flag.Value.StartsWith('/')
        select new NamedFile(program, flag.Key, flag.Value, Of(flag.Key));

    /// <summary>The files from which programs learn to trust a CA. Kubeconfigs that embed it are among them.</summary>
    public static IEnumerable<string> Trusting(HostDescription found, Authority authority) => Files(found)
        .Where(file => file.Authority == authority && file.IsTrust)
        .Select(file => file.Path)
        .Concat(authority == Authority.Cluster ? found.ClusterTrust : []);

    /// <summary>The certificates of programs that a CA has to sign.</summary>
    public static IReadOnlyList<string> Issued(HostDescription found, Authority authority)
    {
        var uses = Files(found).ToLookup(file => file.Path, StringComparer.Ordinal);
        return [.. found.Certificates.Where(IsIssued).Select(certificate => certificate.Path)];

        bool IsIssued(FoundCertificate certificate) => authority == Authority.Cluster
            ? found.Kubeconfigs.Any(kubeconfig => kubeconfig.Certificate == certificate.Path)
                || uses[certificate.Path].Any(file => file.Flag is "tls-cert-file" or "config.tlsCertFile" or "kubelet-client-certificate")
                || (certificate.Key is not null && uses[certificate.Path].All(file => IsSigning(file.Flag)))
            : uses[certificate.Path].Any(file => file.Authority == authority && !file.IsTrust);
    }

    private static Authority Of(string flag) =>
        OfEtcd.Contains(flag) ? Authority.Etcd
        : OfFrontProxy.Contains(flag) ? Authority.FrontProxy
        : Trust.GetValueOrDefault(flag, Authority.Cluster);

    /// <param name="Authority">The cluster's for all that is not etcd's or the front proxy's.</param>
    internal sealed record NamedFile(FoundProgram Program, string Flag, string Path, Authority Authority)
    {
        public bool IsTrust => IsTrustFlag(Flag);
    }
}
