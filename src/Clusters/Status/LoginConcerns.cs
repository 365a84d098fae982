using Daytwo.Crds;
using Daytwo.Operator.EtcdClients;

namespace Daytwo.Status;

/// <summary>Warns before a client certificate expires that no CertRotation renews: a backup's for etcd, or the user's own.</summary>
public static class LoginConcerns
{
    public static IEnumerable<Concern> Of(ClusterObjects seen, DateTimeOffset now) => seen.EtcdBackups.Items
        .OrderBy(backup => backup.Metadata.Name, StringComparer.Ordinal)
        .Select(backup => OfBackup(backup, now))
        .Append(OfUser(seen.OwnCertificate, now))
        .OfType<Concern>();

    public static Concern? OfUser(CertificateRow? certificate, DateTimeOffset now)
    {
        if (certificate?.ExpiresAt is not { } end || end >= now + ExpiryConcerns.Notice)
        {
            return null;
        }

        var ends = end < now ? "expired" : "expires";
        return new Concern(
            Concern.Cluster,
            "login",
            $"Your client certificate ({certificate.Subject}) {ends} at {end:u}. This writes a new one for an administrator:",
            "daytwo certs rescue -f cluster.yaml --kubeconfig FILE");
    }

    private static Concern? OfBackup(EtcdBackup backup, DateTimeOffset now)
    {
        if (backup.Status.Certificate is not { ExpiresAt: { } end, Secret: var secret } || end >= now + ExpiryConcerns.Notice)
        {
            return null;
        }

        var problem = $"the certificate in the Secret {secret} {(end > now ? "expires" : "expired")} at {end:u}, and backups fail without it";
        if (secret != EtcdClientDecisions.SecretName)
        {
            return Concern.Described(Kinds.EtcdBackups.Type.Kind, backup.Metadata.Name, $"{problem}: put a new one there");
        }

        return new Concern(
            Kinds.EtcdBackups.Type.Kind,
            backup.Metadata.Name,
            $"{problem}. No control plane machine has renewed it; this issues a new one:",
            "daytwo install --spec cluster.yaml");
    }
}
