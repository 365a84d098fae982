namespace Daytwo.Cloud;

/// <summary>Says which packets reach its instances.</summary>
public sealed record SecurityGroup
{
    /// <summary>Such as <c>sg-0abc…</c>.</summary>
    public required string Id { get; init; }

    public required string Name { get; init; }

    /// <summary>The VPC that it belongs to.</summary>
    public required string NetworkId { get; init; }

    /// <summary>Those that a <see cref="FirewallRule"/> can express. There may be others.</summary>
    public IReadOnlyList<FirewallRule> Rules { get; init; } = [];

    public IReadOnlyDictionary<string, string> Tags { get; init; } = new Dictionary<string, string>();
}

/// <param name="NetworkId">The VPC that it will belong to.</param>
public sealed record NewSecurityGroup(string Name, string Description, string NetworkId, IReadOnlyDictionary<string, string> Tags);

/// <summary>Packets that reach the instances of a group.</summary>
/// <param name="Port">A TCP port; null for all packets.</param>
/// <param name="Source">A range of IPv4 addresses where they come from; null for the instances of the group itself.</param>
/// <param name="Purpose">Text for people, which also tells who made the rule. Does not distinguish rules.</param>
public sealed record FirewallRule(int? Port, string? Source, string Purpose)
{
    public bool Equals(FirewallRule? other) => other is not null && (Port, Source) == (other.Port, other.Source);

    public override int GetHashCode() => HashCode.Combine(Port, Source);
}
