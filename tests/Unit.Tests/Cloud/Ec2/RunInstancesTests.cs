using Amazon.EC2;
using Daytwo.Cloud;
using Daytwo.Cloud.Ec2;

namespace Daytwo.Unit.Tests.Cloud.Ec2;

public sealed class RunInstancesTests
{
    private static readonly InstanceLaunch Launch = new() { Token = "t", Type = "m7i.large", SubnetId = "subnet-1", ImageId = "ami-1" };

    [Fact]
    public void Request_is_for_exactly_one_instance_that_the_token_names()
    {
        var request = RunInstances.Of(Launch, null);

        Assert.Equal(("t", 1, 1), (request.ClientToken, request.MinCount, request.MaxCount));
    }

    /// <summary>The SDK sends a list without items as a parameter without a value, which EC2 refuses.</summary>
    [Fact]
    public void Nothing_is_sent_that_is_not_asked_for()
    {
        var request = RunInstances.Of(Launch, null);

        Assert.Null(request.SecurityGroupIds);
        Assert.Null(request.BlockDeviceMappings);
        Assert.Null(request.TagSpecifications);
    }

    [Fact]
    public void Metadata_needs_a_token_and_is_out_of_reach_for_pods()
    {
        var options = RunInstances.Of(Launch, null).MetadataOptions;

        Assert.Equal((HttpTokensState.Required, 1), (options.HttpTokens, options.HttpPutResponseHopLimit));
        // Our tags have a slash in their names, which EC2 refuses where the metadata service shows tags.
        Assert.Equal(InstanceMetadataTagsState.Disabled, options.InstanceMetadataTags);
    }

    [Fact]
    public void Address_and_key_pair_are_asked_for()
    {
        var request = RunInstances.Of(Launch with { PrivateAddress = "10.0.0.5", KeyPair = "admin" }, null);

        Assert.Equal(("10.0.0.5", "admin"), (request.PrivateIpAddress, request.KeyName));
    }

    [Fact]
    public void Spot_instance_is_requested_once_and_ends_when_it_is_taken_back()
    {
        var options = RunInstances.Of(Launch with { Capacity = Capacity.Spot }, null).InstanceMarketOptions;

        Assert.Equal(MarketType.Spot, options.MarketType);
        Assert.Equal(SpotInstanceType.OneTime, options.SpotOptions.SpotInstanceType);
        Assert.Equal(InstanceInterruptionBehavior.Terminate, options.SpotOptions.InstanceInterruptionBehavior);
        Assert.Null(RunInstances.Of(Launch, null).InstanceMarketOptions);
    }

    [Fact]
    public void Tags_are_for_the_instance_and_its_volumes()
    {
        var request = RunInstances.Of(Launch with { Tags = new Dictionary<string, string> { ["pool"] = "workers" } }, null);

        Assert.Equal([ResourceType.Instance, ResourceType.Volume], request.TagSpecifications.Select(s => s.ResourceType));
        Assert.All(request.TagSpecifications, s => Assert.Equal("pool=workers", $"{s.Tags[0].Key}={s.Tags[0].Value}"));
    }

    [Fact]
    public void Root_volume_replaces_the_one_of_the_image_and_goes_with_the_instance()
    {
        var request = RunInstances.Of(Launch with { RootVolume = new RootVolume(50, "gp3") }, "/dev/xvda");

        var root = Assert.Single(request.BlockDeviceMappings);
        Assert.Equal(("/dev/xvda", 50, VolumeType.Gp3), (root.DeviceName, root.Ebs.VolumeSize, root.Ebs.VolumeType));
        Assert.True(root.Ebs.DeleteOnTermination);
    }
}
