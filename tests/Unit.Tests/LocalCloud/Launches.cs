using System.Net;
using Daytwo.Cloud;
using Daytwo.LocalCloud;

namespace Daytwo.Unit.Tests.LocalCloud;

/// <summary>A network and launches in it.</summary>
internal static class Launches
{
    public static readonly LocalSubnet[] Subnets =
    [
        new("subnet-a", "us-east-1a", IPNetwork.Parse("10.0.1.0/24")),
        new("subnet-b", "us-east-1b", IPNetwork.Parse("10.0.2.0/24")),
        new("subnet-small", "us-east-1a", IPNetwork.Parse("10.0.3.0/28")),
    ];

    public static InstanceLaunch Of(string token, string subnet = "subnet-a", Capacity capacity = Capacity.OnDemand) => new()
    {
        Token = token,
        Type = "m7i.large",
        SubnetId = subnet,
        ImageId = "ami-1",
        Capacity = capacity,
        Tags = new Dictionary<string, string> { ["pool"] = "workers" },
    };

    public static async Task<Instance> Start(this ICloud cloud, InstanceLaunch launch) =>
        Assert.IsType<LaunchResult.Launched>(await cloud.Launch(launch, default)).Instance;

    public static Task<IReadOnlyList<Instance>> Workers(this ICloud cloud) => cloud.List("pool", "workers", default);
}
