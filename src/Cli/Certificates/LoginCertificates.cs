using System.Security.Cryptography;
using System.Text;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.EtcdClients;
using Daytwo.Pki.Pem;
using Daytwo.Status;

namespace Daytwo.Cli.Certificates;

/// <summary>The client certificates that are on no machine: the user's for the API, and those of backups for etcd.</summary>
internal static class LoginCertificates
{
    private const string NoHost = "-";

    /// <returns>Null for a user with a token, or with a login plugin, which gets new certificates by itself.</returns>
    public static async Task<CertificateRow?> OfUser(ClusterConnection connection, CancellationToken ct)
    {
        if (connection.Credentials is not ClientCertificateFiles files || (await files.Get(ct)).Certificate is not { } certificate)
        {
            return null;
        }

        return Row("your kubeconfig", certificate.Subject, certificate.NotAfter);
    }

    /// <summary>What the backups report, which every viewer may read, and the Secret etcd-client also while no backup uses it.</summary>
    /// <param name="warn">Told what the user may not read.</param>
    public static async Task<IReadOnlyList<CertificateRow>> OfBackups(KubernetesClient client, Action<string> warn, CancellationToken ct)
    {
        var backups = await client.List(Kinds.EtcdBackups, new ListRequest(), ct);
        List<SourceCertificate> found =
            [.. Permitted(backups, "the certificates of backups")?.All.Select(backup => backup.Status.Certificate).OfType<SourceCertificate>() ?? []];
        if (found.All(certificate => certificate.Secret != EtcdClientDecisions.SecretName))
        {
            var secret = await client.Get(Secret.Resource, Kinds.SecretsNamespace, EtcdClientDecisions.SecretName, ct);
            found.AddRange(Of(Permitted(secret, $"the Secret {EtcdClientDecisions.SecretName}")));
        }

        return [.. found.DistinctBy(one => one.Secret).Select(one => Row($"Secret {one.Secret}", one.Subject, one.ExpiresAt))];

        T? Permitted<T>(ApiResult<T> answer, string what) where T : class
        {
            if (answer.Error is { Kind: ApiErrorKind.Forbidden } refusal)
            {
                warn($"Not looked at: {what}: {refusal.Message}");
                return null;
            }

            return answer.OrNull();
        }
    }

    private static SourceCertificate[] Of(Secret? secret)
    {
        if (secret?.Data?.GetValueOrDefault(SecretKeys.TlsCertificate) is not { } pem)
        {
            return [];
        }

        var unreadable = new SourceCertificate { Secret = secret.Metadata.Name };
        try
        {
            using var certificate = PemDocument.FirstCertificate(Encoding.UTF8.GetString(pem));
            return [unreadable with { Subject = certificate.Subject, ExpiresAt = certificate.NotAfter.ToUniversalTime() }];
        }
        catch (CryptographicException)
        {
            return [unreadable];
        }
    }

    private static CertificateRow Row(string place, string? subject, DateTimeOffset? expiresAt) =>
        new(NoHost, place, subject, Issuer: null, SerialNumber: null, expiresAt, Served: null, Used: null);
}
