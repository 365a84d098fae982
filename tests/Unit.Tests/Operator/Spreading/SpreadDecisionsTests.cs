using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Spreading;

namespace Daytwo.Unit.Tests.Operator.Spreading;

public sealed class SpreadDecisionsTests
{
    private static readonly Node W0 = Ready("w0");
    private static readonly Node W1 = Ready("w1");
    private static readonly PlacedPod A = Replica("a", "w0");
    private static readonly PlacedPod B = Replica("b", "w0");

    [Fact]
    public void One_of_two_pods_on_the_same_node_leaves() => Assert.Equal(new SpreadStep(true, A), Decide([B, A], W1));

    [Fact]
    public void Leading_operator_stays() => Assert.Equal(B, SpreadDecisions.Decide([A, B], [W0, W1], "a-1f2e3d4c").Evict);

    [Fact]
    public void Pods_that_are_apart_stay() => Assert.Equal(SpreadStep.Nothing, Decide([A, Replica("b", "w1")], W1));

    [Fact]
    public void Only_pod_stays() => Assert.Equal(SpreadStep.Nothing, Decide([A], W1));

    [Fact]
    public void Nothing_is_decided_while_a_pod_comes_or_goes()
    {
        var deleted = B.Metadata with { DeletionTimestamp = DateTimeOffset.UnixEpoch };

        Assert.Equal(SpreadStep.Wait, Decide([A, B with { Status = new() { Phase = "Pending" } }], W1));
        Assert.Equal(SpreadStep.Wait, Decide([A, B with { Metadata = deleted }], W1));
    }

    [Fact]
    public void Pod_that_has_ended_does_not_count() =>
        Assert.Equal(A, Decide([A, B, Replica("c", "w1") with { Status = new() { Phase = "Failed" } }], W1).Evict);

    [Fact]
    public void Pods_stay_when_no_other_node_would_take_them()
    {
        Node[] unfit =
        [
            W1 with { Status = new() },
            W1 with { Spec = new() { Unschedulable = true } },
            W1 with { Spec = new() { Taints = [new() { Key = "gpu", Effect = "NoSchedule" }] } },
            W1 with { Metadata = W1.Metadata with { Labels = new Dictionary<string, string> { ["daytwo.dev/nodepool"] = "spot" } } },
        ];

        Assert.All(unfit, node => Assert.Equal(SpreadStep.Nothing, Decide([A, B], node)));
    }

    [Fact]
    public void Pods_stay_that_would_not_come_back_or_not_elsewhere()
    {
        Func<PlacedPod, PlacedPod>[] changes =
        [
            pod => pod with { Metadata = pod.Metadata with { OwnerReferences = null } },
            pod => pod with { Spec = pod.Spec! with { TopologySpreadConstraints = null } },
            pod => pod with { Spec = pod.Spec! with { NodeSelector = new Dictionary<string, string> { ["dns"] = "yes" } } },
        ];

        Assert.All(changes, change => Assert.Equal(SpreadStep.Nothing, Decide([change(A), change(B)], W1)));
    }

    private static SpreadStep Decide(PlacedPod[] pods, Node other) => SpreadDecisions.Decide(pods, [W0, other], "elsewhere-1f2e3d4c");

    private static Node Ready(string name) => new() { Metadata = new ObjectMeta { Name = name }, Status = new() { Ready = true } };

    private static PlacedPod Replica(string name, string node) => new()
    {
        Metadata = new ObjectMeta { Name = name, OwnerReferences = [new() { Kind = "ReplicaSet", Name = "dns", Controller = true }] },
        Spec = new() { NodeName = node, TopologySpreadConstraints = [new() { TopologyKey = "kubernetes.io/hostname" }] },
        Status = new() { Phase = "Running", Ready = true },
    };
}
