namespace Daytwo.Cloud;

/// <summary>What instances need around them: addresses, images, types that there are, and who may reach them.</summary>
/// <remarks>All methods throw a <see cref="CloudException"/> when the cloud refuses or does not answer.</remarks>
public interface ICloudNetwork
{
    /// <returns>Who has the addresses that are taken: the id of an instance, or what else uses the address.</returns>
    Task<IReadOnlyDictionary<string, string>> Occupants(string subnetId, IReadOnlyCollection<string> addresses, CancellationToken ct);

    /// <returns>The image's architecture, as Kubernetes names it: <c>amd64</c> or <c>arm64</c>.</returns>
    /// <exception cref="CloudException">There is no such image, or others may not use it.</exception>
    Task<string> Architecture(string imageId, CancellationToken ct);

    /// <returns>Those of the instance types that the zone has.</returns>
    Task<IReadOnlyCollection<string>> Offered(IReadOnlyCollection<string> types, string zone, CancellationToken ct);

    /// <summary>Asks whether the launch is allowed, and starts nothing. Quotas and capacity only show when an instance starts.</summary>
    /// <exception cref="CloudException">It is not.</exception>
    Task CheckLaunch(InstanceLaunch launch, CancellationToken ct);

    /// <summary>The security groups with the tag.</summary>
    Task<IReadOnlyList<SecurityGroup>> Groups(string tag, string value, CancellationToken ct);

    /// <summary>Creates a group without rules. In one network, no two have the same name (<c>InvalidGroup.Duplicate</c>).</summary>
    /// <returns>Its id.</returns>
    Task<string> CreateGroup(NewSecurityGroup group, CancellationToken ct);

    /// <summary>Adds rules to a group. May be repeated.</summary>
    Task Allow(string groupId, IReadOnlyCollection<FirewallRule> rules, CancellationToken ct);

    /// <summary>Takes rules from a group. May be repeated.</summary>
    Task Forbid(string groupId, IReadOnlyCollection<FirewallRule> rules, CancellationToken ct);

    /// <summary>Sets a tag of a group, or of anything else that has an id.</summary>
    Task Tag(string id, string tag, string value, CancellationToken ct);

    /// <summary>Does nothing when it is gone. As long as something uses the group, it stays (<c>DependencyViolation</c>).</summary>
    Task DeleteGroup(string id, CancellationToken ct);
}
