namespace Daytwo.AgentApi.Probing;

/// <param name="Authorities">PEM. Null to accept any certificate.</param>
public sealed record HttpProbe(string Address, string? Authorities = null);

/// <param name="Authorities">PEM, as are certificate and key. Null where etcd speaks plain HTTP.</param>
public sealed record EtcdProbe(string Address, string? Authorities, string? Certificate = null, string? Key = null)
{
    /// <summary>Whether to find <see cref="ProbeAnswer.Folders"/>.</summary>
    public bool ListsFolders { get; init; }
}

/// <param name="Detail">What the attempt ended with, unless it was let in.</param>
public sealed record ProbeAnswer(Access Access, string Detail = "")
{
    public static ProbeAnswer NotAsked { get; } = new(Access.NotAsked);

    /// <summary>The first parts of etcd's keys, such as <c>/registry/</c>.</summary>
    public IReadOnlyList<string> Folders { get => field ?? []; init; }

    /// <summary>Null when the answer does not say.</summary>
    public bool? LetsIn() => Access is Access.Granted or Access.Denied ? Access == Access.Granted : null;
}

public enum Access
{
    NotAsked,
    Granted,
    Denied,

    /// <summary>The server's certificate is not of the CA, or not for that address.</summary>
    Untrusted,

    NoAnswer,
}
