using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.State;

namespace Daytwo.AgentApi.Keys;

/// <summary>Where controllers keep what all of them share.</summary>
public static class KeyPaths
{
    public const string ClusterAuthority = "/etc/kubernetes/pki/ca.crt";
    public const string EtcdAuthority = "/etc/etcd/pki/ca.crt";
    public const string FrontProxyAuthority = "/etc/kubernetes/pki/front-proxy-ca.crt";

    /// <summary>By which the apiserver of a controller is known to etcd.</summary>
    public const string EtcdClient = "/etc/kubernetes/pki/apiserver-etcd-client.pem";

    /// <summary>By which the API knows the agent of a machine, with its key.</summary>
    public const string Agent = OwnNames.Folder + "agent.pem";

    /// <summary>The certificate that kube-controller-manager signs with, which must be alone in its file.</summary>
    public const string SigningCertificate = "/etc/kubernetes/pki/ca-signing.crt";

    public const string ServiceAccountKey = "/etc/kubernetes/pki/service-account.key";
    public const string EncryptionConfiguration = "/etc/kubernetes/encryption.yaml";

    /// <summary>
    /// The certificates of an authority: the one that signs, and while another one takes its place that, too.
    /// </summary>
    public static string Of(Authority authority) => authority switch
    {
        Authority.Etcd => EtcdAuthority,
        Authority.FrontProxy => FrontProxyAuthority,
        _ => ClusterAuthority,
    };

    /// <summary>The retired keys beside an EncryptionConfiguration, in the same format. Old snapshots need them.</summary>
    public static string RingOf(string configuration) => configuration + ".retired";

    /// <summary>The private key beside an authority's certificate.</summary>
    public static string KeyOf(string certificate) => Path.ChangeExtension(certificate, ".key");

    /// <summary>What certificates come with, so that those who know only the authority before trust them.</summary>
    public static string CrossOf(Authority authority) => $"{OwnNames.Folder}authorities/{authority}.crt";

    /// <summary>Where a control plane machine keeps the old and the new key during a rotation.</summary>
    public static string SuccessionOf(SharedKey key) => $"{OwnNames.Folder}rotations/{key}.json";
}
