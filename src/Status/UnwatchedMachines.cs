namespace Daytwo.Status;

/// <summary>What <c>status</c> and <c>certs</c> say about the machines of a cluster in which no agent reports.</summary>
internal static class UnwatchedMachines
{
    public const string Unseen = "No machine has an agent, so their services, disks and certificates were not looked at";
    public const string Adopt = "daytwo cluster adopt --ssh USER@ADDRESS,ADDRESS > cluster.yaml && daytwo install --spec cluster.yaml";

    /// <returns>Null with agents, and for an API without machines.</returns>
    public static Concern? Notice(ClusterObjects seen) => seen is { ApiCertificate: not null, Hosts.Items: [], Nodes.Items: [_, ..] }
        ? new Concern(Concern.Cluster, "agents", $"{Unseen}. This installs agents:", Adopt)
        : null;

    /// <returns>Null while the certificate that the API shows has time left.</returns>
    public static Concern? Expiry(CertificateRow? certificate, DateTimeOffset now)
    {
        if (certificate?.ExpiresAt is not { } end || end >= now + ExpiryConcerns.Notice)
        {
            return null;
        }

        var (finding, command) = end < now
            ? ($"expired at {end:u}. This renews all that have expired:", "daytwo certs rescue --ssh USER@ADDRESS,ADDRESS")
            : ($"expires at {end:u}, and others on its machines probably do, too. A CertRotation renews them once they have agents:", Adopt);
        return new Concern(Concern.Cluster, "api-certificate", $"The certificate of the API {finding}", command) { Reason = ConcernReasons.Expiring };
    }
}
