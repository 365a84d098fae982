namespace Daytwo.Kubernetes.Requests;

/// <summary><c>policy/v1</c> Eviction as sent.</summary>
public sealed record EvictionBody(EvictionMetaBody Metadata, DeleteOptionsBody DeleteOptions)
{
    public string ApiVersion { get; } = "policy/v1";

    public string Kind { get; } = "Eviction";
}

public sealed record EvictionMetaBody(string Name, string Namespace);
