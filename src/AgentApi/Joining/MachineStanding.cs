namespace Daytwo.AgentApi.Joining;

/// <summary>What is known about a machine that asks for a certificate, and not from the machine itself.</summary>
public sealed record MachineStanding
{
    /// <summary>The cluster as its administrator described it; null when nobody did.</summary>
    public RecordedCluster? Cluster { get; init; }

    /// <summary>The machine as it was started for a NodeClaim; null when none has its name.</summary>
    public RecordedMachine? Claimed { get; init; }

    /// <summary>Whether it belongs to the cluster: a machine that was removed has no Host.</summary>
    public bool HasHost { get; init; }

    /// <summary>Whether it runs pods. Without a Node nobody needs the certificates of a kubelet.</summary>
    public bool HasNode { get; init; }

    /// <summary>Whether its agent was told to renew certificates, and is doing so.</summary>
    public bool IsRenewing { get; init; }
}

/// <summary>The decision on a request for a certificate.</summary>
/// <param name="Fate">Whether the machine gets the certificate.</param>
/// <param name="Reason">Why it does not; empty when it does.</param>
public readonly record struct CertificateVerdict(CertificateFate Fate, string Reason)
{
    public static CertificateVerdict Allowed { get; } = new(CertificateFate.Allowed, "");

    public static CertificateVerdict Denied(string reason) => new(CertificateFate.Denied, reason);

    public static CertificateVerdict Undecided(string reason) => new(CertificateFate.Undecided, reason);
}

/// <summary>Whether a machine gets a certificate.</summary>
public enum CertificateFate
{
    /// <summary>It gets it.</summary>
    Allowed,

    /// <summary>It does not.</summary>
    Denied,

    /// <summary>An administrator has to say something first.</summary>
    Undecided,
}
