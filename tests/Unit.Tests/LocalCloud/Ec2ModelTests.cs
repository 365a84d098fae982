using Daytwo.Cloud;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Faults;

namespace Daytwo.Unit.Tests.LocalCloud;

public sealed class Ec2ModelTests
{
    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.Zero));
    private readonly ScriptedFaults _faults = new();
    private readonly Ec2Model _cloud;

    public Ec2ModelTests() => _cloud = new Ec2Model(Launches.Subnets, _clock, _faults);

    [Fact]
    public async Task Launch_that_is_repeated_returns_the_same_instance()
    {
        var first = await _cloud.Start(Launches.Of("t"));
        _clock.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal(first.Id, (await _cloud.Start(Launches.Of("t"))).Id);
        Assert.Single(_cloud.Instances);
    }

    [Fact]
    public async Task Token_with_other_values_gives_the_instance_that_it_started()
    {
        _faults.Fate = new Fate { HiddenFor = TimeSpan.FromSeconds(5) };
        var first = await _cloud.Start(Launches.Of("t"));

        var refusal = await Assert.ThrowsAsync<CloudException>(() => _cloud.Launch(Launches.Of("t") with { ImageId = "ami-2" }, default));
        Assert.Equal("IdempotentParameterMismatch", refusal.Code);

        _clock.Advance(TimeSpan.FromSeconds(5));
        Assert.Equal(first.Id, (await _cloud.Start(Launches.Of("t") with { ImageId = "ami-2" })).Id);
        Assert.Single(_cloud.Instances);
    }

    [Fact]
    public async Task Token_starts_another_instance_in_another_zone()
    {
        var first = await _cloud.Start(Launches.Of("t"));

        Assert.NotEqual(first.Id, (await _cloud.Start(Launches.Of("t", "subnet-b"))).Id);
    }

    [Fact]
    public async Task Token_of_an_instance_that_ended_starts_nothing()
    {
        await _cloud.Terminate((await _cloud.Start(Launches.Of("t"))).Id, default);
        _clock.Advance(TimeSpan.FromDays(1));

        Assert.IsType<LaunchResult.Ended>(await _cloud.Launch(Launches.Of("t"), default));
    }

    [Fact]
    public async Task New_instance_is_not_found_at_first()
    {
        _faults.Fate = new Fate { HiddenFor = TimeSpan.FromSeconds(30) };
        var instance = await _cloud.Start(Launches.Of("t"));

        Assert.Empty(await _cloud.Workers());
        var refusal = await Assert.ThrowsAsync<CloudException>(() => _cloud.AllowForwarding(instance.Id, default));
        Assert.Equal("InvalidInstanceID.NotFound", refusal.Code);
        Assert.True(refusal.IsTransient);

        _clock.Advance(TimeSpan.FromSeconds(30));
        Assert.Equal(instance.Id, Assert.Single(await _cloud.Workers()).Id);
        await _cloud.AllowForwarding(instance.Id, default);
        Assert.True(_cloud.Forwards(instance.Id));
    }

    [Fact]
    public async Task Instance_starts_runs_ends_and_is_forgotten_after_an_hour()
    {
        var instance = await _cloud.Start(Launches.Of("t"));
        Assert.Equal(InstanceState.Pending, instance.State);

        _clock.Advance(TimeSpan.FromSeconds(10));
        Assert.Equal(InstanceState.Running, Assert.Single(await _cloud.Workers()).State);

        await _cloud.Terminate(instance.Id, default);
        Assert.Equal(InstanceState.ShuttingDown, Assert.Single(await _cloud.Workers()).State);

        _clock.Advance(TimeSpan.FromMinutes(59));
        var ended = Assert.Single(await _cloud.Workers());
        Assert.Equal((InstanceState.Terminated, null), (ended.State, ended.PrivateAddress));
        Assert.StartsWith("Client.UserInitiatedShutdown", ended.Reason, StringComparison.Ordinal);
        await _cloud.Terminate(instance.Id, default);

        _clock.Advance(TimeSpan.FromMinutes(2));
        Assert.Empty(await _cloud.Workers());
    }

    [Fact]
    public async Task Capacity_that_is_used_up_is_free_again_when_an_instance_has_ended()
    {
        _cloud.Limit(new Offering("m7i.large", "us-east-1a", Capacity.OnDemand), 1);
        var first = await _cloud.Start(Launches.Of("1"));

        Assert.Equal(Shortage.Offering, await Missing(Launches.Of("2")));
        await _cloud.Start(Launches.Of("3", "subnet-b"));
        await _cloud.Start(Launches.Of("4", capacity: Capacity.Spot));

        await _cloud.Terminate(first.Id, default);
        _clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(first.PrivateAddress, (await _cloud.Start(Launches.Of("2"))).PrivateAddress);
    }

    [Theory]
    [InlineData(Capacity.OnDemand, "VcpuLimitExceeded")]
    [InlineData(Capacity.Spot, "MaxSpotInstanceCountExceeded")]
    public async Task Quota_counts_for_all_zones(Capacity capacity, string code)
    {
        _cloud.Limit(capacity, 3);
        await _cloud.Start(Launches.Of("1", "subnet-a", capacity));

        var result = Assert.IsType<LaunchResult.Unavailable>(await _cloud.Launch(Launches.Of("2", "subnet-b", capacity), default));

        Assert.Equal((code, Shortage.Type), (result.Code, result.Shortage));
        await _cloud.Start(Launches.Of("3", "subnet-b", capacity) with { Type = "g5.xlarge" });
    }

    [Fact]
    public async Task Subnet_runs_out_of_addresses()
    {
        Assert.Equal(11, Assert.Single(await _cloud.Subnets(["subnet-small"], default)).FreeAddresses);
        for (var i = 0; i < 11; i++)
        {
            await _cloud.Start(Launches.Of($"{i}", "subnet-small"));
        }

        Assert.Equal(Shortage.Subnet, await Missing(Launches.Of("12", "subnet-small")));
    }

    [Fact]
    public async Task Launch_whose_answer_is_lost_took_effect()
    {
        _faults.Add("RunInstances", Fault.RequestLost, Fault.AnswerLost);

        foreach (var expected in new[] { 0, 1 })
        {
            var failure = await Assert.ThrowsAsync<CloudException>(() => _cloud.Launch(Launches.Of("t"), default));
            Assert.Equal((null, true), (failure.Code, failure.IsTransient));
            Assert.Equal(expected, _cloud.Instances.Count);
        }

        Assert.Equal(_cloud.Instances[0].Id, (await _cloud.Start(Launches.Of("t"))).Id);
    }

    [Fact]
    public async Task Spot_instance_ends_two_minutes_after_its_notice()
    {
        var instance = await _cloud.Start(Launches.Of("t", capacity: Capacity.Spot));
        _cloud.Interrupt(instance.Id);

        _clock.Advance(TimeSpan.FromSeconds(119));
        Assert.Equal(InstanceState.Running, Assert.Single(await _cloud.Workers()).State);

        _clock.Advance(TimeSpan.FromSeconds(1));
        var ended = Assert.Single(await _cloud.Workers());
        Assert.Equal(InstanceState.ShuttingDown, ended.State);
        Assert.StartsWith("Server.SpotInstanceTermination", ended.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ten_thousand_launches_with_faults_repeat_exactly_and_start_one_instance_each()
    {
        var first = await Simulate(7);

        Assert.Equal(first, await Simulate(7));
        Assert.NotEqual(first, await Simulate(8));
    }

    /// <summary>Launches until each token has its instance or its refusal, and ends every instance after a while.</summary>
    private static async Task<string[]> Simulate(int seed)
    {
        var clock = new FakeTimeProvider(new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.Zero));
        var cloud = new Ec2Model(Launches.Subnets, clock, new SeededFaults(seed));
        var (story, alive) = (new List<string>(), new Queue<string>());
        for (var i = 0; i < 10_000; i++)
        {
            var launch = Launches.Of($"{i}", capacity: i % 2 == 0 ? Capacity.Spot : Capacity.OnDemand);
            var result = await Settle(() => cloud.Launch(launch, default), clock, story);
            story.Add($"{i}: {(result is LaunchResult.Launched started ? started.Instance.Id : result.GetType().Name)}");
            if (result is LaunchResult.Launched { Instance.Id: var id })
            {
                alive.Enqueue(id);
            }

            if (alive.Count > 100)
            {
                var ended = alive.Dequeue();
                await Settle(() => Ended(cloud, ended), clock, story);
            }
        }

        Assert.Equal(
            story.Count(line => line.Contains(": i-", StringComparison.Ordinal)),
            story.Where(line => line.Contains(": i-", StringComparison.Ordinal)).Select(line => line.Split(' ')[1]).Distinct().Count());
        Assert.Equal(alive.Count, cloud.Instances.Count(i => alive.Contains(i.Id)));
        return [.. story];
    }

    private static async Task<bool> Ended(Ec2Model cloud, string id)
    {
        await cloud.Terminate(id, default);
        return true;
    }

    private static async Task<T> Settle<T>(Func<Task<T>> request, FakeTimeProvider clock, List<string> story)
    {
        while (true)
        {
            clock.Advance(TimeSpan.FromSeconds(1));
            try
            {
                return await request();
            }
            catch (CloudException e) when (e.IsTransient)
            {
                story.Add(e.Message);
            }
        }
    }

    private async Task<Shortage> Missing(InstanceLaunch launch) =>
        Assert.IsType<LaunchResult.Unavailable>(await _cloud.Launch(launch, default)).Shortage;
}
