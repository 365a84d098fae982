using System.Net;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Provisioning;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cloud;
using Daytwo.LocalCloud.Faults;

namespace Daytwo.Unit.Tests.Bootstrap.Provisioning;

public sealed class InstanceCreationTests
{
    private readonly CloudScene _scene = new();

    private ClusterSpec Spec => _scene.Spec;

    [Fact]
    public async Task Plan_has_every_instance_with_its_price_and_changes_nothing()
    {
        var plan = await _scene.Creation().Plan(default);

        Assert.Equal(Spec.Machines.Select(m => (m.Name, m.Address)), plan.Missing.Select(i => (i.Machine, i.Address)));
        Assert.Equal(("t3.small", "eu-central-1a", 0.0208m), (plan.Missing[0].Type, plan.Missing[0].Zone, plan.Missing[0].PricePerHour));
        Assert.Equal(0.0208m + (5 * 0.1008m), plan.PricePerHour);
        Assert.Equal(
            ["daytwo: machines reach each other", "daytwo: pods reach machines", "daytwo: ssh", "daytwo: API of the cluster"],
            plan.Group.Missing.Select(rule => rule.Purpose).Distinct());
        Assert.Empty(_scene.Model.Instances);
        Assert.Empty(_scene.Model.Groups);
    }

    [Fact]
    public async Task Instances_are_as_the_spec_says_and_a_second_time_nothing_changes()
    {
        await _scene.Creation().Run(default);

        var made = _scene.Alive;
        Assert.Equal(Spec.Machines.Select(m => m.Address), made.Select(i => i.PrivateAddress));
        Assert.Equal(Spec.Machines.Select(m => "prod-" + m.Name), made.Select(i => i.Tags["Name"]));
        Assert.All(made, i => Assert.Equal(("prod", "platform", true), (i.Tags["daytwo.dev/cluster"], i.Tags["team"], i.Forwards)));
        var group = Assert.Single(_scene.Model.Groups);
        Assert.Equal(("daytwo-prod", "prod"), (group.Name, group.Tags["daytwo.dev/cluster"]));

        _scene.Progress.Clear();
        var plan = await _scene.Creation().Run(default);

        Assert.True(plan.IsNothing);
        Assert.Equal(made.Select(i => i.Id), plan.Present.Select(i => i.Id));
        Assert.Equal(made.Select(i => i.Id), _scene.Model.Instances.Select(i => i.Id));
        Assert.Empty(_scene.Progress);
    }

    /// <summary>Whatever is lost, and wherever the command ends, there is one instance for each machine in the end.</summary>
    [Theory]
    [InlineData("RunInstances")]
    [InlineData("CreateSecurityGroup")]
    [InlineData("AuthorizeSecurityGroupIngress")]
    [InlineData("ModifyInstanceAttribute")]
    [InlineData("DescribeInstances")]
    public async Task Lost_answer_costs_nothing(string action)
    {
        var creation = new InstanceCreation(Spec, _scene.Model, _scene.Model.Network, _scene.Clock, (_, what) =>
        {
            if (what == "create the security group")
            {
                _scene.Faults.Add(action, Fault.AnswerLost, Fault.Throttled, Fault.RequestLost, null, Fault.AnswerLost);
            }
        });

        await creation.Run(default);

        Assert.Equal(6, _scene.Model.Instances.Count);
        Assert.All(_scene.Model.Instances, instance => Assert.True(instance.Forwards));
        Assert.Equal(4, Assert.Single(_scene.Model.Groups).Rules.Count);
    }

