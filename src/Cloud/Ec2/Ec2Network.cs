using System.Net;
using Amazon.EC2;
using Amazon.EC2.Model;
using Daytwo.Cloud.Aws;

namespace Daytwo.Cloud.Ec2;

/// <summary>What instances of Amazon EC2 need around them.</summary>
internal sealed class Ec2Network(AwsClient<AmazonEC2Client> ec2) : ICloudNetwork
{
    /// <summary>How many values a filter takes.</summary>
    private const int FilterSize = 200;

    public Task<IReadOnlyDictionary<string, string>> Occupants(
        string subnetId, IReadOnlyCollection<string> addresses, CancellationToken ct) => Occupants("subnet-id", subnetId, addresses, ct);

    /// <param name="filter">What the id is of: a subnet or a VPC.</param>
    public async Task<IReadOnlyDictionary<string, string>> Occupants(
        string filter, string id, IReadOnlyCollection<string> addresses, CancellationToken ct)
    {
        var found = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var some in addresses.Chunk(FilterSize))
        {
            var query = new DescribeNetworkInterfacesRequest
            {
                Filters = [Filters.Of(filter, [id]), Filters.Of("addresses.private-ip-address", some)],
            };
            var response = await ec2.Send(
                Ec2Requests.Addresses(id), client => client.DescribeNetworkInterfacesAsync(query, ct), ct);
            foreach (var device in response.NetworkInterfaces ?? [])
            {
                var own = (device.PrivateIpAddresses ?? []).Select(address => address.PrivateIpAddress).Append(device.PrivateIpAddress);
                foreach (var address in own.Intersect(some))
                {
                    found[address] = Occupant(device);
                }
            }
        }

        return found;
    }

    public async Task<string> Architecture(string imageId, CancellationToken ct)
    {
        var (query, request) = (new DescribeImagesRequest { ImageIds = [imageId] }, Ec2Requests.Image(imageId));
        var response = await ec2.Send(request, client => client.DescribeImagesAsync(query, ct), ct);
        return response.Images is [var image, ..]
            ? image.Architecture == ArchitectureValues.Arm64 ? "arm64" : "amd64"
            : throw AwsRefusals.Describe(request, "InvalidAMIID.NotFound", "there is no such image", HttpStatusCode.BadRequest);
    }

    public async Task<IReadOnlyCollection<string>> Offered(IReadOnlyCollection<string> types, string zone, CancellationToken ct)
    {
        var query = new DescribeInstanceTypeOfferingsRequest
        {
            LocationType = LocationType.AvailabilityZone,
            Filters = [Filters.Of("location", [zone]), Filters.Of("instance-type", types)],
        };
        var response = await ec2.Send(Ec2Requests.Types(zone), client => client.DescribeInstanceTypeOfferingsAsync(query, ct), ct);
        return [.. (response.InstanceTypeOfferings ?? []).Select(offering => offering.InstanceType.Value)];
    }

    public async Task CheckLaunch(InstanceLaunch launch, CancellationToken ct)
    {
        // Volumes need the name of a device, which is not known here; the right to start the instance includes attaching one.
        var question = RunInstances.Of(launch with { RootVolume = null }, null);
        (question.DryRun, question.ClientToken) = (true, null);
        try
        {
            await ec2.Send(Ec2Requests.CheckLaunch(launch), client => client.RunInstancesAsync(question, ct), ct);
        }
        catch (CloudException e) when (e.Code == "DryRunOperation")
        {
            // The answer of EC2 is this error when it would have done it.
        }
    }

    public async Task<IReadOnlyList<SecurityGroup>> Groups(string tag, string value, CancellationToken ct)
    {
        var query = new DescribeSecurityGroupsRequest { Filters = [Filters.Tag(tag, value)] };
        var response = await ec2.Send(Ec2Requests.Groups, client => client.DescribeSecurityGroupsAsync(query, ct), ct);
        return
        [
            .. (response.SecurityGroups ?? []).Select(group => new SecurityGroup
            {
                Id = group.GroupId,
                Name = group.GroupName,
                NetworkId = group.VpcId ?? "",
                Rules = [.. (group.IpPermissions ?? []).SelectMany(permission => FirewallRules.Read(group.GroupId, permission))],
                Tags = (group.Tags ?? []).ToDictionary(t => t.Key, t => t.Value ?? ""),
            }),
        ];
    }

    public async Task<string> CreateGroup(NewSecurityGroup group, CancellationToken ct)
    {
        List<Tag> tags = [.. group.Tags.Select(t => new Tag(t.Key, t.Value))];
        var order = new CreateSecurityGroupRequest
        {
            GroupName = group.Name,
            Description = group.Description,
            VpcId = group.NetworkId,
            TagSpecifications = [new TagSpecification { ResourceType = ResourceType.SecurityGroup, Tags = tags }],
        };
        var response = await ec2.Send(Ec2Requests.CreateGroup(group.Name), client => client.CreateSecurityGroupAsync(order, ct), ct);
        return response.GroupId;
    }

    public async Task Allow(string groupId, IReadOnlyCollection<FirewallRule> rules, CancellationToken ct)
    {
        var order = new AuthorizeSecurityGroupIngressRequest { GroupId = groupId, IpPermissions = Permissions(groupId, rules) };
        try
        {
            await ec2.Send(Ec2Requests.Allow(groupId), client => client.AuthorizeSecurityGroupIngressAsync(order, ct), ct);
        }
        catch (CloudException e) when (e.Code == "InvalidPermission.Duplicate")
        {
            // The answer to an earlier request was lost: EC2 adds all rules of a request or none.
        }
    }

    public async Task Forbid(string groupId, IReadOnlyCollection<FirewallRule> rules, CancellationToken ct)
    {
        var order = new RevokeSecurityGroupIngressRequest { GroupId = groupId, IpPermissions = Permissions(groupId, rules) };
        try
        {
            await ec2.Send(Ec2Requests.Forbid(groupId), client => client.RevokeSecurityGroupIngressAsync(order, ct), ct);
        }
        catch (CloudException e) when (e.Code == "InvalidPermission.NotFound")
        {
            // They are gone.
        }
    }

    public Task Tag(string id, string tag, string value, CancellationToken ct)
    {
        var order = new CreateTagsRequest { Resources = [id], Tags = [new Tag(tag, value)] };
        return ec2.Send(Ec2Requests.Tag(id), client => client.CreateTagsAsync(order, ct), ct);
    }

    public async Task DeleteGroup(string id, CancellationToken ct)
    {
        var order = new DeleteSecurityGroupRequest { GroupId = id };
        try
        {
            await ec2.Send(Ec2Requests.DeleteGroup(id), client => client.DeleteSecurityGroupAsync(order, ct), ct);
        }
        catch (CloudException e) when (e.Code == "InvalidGroup.NotFound")
        {
            // It is gone.
        }
    }

    private static List<IpPermission> Permissions(string groupId, IReadOnlyCollection<FirewallRule> rules) =>
        [.. rules.Select(rule => FirewallRules.Write(groupId, rule))];

    private static string Occupant(NetworkInterface device) =>
        device.Attachment?.InstanceId is { Length: > 0 } instance ? instance
        : string.IsNullOrEmpty(device.Description) ? device.NetworkInterfaceId
        : $"{device.NetworkInterfaceId} ({device.Description})";
}
