namespace Daytwo.Status;

/// <summary>What <c>status</c> and <c>certs</c> say about the machines of a cluster in which no agent reports.</summary>
public static class UnwatchedMachines
{
    private const string Adopt = "daytwo cluster adopt --ssh USER@ADDRESS,ADDRESS > cluster.yaml && daytwo install --spec cluster.yaml";

    public static Concern Unseen { get; } = new(
        Concern.Cluster, "agents", "No machine has an agent, so their services, disks and certificates were not looked at. This installs agents:", Adopt);

    public static bool Exist(ClusterObjects seen) => seen is { Hosts.Items: [], Nodes.Items: [_, ..] };

    /// <returns>Null with agents, and for an API without machines.</returns>
    public static Concern? Notice(ClusterObjects seen) => seen.ApiCertificate is not null && Exist(seen) ? Unseen : null;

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
