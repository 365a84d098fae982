using System.Text;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials;
using Daytwo.Pki.Issuing;

namespace Daytwo.Bootstrap.Building;

/// <summary>Who may do everything in a new cluster. The key is made here, where it is used.</summary>
public sealed record Administrator
{
    private readonly string _authority;
    private readonly string _certificate;
    private readonly string _key;

    private Administrator(string authority, string certificate, string key) =>
        (_authority, _certificate, _key) = (authority, certificate, key);

    /// <param name="controller">Signs the certificate.</param>
    internal static async Task<Administrator> Create(HostSession controller, string authority, CancellationToken ct)
    {
        var profile = new CertificateProfile { CommonName = "administrator", Organizations = ["system:masters"], Client = true };
        var (certificate, key) = await IssuedClient.Issue(controller, Authority.Cluster, profile, ct);
        return new Administrator(authority, certificate, key);
    }

    /// <summary>Whether there is a kubeconfig for the cluster of this authority, not for one that was on these machines before.</summary>
    public static bool HasKubeconfig(string file, string authority) =>
        File.Exists(file) && File.ReadAllText(file).Contains(Encode(authority), StringComparison.Ordinal);

    /// <summary>A kubeconfig that needs no other file. Only its owner should read it.</summary>
    /// <param name="cluster">The cluster's name.</param>
    /// <param name="server">Such as <c>https://10.240.0.5:6443</c>.</param>
    public string Kubeconfig(string cluster, string server) =>
        $$"""
        apiVersion: v1
        kind: Config
        clusters:
        - name: {{cluster}}
          cluster:
            server: {{server}}
            certificate-authority-data: {{Encode(_authority)}}
        users:
        - name: {{cluster}}
          user:
            client-certificate-data: {{Encode(_certificate)}}
            client-key-data: {{Encode(_key)}}
        contexts:
        - name: {{cluster}}
          context: {cluster: {{cluster}}, user: {{cluster}}}
        current-context: {{cluster}}

        """;

    /// <summary>The certificates of the cluster's CA, PEM.</summary>
    internal string AuthorityPem => _authority;

    /// <summary>The same login as <see cref="Kubeconfig"/>, without a file.</summary>
    public ClusterConnection Connection(string server, TimeProvider time) => new()
    {
        Servers = [new Uri(server)],
        CertificateAuthority = Pem("the cluster's CA", _authority),
        Credentials = new ClientCertificateFiles(Pem("the administrator's certificate", _certificate), Pem("its key", _key), time),
        Origin = "the new administrator",
    };

    public override string ToString() => "administrator";

    private static PemSource Pem(string name, string text) => PemSource.Text(name, Encoding.ASCII.GetBytes(text));

    private static string Encode(string pem) => Convert.ToBase64String(Encoding.ASCII.GetBytes(pem));
}
