using System.Text;
using Amazon.EC2;
using Amazon.EC2.Model;

namespace Daytwo.Cloud.Ec2;

/// <summary>The request that starts one instance.</summary>
/// <remarks>Lists without items are null: the SDK would send them as parameters without a value, which EC2 refuses.</remarks>
internal static class RunInstances
{
    /// <param name="rootDevice">The device that the image calls its root; needed for a volume that differs from the image's.</param>
    public static RunInstancesRequest Of(InstanceLaunch launch, string? rootDevice) => new()
    {
        ClientToken = launch.Token,
        MinCount = 1,
        MaxCount = 1,
        ImageId = launch.ImageId,
        KeyName = launch.KeyPair,
        InstanceType = launch.Type,
        SubnetId = launch.SubnetId,
        PrivateIpAddress = launch.PrivateAddress,
        SecurityGroupIds = launch.SecurityGroupIds.Count > 0 ? [.. launch.SecurityGroupIds] : null,
        UserData = launch.UserData.Length > 0 ? Convert.ToBase64String(Encoding.UTF8.GetBytes(launch.UserData)) : null,
        IamInstanceProfile = launch.InstanceProfile is { } profile ? new IamInstanceProfileSpecification { Name = profile } : null,
        BlockDeviceMappings = launch.RootVolume is { } volume ? [RootVolume(volume, rootDevice)] : null,
        InstanceMarketOptions = launch.Capacity == Capacity.Spot ? Spot() : null,
        TagSpecifications = launch.Tags.Count > 0 ? [Tags(launch, ResourceType.Instance), Tags(launch, ResourceType.Volume)] : null,

        // The metadata service needs a token, as its version 2 has it, and one hop keeps it from pods that have a network of their own.
        // Accounts may have it show tags by default, and then refuse those with a slash in their name.
        MetadataOptions = new InstanceMetadataOptionsRequest
        {
            HttpEndpoint = InstanceMetadataEndpointState.Enabled,
            HttpTokens = HttpTokensState.Required,
            HttpPutResponseHopLimit = launch.MetadataHops,
            InstanceMetadataTags = InstanceMetadataTagsState.Disabled,
        },
    };

    private static BlockDeviceMapping RootVolume(RootVolume volume, string? device) => new()
    {
        DeviceName = device,
        Ebs = new EbsBlockDevice { VolumeSize = volume.GiB, VolumeType = volume.Type, DeleteOnTermination = true },
    };

    private static InstanceMarketOptionsRequest Spot() => new()
    {
        MarketType = MarketType.Spot,
        SpotOptions = new SpotMarketOptions
        {
            SpotInstanceType = SpotInstanceType.OneTime,
            InstanceInterruptionBehavior = InstanceInterruptionBehavior.Terminate,
        },
    };

    private static TagSpecification Tags(InstanceLaunch launch, ResourceType type) => new()
    {
        ResourceType = type,
        Tags = [.. launch.Tags.OrderBy(t => t.Key, StringComparer.Ordinal).Select(t => new Tag(t.Key, t.Value))],
    };
}
