using Amazon.EC2;
using Amazon.EC2.Model;
using Amazon.Runtime;
using Daytwo.Cloud;
using Daytwo.Cloud.Aws;
using Daytwo.Cloud.Ec2;
using Daytwo.Crds;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;
using Daytwo.Tests.Support.RealPrograms;

namespace Daytwo.Unit.Tests.Operator.NodePools;

/// <summary>The simulation of claims against moto, an imitation of EC2 that shares no mistake with ours.</summary>
public sealed class OtherEc2SimulationTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>200 machines, while requests and answers are lost and the operator dies again and again.</summary>
    [Fact, Trait("tier", "long")]
    public async Task Machines_have_one_instance_each_and_none_is_left()
    {
        using var folder = new ScratchFolder();
        await using var server = await S3Server.Start(Programs.Require("moto_server"), folder.Path, TimeProvider.System, Ct);
        await using var proxy = await FaultyEc2.Start(server.Url, seed: 1, Ct);
        using var account = new AmazonEC2Client(
            new BasicAWSCredentials("a", "b"), new AmazonEC2Config { ServiceURL = server.Url, AuthenticationRegion = "us-east-1" });
        var subnets = (await account.DescribeSubnetsAsync(new DescribeSubnetsRequest(), Ct)).Subnets;
        var image = (await account.DescribeImagesAsync(new DescribeImagesRequest { Owners = ["amazon"] }, Ct)).Images[0].ImageId;
        using var direct = Connect(server.Url);
        using var faulty = Connect(proxy.Url);
        var clock = new FakeTimeProvider(SimulatedWeek.Start);
        var cloud = new OtherCloud(faulty, clock, subnets[0].SubnetId, subnets[1].SubnetId, image);
        var machines = new SimulatedMachines(
            1, 200, deaths: 0.05, cloud, clock, async () => cloud.InSimulatedTime(await direct.List(InstanceTags.Cluster, "cluster", Ct)))
        {
            Tick = TimeSpan.FromSeconds(30),
        };

        await machines.Run(TimeSpan.FromHours(1), lifetime: TimeSpan.FromMinutes(20));

        Assert.Equal([], machines.Wrongs.Take(10));
        Assert.Empty(machines.Running);
        Assert.Equal(0, machines.Left);
        Assert.InRange(machines.Joined, 150, 200);
        Assert.InRange(proxy.Faults, 50, int.MaxValue);
    }

    private static Ec2Cloud Connect(string url) =>
        new(new AwsSettings { Region = "us-east-1", Endpoint = new Uri(url), Key = new AwsKey("a", "b") });

    /// <summary>The subnets and images of the imitation, and instances that started when the simulation says.</summary>
    private sealed class OtherCloud(ICloud cloud, TimeProvider clock, string subnetA, string subnetB, string image) : ICloud
    {
        private readonly Dictionary<string, DateTimeOffset> _seen = new(StringComparer.Ordinal);

        public ICloudRoutes Routes => throw new NotSupportedException();

        public async Task<LaunchResult> Launch(InstanceLaunch launch, CancellationToken ct)
        {
            var there = launch with { SubnetId = launch.SubnetId == "subnet-a" ? subnetA : subnetB, ImageId = image };
            var result = await cloud.Launch(there, ct);
            return result is LaunchResult.Launched launched ? new LaunchResult.Launched(InSimulatedTime([launched.Instance])[0]) : result;
        }

        public async Task<IReadOnlyList<Daytwo.Cloud.Instance>> List(string tag, string value, CancellationToken ct) =>
            InSimulatedTime(await cloud.List(tag, value, ct));

        public async Task<Daytwo.Cloud.Instance?> Find(string id, CancellationToken ct) =>
            await cloud.Find(id, ct) is { } found ? InSimulatedTime([found])[0] : null;

        public Task AllowForwarding(string id, CancellationToken ct) => cloud.AllowForwarding(id, ct);

        public Task Terminate(string id, CancellationToken ct) => cloud.Terminate(id, ct);

        public Task TerminateAtOnce(string id, CancellationToken ct) => Terminate(id, ct);

        public Task Reboot(string id, CancellationToken ct) => throw new NotSupportedException();

        public Task<IReadOnlyDictionary<string, decimal>?> Prices(CancellationToken ct) =>
            Task.FromResult<IReadOnlyDictionary<string, decimal>?>(null);

        public Task<IReadOnlyDictionary<(string Type, string Zone), decimal>?> SpotPrices(CancellationToken ct) =>
            Task.FromResult<IReadOnlyDictionary<(string Type, string Zone), decimal>?>(null);

        public Task<string?> ConsoleOutput(string id, CancellationToken ct) => cloud.ConsoleOutput(id, ct);

        public Task<IReadOnlyList<Daytwo.Cloud.Subnet>> Subnets(IReadOnlyList<string> ids, CancellationToken ct) => cloud.Subnets(ids, ct);

        public IReadOnlyList<Daytwo.Cloud.Instance> InSimulatedTime(IReadOnlyList<Daytwo.Cloud.Instance> instances) =>
        [
            .. instances.Select(instance =>
            {
                _seen.TryAdd(instance.Id, clock.GetUtcNow());
                return instance with { Launched = _seen[instance.Id] };
            }),
        ];
    }
}