    [Fact]
    public async Task Command_that_is_interrupted_anywhere_goes_on_with_what_there_is()
    {
        for (var moment = 1; moment <= 8; moment++)
        {
            var (scene, seen) = (new CloudScene(), 0);
            using var interrupt = new CancellationTokenSource();
            var creation = new InstanceCreation(scene.Spec, scene.Model, scene.Model.Network, scene.Clock, (_, _) =>
            {
                if (++seen == moment)
                {
                    interrupt.Cancel();
                }
            });
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => creation.Run(interrupt.Token));
            var first = scene.Alive;
            Assert.Equal(Math.Max(0, moment - 2), first.Count);

            var plan = await scene.Creation().Run(default);

            Assert.Equal(6 - first.Count, plan.Missing.Count);
            Assert.Equal(6, scene.Model.Instances.Count);
            Assert.Equal(first.Select(i => i.Id), scene.Alive.Take(first.Count).Select(i => i.Id));
            Assert.Equal(4, Assert.Single(scene.Model.Groups).Rules.Count);
        }
    }

    [Fact]
    public async Task Quota_that_is_too_small_leaves_no_instance()
    {
        _scene.Model.Limit(Capacity.OnDemand, 8);

        var refusal = await Assert.ThrowsAsync<BootstrapException>(() => _scene.Creation().Run(default));

        Assert.StartsWith("w0: EC2 did not start m7i.large in subnet-0a1: VcpuLimitExceeded", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("Request a higher quota", refusal.Message, StringComparison.Ordinal);
        Assert.Empty(_scene.Alive);

        _scene.Model.Limit(Capacity.OnDemand, 100);
        await _scene.Creation().Run(default);
        Assert.Equal(6, _scene.Alive.Count);
    }

    [Fact]
    public async Task Missing_right_is_named_before_anything_is_created()
    {
        _scene.Faults.Add("RunInstances", new Fault.Refused("UnauthorizedOperation", "No.", HttpStatusCode.Forbidden));

        var refusal = await Assert.ThrowsAsync<CloudException>(() => _scene.Creation().Run(default));

        Assert.Contains("Allow this identity ec2:RunInstances and ec2:CreateTags", refusal.Message, StringComparison.Ordinal);
        Assert.Empty(_scene.Model.Groups);
    }

    [Fact]
    public async Task Workers_may_have_another_architecture_than_the_control_plane()
    {
        _scene.Model.SetImage("ami-arm", "arm64");
        var ec2 = Spec.Ec2! with { WorkerImage = "ami-arm", Types = new InstanceTypesSpec { Workers = "m7g.large" } };

        await _scene.Creation(Spec with { Ec2 = ec2 }).Run(default);

        Assert.Equal(Spec.Workers.Count, _scene.Alive.Count(instance => instance.Type == "m7g.large"));
    }

    [Fact]
    public async Task Everything_that_keeps_the_machines_from_starting_is_named_at_once()
    {
        var taken = await _scene.StartPooled("other", "someone", "subnet-0a1");
        var spec = Spec with
        {
            Balancer = Spec.Balancer with { Address = "10.240.0.2" },
            Controllers = [Spec.Controllers[0] with { Address = taken.PrivateAddress! }],
            Workers = [Spec.Workers[0] with { Address = "10.250.0.1" }],
            Ec2 = Spec.Ec2! with { Types = new InstanceTypesSpec { Balancer = "m7g.large", Workers = "m7i.tiny" } },
        };

        var refusal = await Assert.ThrowsAsync<BootstrapException>(() => _scene.Creation(spec).Run(default));

        Assert.Equal(
            $"""
            lb: 10.240.0.2 belongs to AWS, as do the first four addresses of a subnet and the last; use another
            c0: {taken.Id} has the address 10.240.0.4; use another, or end what has it
            w0: 10.250.0.1 is not in subnet-0a1, which has 10.240.0.0/24; correct the address or ec2.subnet
            lb: m7g.large is arm64, but {Spec.Ec2.Image} is for amd64; correct ec2.types, ec2.image or ec2.workerImage
            w0: eu-central-1a has no instance type 'm7i.tiny'; correct ec2.types, or use a subnet in another zone
            """,
            refusal.Message);
        Assert.Empty(_scene.Model.Groups);
    }

    [Fact]
    public async Task Cluster_of_the_same_name_in_another_subnet_is_left_alone()
    {
        await _scene.Creation().Run(default);
        var other = Spec with { Ec2 = Spec.Ec2! with { Subnet = "subnet-b" } };

        var creation = await Assert.ThrowsAsync<BootstrapException>(() => _scene.Creation(other).Run(default));
        var removal = await Assert.ThrowsAsync<BootstrapException>(() => _scene.Removal(other).Run(default));

        Assert.Contains("eu-central-1 has a cluster 'prod' in subnet-0a1: use another name", creation.Message, StringComparison.Ordinal);
        Assert.Contains("'prod' has instances in subnet-0a1, not in subnet-b", removal.Message, StringComparison.Ordinal);
        Assert.Equal(6, _scene.Alive.Count);
    }

    [Fact]
    public async Task Rules_follow_the_spec_and_those_of_others_stay()
    {
        await _scene.Creation().Run(default);
        var group = _scene.Model.Groups[0].Id;
        var own = new FirewallRule(443, "0.0.0.0/0", "my website");
        await _scene.Model.Network.Allow(group, [own], default);

        await _scene.Creation(Spec with { Ec2 = Spec.Ec2! with { SshFrom = ["203.0.113.7/32"] } }).Run(default);

        var rules = _scene.Model.Groups[0].Rules;
        Assert.Contains(own, rules);
        Assert.Equal(["203.0.113.7/32"], rules.Where(rule => rule.Port == 22).Select(rule => rule.Source));
    }
}
