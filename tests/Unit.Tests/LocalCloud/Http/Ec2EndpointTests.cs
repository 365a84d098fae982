using System.Net;
using Daytwo.Cloud;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Faults;

namespace Daytwo.Unit.Tests.LocalCloud.Http;

/// <summary>The real client against the endpoint: every method, and every kind of error.</summary>
public sealed class Ec2EndpointTests : IAsyncLifetime
{
    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.Zero));
    private readonly ScriptedFaults _faults = new();
    private readonly Ec2Model _model;
    private ServedCloud _served = null!;

    public Ec2EndpointTests() => _model = new Ec2Model(Launches.Subnets, _clock, _faults);

    private ICloud Cloud => _served.Client;

    public async ValueTask InitializeAsync() => _served = await ServedCloud.Start(_model, _clock);

    public ValueTask DisposeAsync() => _served.DisposeAsync();

    [Fact]
    public async Task Launched_instance_is_described_as_the_model_has_it()
    {
        var launch = Launches.Of("t", capacity: Capacity.Spot) with
        {
            UserData = "#!/bin/sh\necho grüße\n",
            SecurityGroupIds = ["sg-1", "sg-2"],
            InstanceProfile = "worker",
            PrivateAddress = "10.0.1.77",
            KeyPair = "admin",
            RootVolume = new RootVolume(50, "gp3"),
            Tags = new Dictionary<string, string> { ["pool"] = "workers", ["empty"] = "" },
        };

        var instance = await Cloud.Start(launch);

        // The model compares all values, so this shows that each of them arrived.
        Assert.Equal(instance.Id, (await _model.Start(launch)).Id);
        Assert.Equivalent(_model.Instances[0], instance, strict: true);
        Assert.Equivalent(_model.Instances[0], Assert.Single(await Cloud.Workers()), strict: true);
    }

    [Fact]
    public async Task Ended_instance_says_why()
    {
        var instance = await Cloud.Start(Launches.Of("t"));
        await Cloud.Terminate(instance.Id, default);
        _clock.Advance(TimeSpan.FromMinutes(1));

        var ended = Assert.Single(await Cloud.Workers());

        Assert.Equivalent(_model.Instances[0], ended, strict: true);
        Assert.Equal("Client.UserInitiatedShutdown: User initiated shutdown", ended.Reason);
        Assert.IsType<LaunchResult.Ended>(await Cloud.Launch(Launches.Of("t"), default));
    }

    [Fact]
    public async Task List_has_the_instances_of_all_pages()
    {
        var model = new Ec2Model([new("subnet-a", "us-east-1a", IPNetwork.Parse("10.0.0.0/16"))], _clock);
        await using var served = await ServedCloud.Start(model, _clock);
        for (var i = 0; i < 2001; i++)
        {
            await model.Start(Launches.Of($"{i}"));
        }

        Assert.Equal(model.Instances.Select(i => i.Id), (await served.Client.Workers()).Select(i => i.Id));
    }

    [Theory]
    [InlineData("a*b?c\\d", true)]
    [InlineData("a12b3c\\d", false)]
    public async Task Tag_is_compared_literally(string value, bool isFound)
    {
        await Cloud.Start(Launches.Of("t") with { Tags = new Dictionary<string, string> { ["pool"] = value } });

        Assert.Equal(isFound ? 1 : 0, (await Cloud.List("pool", "a*b?c\\d", default)).Count);
    }

    [Fact]
    public async Task Instance_may_forward_packets_once_asked()
    {
        var instance = await Cloud.Start(Launches.Of("t"));
        Assert.False(_model.Forwards(instance.Id));

        await Cloud.AllowForwarding(instance.Id, default);

        Assert.True(_model.Forwards(instance.Id));
        Assert.True(Assert.Single(await Cloud.Workers()).Forwards);
    }

    [Fact]
    public async Task Console_output_is_null_until_there_is_some()
    {
        var instance = await Cloud.Start(Launches.Of("t"));
        Assert.Null(await Cloud.ConsoleOutput(instance.Id, default));

        _model.WriteConsole(instance.Id, "Linux version 6.12\n");

        _faults.Add("GetConsoleOutput", new Fault.Refused("UnsupportedOperation", "This instance type does not support the latest output"));
        Assert.Equal("Linux version 6.12\n", await Cloud.ConsoleOutput(instance.Id, default));
    }

    [Fact]
    public async Task Subnets_have_zone_and_free_addresses()
    {
        await Cloud.Start(Launches.Of("t"));

        Assert.Equal(
            [
                new Subnet("subnet-b", "us-east-1b", 251) { NetworkId = "vpc-1", Range = IPNetwork.Parse("10.0.2.0/24") },
                new Subnet("subnet-a", "us-east-1a", 250) { NetworkId = "vpc-1", Range = IPNetwork.Parse("10.0.1.0/24") },
            ],
            await Cloud.Subnets(["subnet-b", "subnet-a"], default));
        Assert.Empty(await Cloud.Subnets([], default));
    }

    [Fact]
    public async Task Lack_of_capacity_is_a_result_after_a_single_request()
    {
        _faults.Fate = new Fate { FindsNoCapacity = true };

        var result = Assert.IsType<LaunchResult.Unavailable>(await Cloud.Launch(Launches.Of("t"), default));

        Assert.Equal(("InsufficientInstanceCapacity", Shortage.Offering), (result.Code, result.Shortage));
        Assert.Empty(_model.Instances);
    }

    [Fact]
    public async Task Missing_right_is_named()
    {
        _faults.Add(
            "RunInstances",
            new Fault.Refused(
                "UnauthorizedOperation",
                "You are not authorized to perform this operation. Encoded authorization failure message: 4kX7",
                HttpStatusCode.Forbidden));

        var refusal = await Assert.ThrowsAsync<CloudException>(
            () => Cloud.Launch(Launches.Of("t") with { InstanceProfile = "worker" }, default));

        Assert.Equal(
            "EC2 did not start m7i.large in subnet-a: UnauthorizedOperation (You are not authorized to perform this operation). "
            + "Allow this identity ec2:RunInstances, ec2:CreateTags, and iam:PassRole for the role of worker.",
            refusal.Message);
        Assert.Equal(("UnauthorizedOperation", false), (refusal.Code, refusal.IsTransient));
    }

    [Theory]
    [MemberData(nameof(PassingFaults))]
    public async Task Passing_error_is_transient_and_the_repeated_launch_starts_one_instance(int index)
    {
        var fault = Passing[index];
        _faults.Add("RunInstances", fault);

        var failure = await Assert.ThrowsAsync<CloudException>(() => Cloud.Launch(Launches.Of("t"), default));
        Assert.True(failure.IsTransient, failure.Message);
        Assert.Equal((fault as Fault.Refused)?.Code, failure.Code);

        await Cloud.Start(Launches.Of("t"));
        Assert.Single(_model.Instances);
    }

    [Fact]
    public async Task Unknown_subnet_is_an_error_that_stays()
    {
        var refusal = await Assert.ThrowsAsync<CloudException>(() => Cloud.Subnets(["subnet-x"], default));

        Assert.Equal(
            "EC2 did not describe subnet-x: InvalidSubnetID.NotFound (The subnet ID 'subnet-x' does not exist). "
            + "Correct the id, or the region.",
            refusal.Message);
        Assert.False(refusal.IsTransient);
    }

    [Theory]
    [InlineData("Action=RunInstances&MinCount=1&MaxCount=1&UserData=%21", "MalformedQueryString")]
    [InlineData("Action=RunInstances&MinCount=1&MaxCount=1&SecurityGroupId=", "InvalidRequest")]
    [InlineData("Action=RunInstances&MinCount=1&MaxCount=1&ImageId=", "InvalidRequest")]
    [InlineData("Action=RunInstances&MinCount=1", "MissingParameter")]
    [InlineData("Action=RunInstances&MinCount=1&MaxCount=one", "InvalidParameterValue")]
    [InlineData("Action=RunInstances&MinCount=1&MaxCount=1&Image=ami-1", "UnknownParameter")]
    [InlineData("Action=RunInstances&MinCount=1&MaxCount=1&CreditSpecification.Foo=1", "UnknownParameter")]
    [InlineData("Action=StopInstances", "InvalidAction")]
    [InlineData("Action=DescribeInstances&Filter.1.Name=vpc-id&Filter.1.Value.1=vpc-1", "InvalidParameterValue")]
    [InlineData(
        "Action=RunInstances&MinCount=1&MaxCount=1&ClientToken=t&ImageId=ami-1&InstanceType=m7i.large&SubnetId=subnet-a"
            + "&TagSpecification.1.ResourceType=instance&TagSpecification.1.Tag.1.Key=a/b&TagSpecification.1.Tag.1.Value=c",
        "InvalidParameterValue")]
    public async Task Request_that_cannot_be_served_is_refused(string form, string code)
    {
        using var http = new HttpClient();
        using var content = new StringContent(form);

        using var response = await http.PostAsync(_served.Endpoint.Address, content);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains($"<Code>{code}</Code>", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    private static readonly Fault[] Passing = [Fault.Throttled, Fault.Internal, Fault.RequestLost, Fault.AnswerLost];

    public static TheoryData<int> PassingFaults => [.. Enumerable.Range(0, Passing.Length)];
}
