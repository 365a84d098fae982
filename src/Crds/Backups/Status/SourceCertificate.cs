namespace Daytwo.Crds.Backups.Status;

/// <summary>The client certificate with which a backup logs in to etcd.</summary>
public sealed record SourceCertificate
{
    /// <summary>The Secret that holds it.</summary>
    public string? Secret { get; init; }

    /// <summary>Who it is for.</summary>
    public string? Subject { get; init; }

    /// <summary>When it expires.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }
}
