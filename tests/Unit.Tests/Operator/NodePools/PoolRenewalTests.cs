using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.NodePools.Pools;

namespace Daytwo.Unit.Tests.Operator.NodePools;

public sealed class PoolRenewalTests
{
    private readonly Random _random = new(1);

    [Fact]
    public void No_order_of_a_list_or_map_replaces_a_worker() =>
        Assert.All(Enumerable.Range(0, 200), _ => Assert.False(IsOutdated(Shuffled(), Shuffled())));

    [Fact]
    public void Another_entry_does()
    {
        var spec = Shuffled();

        Assert.True(IsOutdated(spec, spec with { Taints = [.. spec.Taints!.Skip(1)] }));
        Assert.True(IsOutdated(spec, spec with { Taints = [.. spec.Taints!.Select(taint => taint with { Value = "other" })] }));
    }

    [Theory]
    [InlineData("cluster-dns", "10.0.0.1,10.0.0.2", "10.0.0.2,10.0.0.1")]
    [InlineData("node-labels", "a=1,a=2", "a=2,a=1")]
    public void So_does_an_order_that_kubelet_obeys(string flag, string before, string after) => Assert.True(IsOutdated(
        Shuffled() with { Kubelet = Map((flag, before)) }, Shuffled() with { Kubelet = Map((flag, after)) }));

    [Theory]
    [InlineData("v1.37.1", "1.35.4 1.35.4", -1, true)]
    [InlineData("v1.37.1", "1.35.4 1.35.4", +1, false)]
    [InlineData("v1.35.9", "1.35.4 1.35.4", -1, false)]
    [InlineData("v1.36.3", "1.35.4 1.36.3", -1, false)]
    [InlineData("v1.37.1", "unknown", -1, false)]
    public void Worker_that_a_restore_has_left_ahead_of_all_apiservers_is_replaced(string kubelet, string servers, int day, bool expected)
    {
        var (restored, pool) = (DateTimeOffset.UnixEpoch.AddYears(56), new NodePool());
        var name = new ObjectMeta { Name = "a", CreationTimestamp = restored.AddDays(day) };
        var claim = new NodeClaim { Metadata = name, Spec = PoolDecisions.SpecOf(pool) };
        var node = new Node { Metadata = name, Status = new() { NodeInfo = new() { KubeletVersion = kubelet } } };
        var controllers = servers.Split(' ').Select(release => new Host
        {
            Status = new() { RestoreEpoch = restored.ToUnixTimeSeconds(), Programs = [new() { Name = "kube-apiserver", Version = release }] },
        });

        var seen = new PoolSeen(pool, [pool], [claim], [node]) { RestoredControllers = [.. controllers] };

        Assert.Equal(expected, PoolRenewal.IsDue(claim, seen, restored.AddDays(2)));
    }

    private static bool IsOutdated(NodePoolSpec before, NodePoolSpec after) => PoolRenewal.IsOutdated(
        new NodeClaim { Spec = PoolDecisions.SpecOf(new NodePool { Spec = before }) }, new NodePool { Spec = after }, default);

    private NodePoolSpec Shuffled() => new()
    {
        Labels = Map(("a", "1"), ("b", "2"), ("c", "3")),
        Taints = Mixed(
            new Taint { Key = "team", Value = "data", Effect = "NoSchedule" },
            new Taint { Key = "team", Value = "data", Effect = "NoExecute" },
            new Taint { Key = "gpu", Value = Mixed("", null)[0], Effect = "NoSchedule" }),
        Kubelet = Map(("max-pods", "50"), ("feature-gates", string.Join(',', Mixed("A=true", "B=false", "C=true")))),
        Instances = new InstanceChoice { Types = Mixed("m7i.large", "c7i.large") },
        Ec2 = new Ec2Spec
        {
            Subnets = Mixed("subnet-a", "subnet-b"),
            SecurityGroups = Mixed("sg-a", "sg-b", "sg-c"),
            Tags = Map(("a", "1"), ("b", "2")),
            MetadataHops = Mixed<int?>(1, null)[0],
        },
    };

    private Dictionary<string, string> Map(params (string, string)[] entries) => Mixed(entries).ToDictionary();

    private T[] Mixed<T>(params T[] items)
    {
        _random.Shuffle(items);
        return items;
    }
}
