using Daytwo.Bootstrap.Provisioning;
using Daytwo.Cloud;
using Daytwo.LocalCloud.Faults;

namespace Daytwo.Unit.Tests.Bootstrap.Provisioning;

public sealed class InstanceRemovalTests
{
    private readonly CloudScene _scene = new();

    [Fact]
    public async Task Everything_of_the_cluster_ends_its_pools_last_and_nothing_of_others()
    {
        await _scene.Creation().Run(default);
        await _scene.Creation().NotePools("uid", default);
        var (own, other) = (await _scene.StartPooled("general-a", "uid"), await _scene.StartPooled("general-b", "another"));
        _scene.Progress.Clear();
        _scene.Faults.Add("TerminateInstances", Fault.AnswerLost);

        var found = await _scene.Removal().Find(default);
        var left = await _scene.Removal().Run(default);

        Assert.Equal(["lb", "c0", "c1", "c2", "w0", "w1", "general-a"], found.All.Select(ClusterInstances.NameOf));
        Assert.True(left.IsNothing);
        Assert.Equal([other.Id], _scene.Alive.Select(instance => instance.Id));
        Assert.Empty(_scene.Model.Groups);
        Assert.Equal($"general-a: end {own.Id}", _scene.Progress[6]);

        Assert.True((await _scene.Removal().Run(default)).IsNothing);
    }

    [Fact]
    public async Task What_cannot_end_is_left_and_named()
    {
        await _scene.Creation().Run(default);
        var group = _scene.Model.Groups[0].Id;
        var launch = new InstanceLaunch { Token = "t", Type = "m7i.large", SubnetId = "subnet-b", ImageId = "ami-1", SecurityGroupIds = [group] };
        await _scene.Model.Launch(launch, default);

        var left = await _scene.Removal().Run(default);

        Assert.Equal([group], left.Groups.Select(one => one.Id));
        Assert.Empty(left.All);
    }

    [Fact]
    public async Task Machine_that_was_removed_gets_a_successor_with_the_same_address()
    {
        await _scene.Creation().Run(default);

        var ended = await _scene.Removal().End("w1", default);
        Assert.Equal(5, _scene.Alive.Count);
        Assert.Null(await _scene.Removal().End("w1", default));
        var plan = await _scene.Creation().Run(default);

        Assert.Equal(["w1"], plan.Missing.Select(instance => instance.Machine));
        var successor = _scene.Alive.Single(instance => ClusterInstances.NameOf(instance) == "w1");
        Assert.Equal("10.240.0.21", successor.PrivateAddress);
        Assert.NotEqual(ended, successor.Id);
    }

    [Fact]
    public async Task Cluster_can_be_built_again_at_once_after_its_end_began()
    {
        await _scene.Creation().Run(default);
        foreach (var instance in _scene.Alive)
        {
            await _scene.Model.Terminate(instance.Id, default);
        }

        await _scene.Creation().Run(default);

        Assert.Equal(6, _scene.Alive.Count);
    }
}
