using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Objects;
using Daytwo.Bootstrap.Spec;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Transport;
using ClusterConnection = Daytwo.Kubernetes.Configuration.ClusterConnection;

namespace Daytwo.Cli.Clusters;

/// <summary>
/// Checks that a kubeconfig leads to the cluster of a spec. With the context of another cluster, a command would drain a Node there, and
/// wipe the machine here.
/// </summary>
internal static class SameCluster
{
    /// <summary>In it, every kube-apiserver publishes the CA of its clients.</summary>
    private const string Published = "extension-apiserver-authentication";

    /// <exception cref="CliException">It is another cluster, or no control plane machine answers.</exception>
    public static async Task Require(
        ClusterSpec spec, IMachines machines, ClusterConnection connection, IApiTransport api, CancellationToken ct)
    {
        if (await OfMachines(spec, machines, ct) is not var (machine, known))
        {
            return;
        }

        var trusted = Names(Encoding.UTF8.GetString(connection.CertificateAuthority?.Read() ?? []));
        if (trusted.Overlaps(known))
        {
            return;
        }

        // A kubeconfig may trust the CA of a proxy instead, or the system's.
        var shown = await OfApi(api, mayBeDown: trusted.Count > 0, ct);
        if (!shown.Overlaps(known) && trusted.Count + shown.Count > 0)
        {
            throw new CliException(
                $"the kubeconfig does not lead to the cluster '{spec.Name}': its API at {connection.Servers[0]} has another CA than "
                + $"{machine}. Nothing was changed. Choose the right one with --kubeconfig or --context; "
                + "'daytwo certs rescue -f SPEC --kubeconfig FILE' makes a new login");
        }
    }

    /// <returns>The first control plane machine that knows certificates, with their names; null when all that answer are new.</returns>
    private static async Task<(string Machine, HashSet<string> Known)?> OfMachines(
        ClusterSpec spec, IMachines machines, CancellationToken ct)
    {
        var failures = new List<string>();
        foreach (var controller in spec.Controllers)
        {
            try
            {
                await using var session = await machines.Open(controller, ct);
                var found = await session.Ask(Verbs.Describe, Nothing.Value, ct);
                HashSet<string> known =
                [
                    .. found.Certificates.Select(certificate => certificate.Fingerprint),
                    .. found.Authorities.SelectMany(authority => authority.Certificates).SelectMany(Names),
                ];
                if (known.Count > 0)
                {
                    return (controller.Name, known);
                }
            }
            catch (HostException e)
            {
                failures.Add(e.Message);
            }
        }

        return failures.Count < spec.Controllers.Count ? null : throw new CliException(string.Join('\n', failures));
    }

    private static async Task<HashSet<string>> OfApi(IApiTransport api, bool mayBeDown, CancellationToken ct)
    {
        try
        {
            var published = (await new KubernetesClient(api).Get(ConfigMap.Resource, "kube-system", Published, ct)).OrNull();
            return Names(published?.Data?.GetValueOrDefault("client-ca-file") ?? "");
        }
        catch (Exception e) when (mayBeDown && ApiOutage.Is(e))
        {
            // Then the kubeconfig's CA alone decides, and it is another.
            return [];
        }
    }

    /// <summary>Machines name a certificate by its fingerprint. A CA that was issued anew keeps its key, so that counts, too.</summary>
    private static HashSet<string> Names(string pem)
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var encoded in KubeconfigDocument.Certificates(pem))
        {
            try
            {
                using var certificate = X509CertificateLoader.LoadCertificate(Convert.FromBase64String(encoded));
                names.Add(certificate.GetCertHashString(HashAlgorithmName.SHA256)[..16].ToLowerInvariant());
                names.Add(AuthorityId.Of(certificate));
            }
            catch (CryptographicException)
            {
                // A bundle may hold other blocks than certificates.
            }
        }

        return names;
    }
}
