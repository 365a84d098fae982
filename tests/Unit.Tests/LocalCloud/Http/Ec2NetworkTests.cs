using System.Net;
using Daytwo.Cloud;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Faults;

namespace Daytwo.Unit.Tests.LocalCloud.Http;

/// <summary>What instances need around them: the real client against the endpoint, beside the model itself.</summary>
public sealed class Ec2NetworkTests : IAsyncLifetime
{
    private static readonly FirewallRule Own = new(null, null, "each other");
    private static readonly FirewallRule Ssh = new(22, "10.0.0.0/8", "ssh");

    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.Zero));
    private readonly ScriptedFaults _faults = new();
    private readonly Ec2Model _model;
    private ServedCloud _served = null!;

    public Ec2NetworkTests() => _model = new Ec2Model(Launches.Subnets, _clock, _faults);

    private ICloudNetwork Network => _served.Client.Network;

    public async ValueTask InitializeAsync() => _served = await ServedCloud.Start(_model, _clock);

    public ValueTask DisposeAsync() => _served.DisposeAsync();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Group_has_its_rules_and_tags_and_goes_when_nothing_uses_it(bool isServed)
    {
        var network = isServed ? Network : _model.Network;
        var id = await network.CreateGroup(NewGroup("a*"), default);
        Assert.Equal("InvalidGroup.NotFound", (await Assert.ThrowsAsync<CloudException>(() => network.Allow(id, [Own, Ssh], default))).Code);
        _clock.Advance(TimeSpan.FromSeconds(5));
        await network.Allow(id, [Own, Ssh], default);
        await network.Allow(id, [Ssh], default);
        await network.Tag(id, "more", "yes", default);

        var group = Assert.Single(await network.Groups("cluster", "a*", default));

        Assert.Equal((id, "daytwo-a*", "vpc-1"), (group.Id, group.Name, group.NetworkId));
        Assert.Equal([Own, Ssh], group.Rules);
        Assert.Equal(["each other", "ssh"], group.Rules.Select(rule => rule.Purpose));
        Assert.Equal(new Dictionary<string, string> { ["cluster"] = "a*", ["more"] = "yes" }, group.Tags);

        await network.Forbid(id, [Ssh], default);
        await network.Forbid(id, [Ssh], default);
        Assert.Equal([Own], Assert.Single(await network.Groups("cluster", "a*", default)).Rules);

        var instance = await _model.Start(Launches.Of("t") with { SecurityGroupIds = [id] });
        Assert.Equal("DependencyViolation", (await Assert.ThrowsAsync<CloudException>(() => network.DeleteGroup(id, default))).Code);
        await _model.Terminate(instance.Id, default);
        _clock.Advance(TimeSpan.FromMinutes(1));
        await network.DeleteGroup(id, default);
        await network.DeleteGroup(id, default);
        Assert.Empty(await network.Groups("cluster", "a*", default));
    }

    [Fact]
    public async Task Second_group_of_the_same_name_is_refused()
    {
        await Network.CreateGroup(NewGroup("a"), default);

        Assert.Equal(
            "InvalidGroup.Duplicate", (await Assert.ThrowsAsync<CloudException>(() => Network.CreateGroup(NewGroup("a"), default))).Code);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Instance_gets_the_address_it_asks_for_and_nobody_else_does(bool isServed)
    {
        var (cloud, network) = isServed ? (_served.Client, Network) : ((ICloud)_model, _model.Network);
        var instance = await cloud.Start(Launches.Of("t") with { PrivateAddress = "10.0.1.6" });

        Assert.Equal("10.0.1.6", instance.PrivateAddress);
        Assert.Equal(
            new Dictionary<string, string> { ["10.0.1.6"] = instance.Id },
            await network.Occupants("subnet-a", ["10.0.1.5", "10.0.1.6"], default));
        Assert.Equal(["10.0.1.4", "10.0.1.5", "10.0.1.7"], await Addresses("a", "b", "c"));
        Assert.Equal("InvalidIPAddress.InUse", await Refusal("10.0.1.6"));
        Assert.Equal("InvalidParameterValue", await Refusal("10.0.1.3"));
        Assert.Equal("InvalidParameterValue", await Refusal("10.0.1.255"));
        Assert.Equal("InvalidParameterValue", await Refusal("10.0.0.9"));
        Assert.Equal(247, (await cloud.Subnets(["subnet-a"], default))[0].FreeAddresses);

        async Task<List<string?>> Addresses(params string[] tokens)
        {
            var addresses = new List<string?>();
            foreach (var token in tokens)
            {
                addresses.Add((await cloud.Start(Launches.Of(token))).PrivateAddress);
            }

            return addresses;
        }

        async Task<string?> Refusal(string address) => (await Assert.ThrowsAsync<CloudException>(
            () => cloud.Launch(Launches.Of(address) with { PrivateAddress = address }, default))).Code;
    }

    [Fact]
    public async Task Launch_can_be_checked_without_starting_anything()
    {
        await Network.CheckLaunch(Launches.Of("t") with { RootVolume = new RootVolume(30, "gp3") }, default);
        _faults.Add("RunInstances", new Fault.Refused("UnauthorizedOperation", "No.", HttpStatusCode.Forbidden));

        var refusal = await Assert.ThrowsAsync<CloudException>(() => Network.CheckLaunch(Launches.Of("t"), default));

        Assert.Equal(
            "EC2 did not agree to start m7i.large in subnet-a: UnauthorizedOperation (No). "
            + "Allow this identity ec2:RunInstances and ec2:CreateTags.",
            refusal.Message);
        Assert.Empty(_model.Instances);
    }

    [Fact]
    public async Task Types_and_images_are_known()
    {
        Assert.Equal(["m7i.large"], await Network.Offered(["m7i.large", "m7i.tiny"], "us-east-1a", default));
        Assert.Equal("amd64", await Network.Architecture("ami-1", default));
    }

    private static NewSecurityGroup NewGroup(string name) =>
        new("daytwo-" + name, "A test", "vpc-1", new Dictionary<string, string> { ["cluster"] = name });
}
