using Daytwo.Kubernetes.Credentials;

namespace Daytwo.Kubernetes.Configuration;

/// <summary>How to reach one cluster's API, and who we are there. Made from a kubeconfig or from inside a pod.</summary>
public sealed record ClusterConnection
{
    /// <summary>The apiservers' addresses, of one cluster; when one cannot be reached the next is tried.</summary>
    public required IReadOnlyList<Uri> Servers { get; init; }

    /// <summary>The authorities to trust, roots or intermediates; null for the system's.</summary>
    public PemSource? CertificateAuthority { get; init; }

    /// <summary>Accept any server certificate. Anyone on the way can then read and change everything.</summary>
    public bool InsecureSkipTlsVerify { get; init; }

    /// <summary>The name the servers' certificates must have; null for the address's own.</summary>
    public string? TlsServerName { get; init; }

    /// <summary>Names and addresses that the servers' certificates may have instead of the one asked for.</summary>
    public IReadOnlyList<string> OtherServerNames { get; init; } = [];

    /// <summary>
    /// An HTTP or SOCKS5 proxy to go through, with user and password if it needs them; null for
    /// none. The environment's proxies are never used.
    /// </summary>
    public Uri? Proxy { get; init; }

    public ICredentialSource Credentials { get; init; } = AnonymousCredentials.Instance;

    public Impersonation? Impersonation { get; init; }

    /// <summary>The namespace to use where none is named.</summary>
    public string Namespace { get; init; } = "default";

    /// <summary>Where this came from, for messages, such as a file and context.</summary>
    public string Origin { get; init; } = "";

    /// <summary>The context of the kubeconfig; null without one.</summary>
    public string? Context { get; init; }

    /// <summary>Without the proxy, whose address may hold a password.</summary>
    public override string ToString() => $"{string.Join(", ", Servers)} ({Origin})";
}

/// <summary>The user to act as, where the API allows it.</summary>
public sealed record Impersonation(string User)
{
    public string? Uid { get; init; }

    public IReadOnlyList<string> Groups { get; init; } = [];

    /// <summary>More attributes; each may have several values.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Extra { get; init; } = new Dictionary<string, IReadOnlyList<string>>();
}
