using System.Net;
using Daytwo.Bootstrap.Provisioning;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Faults;

namespace Daytwo.Unit.Tests.Bootstrap.Provisioning;

/// <summary>An EC2 in memory, on a clock on which every wait is over at once, and the sample's cluster for it.</summary>
internal sealed class CloudScene
{
    public CloudScene() => Model = new Ec2Model([Subnet, new("subnet-b", "eu-central-1b", IPNetwork.Parse("10.241.0.0/24"))], Clock, Faults);

    public static LocalSubnet Subnet { get; } = new("subnet-0a1", "eu-central-1a", IPNetwork.Parse("10.240.0.0/24"));

    public HurriedClock Clock { get; } = new();

    public ScriptedFaults Faults { get; } = new();

    public Ec2Model Model { get; }

    public ClusterSpec Spec { get; init; } = SpecReader.Read(SpecSample.Ec2Text, "the sample");

    /// <summary>What happened, in order.</summary>
    public List<string> Progress { get; } = [];

    /// <summary>The instances that have not ended.</summary>
    public IReadOnlyList<Instance> Alive => [.. Model.Instances.Where(i => i.State is InstanceState.Pending or InstanceState.Running)];

    public InstanceCreation Creation(ClusterSpec? spec = null) =>
        new(spec ?? Spec, Model, Model.Network, Clock, (machine, what) => Progress.Add($"{machine}: {what}"));

    public InstanceRemoval Removal(ClusterSpec? spec = null) =>
        new(spec ?? Spec, Model, Model.Network, Clock, (machine, what) => Progress.Add($"{machine}: {what}"));

    /// <summary>A worker as the operator of the cluster starts it.</summary>
    /// <param name="cluster">The UID of its namespace kube-system.</param>
    public async Task<Instance> StartPooled(string name, string cluster, string subnet = "subnet-b")
    {
        var launch = new InstanceLaunch
        {
            Token = name,
            Type = "m7i.large",
            SubnetId = subnet,
            ImageId = "ami-1",
            Tags = new Dictionary<string, string> { ["Name"] = name, [InstanceTags.Cluster] = cluster, [InstanceTags.Claim] = "claim" },
        };
        return Assert.IsType<LaunchResult.Launched>(await Model.Launch(launch, default)).Instance;
    }
}
