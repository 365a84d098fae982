using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Daytwo.Cloud;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Faults;

namespace Daytwo.Unit.Tests.LocalCloud.Http;

/// <summary>Every request that Daytwo can make is one that EC2 takes, and docs/reference/aws-rights.md allows exactly these.</summary>
public sealed partial class RightsTests : IAsyncLifetime
{
    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.Zero));
    private readonly Recorder _requests = new();
    private readonly Ec2Model _model;
    private ServedCloud _served = null!;

    public RightsTests() => _model = new Ec2Model(Launches.Subnets, _clock, _requests);

    public async ValueTask InitializeAsync() => _served = await ServedCloud.Start(_model, _clock);

    public ValueTask DisposeAsync() => _served.DisposeAsync();

    [Fact]
    public async Task Policy_for_node_pools_has_what_the_operator_asks_for()
    {
        await AskAsOperator(_served.Client);
        var hung = await _served.Client.Start(Launches.Of("hung"));
        _clock.Advance(TimeSpan.FromMinutes(1));
        await _served.Client.Reboot(hung.Id, default);
        await _served.Client.TerminateAtOnce(hung.Id, default);
        await _served.Client.Reboot(hung.Id, default);
        Assert.Equal(1, _model.Reboots(hung.Id));
        Assert.Equal(0.1008m, (await _served.Client.Prices(default))!["m7i.large"]);
        Assert.Equal(0.04032m, (await _served.Client.SpotPrices(default))![("m7i.large", "us-east-1a")]);

        Assert.Equal(Allowed(policy: 0), _requests.Actions.Append("CreateTags").Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Policy_for_clusters_has_what_their_builder_asks_for()
    {
        await AskAsOperator(_served.Client);
        await AskAsBuilder(_served.Client.Network);
        await _served.Client.Routes.ToInstance("i-1", default);

        Assert.Equal(Allowed(policy: 2), _requests.Actions.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Policy_for_routes_has_what_they_need()
    {
        var instance = await _served.Client.Start(Launches.Of("t"));
        _clock.Advance(TimeSpan.FromMinutes(1));
        var (routes, route) = (_served.Client.Routes, new CloudRoute("rtb-1", IPNetwork.Parse("10.200.0.0/24"), instance.Id));

        await routes.Add(route, default);
        Assert.Equal([route], await routes.InTables(["rtb-1"], default));
        Assert.Equal([route], await routes.ToInstance(instance.Id, default));
        Assert.Equal([instance.Id], (await routes.InstancesAt("vpc-1", [instance.PrivateAddress!], default)).Values);
        await routes.Remove(route, default);
        await routes.Remove(route, default);

        Assert.Equal(Allowed(policy: 3), _requests.Actions.Except(["RunInstances"]).Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("`ec2.instanceProfile` | `iam:PassRole`")]
    [InlineData("`capacity: [Spot]` | `iam:CreateServiceLinkedRole`")]
    public void Rights_that_EC2_checks_on_the_way_stand_next_to_their_field(string row) =>
        Assert.Contains(row, Page, StringComparison.Ordinal);

    private static string Page => File.ReadAllText(Repository.Path("docs", "reference", "aws-rights.md"));

    private static async Task AskAsOperator(ICloud cloud)
    {
        await cloud.Subnets(["subnet-a"], default);
        await cloud.Start(new InstanceLaunch { Token = "plain", Type = "m7i.large", SubnetId = "subnet-a", ImageId = "ami-1" });
        var instance = await cloud.Start(new InstanceLaunch
        {
            Token = "full",
            Type = "m7i.large",
            SubnetId = "subnet-a",
            ImageId = "ami-1",
            Capacity = Capacity.Spot,
            PrivateAddress = "10.0.1.77",
            KeyPair = "admin",
            UserData = "true",
            SecurityGroupIds = ["sg-1"],
            InstanceProfile = "worker",
            MetadataHops = 2,
            RootVolume = new RootVolume(50, "gp3"),
            Tags = new Dictionary<string, string> { ["cluster"] = "a", ["empty"] = "" },
        });
        // The same token with other values.
        await cloud.Start(new InstanceLaunch { Token = "full", Type = "m7i.large", SubnetId = "subnet-a", ImageId = "ami-2" });
        await cloud.List("cluster", "a", default);
        await cloud.Find(instance.Id, default);
        await cloud.AllowForwarding(instance.Id, default);
        await cloud.ConsoleOutput(instance.Id, default);
        await cloud.Terminate(instance.Id, default);
    }

    private async Task AskAsBuilder(ICloudNetwork network)
    {
        await network.Occupants("subnet-a", ["10.0.1.5"], default);
        await network.Architecture("ami-1", default);
        await network.Offered(["m7i.large"], "us-east-1a", default);
        await network.CheckLaunch(Launches.Of("t"), default);
        var group = await network.CreateGroup(new NewSecurityGroup("daytwo-a", "A test", "vpc-1", new Dictionary<string, string> { ["cluster"] = "a" }), default);
        _clock.Advance(TimeSpan.FromSeconds(5));
        FirewallRule[] rules = [new(null, null, "each other"), new(22, "10.0.0.0/8", "ssh")];
        await network.Allow(group, rules, default);
        await network.Forbid(group, rules, default);
        await network.Tag(group, "more", "yes", default);
        await network.Groups("cluster", "a", default);
        await network.DeleteGroup(group, default);
    }

    /// <param name="policy">Its place among those on the page.</param>
    private static IEnumerable<string> Allowed(int policy)
    {
        using var document = JsonDocument.Parse(Policies().Matches(Page)[policy].Groups[1].Value);
        return
        [
            .. document.RootElement.GetProperty("Statement").EnumerateArray()
                .Select(statement => statement.GetProperty("Action"))
                .SelectMany(action => action.ValueKind == JsonValueKind.Array ? [.. action.EnumerateArray()] : new[] { action })
                .Select(action => action.GetString()!.Split(':')[1])
                .Order(StringComparer.Ordinal),
        ];
    }

    [GeneratedRegex("```json\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex Policies();

    /// <summary>Nothing goes wrong, and every action is noted.</summary>
    private sealed class Recorder : IFaults
    {
        private readonly HashSet<string> _actions = new(StringComparer.Ordinal);

        public IEnumerable<string> Actions => _actions;

        public Fault? Next(string action)
        {
            _actions.Add(action);
            return null;
        }

        public Fate FateOf(InstanceLaunch launch) => default;
    }
}
