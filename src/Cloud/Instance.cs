using System.Net;

namespace Daytwo.Cloud;

/// <summary>A machine of the cloud.</summary>
public sealed record Instance
{
    /// <summary>Such as <c>i-0abc…</c>. Never used again for another instance.</summary>
    public required string Id { get; init; }

    public required InstanceState State { get; init; }

    public required string Type { get; init; }

    /// <summary>Such as <c>us-east-1a</c>.</summary>
    public required string Zone { get; init; }

    public string? SubnetId { get; init; }

    public Capacity Capacity { get; init; }

    /// <summary>Null once it is terminated.</summary>
    public string? PrivateAddress { get; init; }

    /// <summary>Whether it may pass on packets of others.</summary>
    public bool Forwards { get; init; }

    public required DateTimeOffset Launched { get; init; }

    /// <summary>Why it is in this state, if the cloud says so: <c>Server.SpotInstanceTermination: …</c>.</summary>
    public string? Reason { get; init; }

    public IReadOnlyDictionary<string, string> Tags { get; init; } = new Dictionary<string, string>();
}

public enum InstanceState
{
    Pending,
    Running,
    Stopping,
    Stopped,
    ShuttingDown,
    Terminated,
}

/// <param name="FreeAddresses">How many more instances it has addresses for.</param>
public sealed record Subnet(string Id, string Zone, int FreeAddresses)
{
    /// <summary>The VPC that it is part of.</summary>
    public string? NetworkId { get; init; }

    /// <summary>Its IPv4 addresses. The first four and the last belong to the cloud.</summary>
    public IPNetwork? Range { get; init; }
}
