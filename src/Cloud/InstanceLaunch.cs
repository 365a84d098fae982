namespace Daytwo.Cloud;

/// <summary>One instance to start.</summary>
public sealed record InstanceLaunch
{
    /// <summary>
    /// Names this launch: at most 64 ASCII characters. With other values it gives the instance that it has started already.
    /// </summary>
    public required string Token { get; init; }

    /// <summary>Such as <c>m7i.large</c>.</summary>
    public required string Type { get; init; }

    public required string SubnetId { get; init; }

    /// <summary>An IPv4 address of the subnet; null for any that is free.</summary>
    public string? PrivateAddress { get; init; }

    public required string ImageId { get; init; }

    /// <summary>Name of the key pair by which ssh gets in; null when the image sees to that.</summary>
    public string? KeyPair { get; init; }

    public Capacity Capacity { get; init; }

    /// <summary>What the instance runs when it boots: at most 16 KB. Not secret.</summary>
    public string UserData { get; init; } = "";

    public IReadOnlyList<string> SecurityGroupIds { get; init; } = [];

    /// <summary>Name of an instance profile; null for none.</summary>
    public string? InstanceProfile { get; init; }

    /// <summary>How far the answers of the metadata service get: pods with a network of their own are two hops away.</summary>
    public int MetadataHops { get; init; } = 1;

    /// <summary>Null for the volume that the image describes.</summary>
    public RootVolume? RootVolume { get; init; }

    /// <summary>Tags of the instance and its volumes.</summary>
    public IReadOnlyDictionary<string, string> Tags { get; init; } = new Dictionary<string, string>();
}

/// <summary>How an instance is paid for.</summary>
public enum Capacity
{
    OnDemand,

    /// <summary>Cheaper, and may be taken back at two minutes' notice.</summary>
    Spot,
}

/// <param name="Type">Such as <c>gp3</c>.</param>
public sealed record RootVolume(int GiB, string Type);
