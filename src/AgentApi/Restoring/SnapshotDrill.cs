namespace Daytwo.AgentApi.Restoring;

/// <summary>A snapshot that is restored only to see that it could be. It comes with the order, as etcd sent it.</summary>
/// <param name="Restorer">The SHA-256 of the <c>etcdutl</c> that does it, which the machine has.</param>
public sealed record SnapshotDrill(long Size, string Restorer)
{
    /// <summary>The SHA-256 of an <c>etcd</c> that the machine has, for machines without a member.</summary>
    public string? Server { get; init; }
}

/// <summary>What a restored snapshot had.</summary>
/// <param name="Secrets">Whether the machine's kube-apiserver could read its Secrets, in a few words.</param>
public sealed record DrillResult(long Revision, long Keys, string Secrets);
