using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Daytwo.Cloud.Placement;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.NodePools.Pools;

namespace Daytwo.Unit.Tests.Operator.NodePools;

/// <summary>Volumes and claims as they are in clusters, and where a pod can run that uses the claim <c>data</c>.</summary>
public sealed class ClusterStorageTests
{
    private const string Waits = """{"provisioner":"ebs.csi.aws.com","volumeBindingMode":"WaitForFirstConsumer","metadata":{"name":"usual"},"allowedTopologies":[{"matchLabelExpressions":[{"key":"topology.ebs.csi.aws.com/zone","values":["b"]}]}]}""";
    private const string AtOnce = """{"provisioner":"ebs.csi.aws.com","metadata":{"name":"usual"}}""";
    private const string Claim = """{"metadata":{"name":"data","namespace":"default"},"spec":{"storageClassName":"usual"}}""";
    private const string Bound = """{"metadata":{"name":"data","namespace":"default"},"spec":{"storageClassName":"usual","volumeName":"pv-new"}}""";

    [Theory]
    [InlineData(Bound, """{"metadata":{"name":"pv-new"},"spec":{"claimRef":{"namespace":"default","name":"data"},"nodeAffinity":{"required":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"topology.ebs.csi.aws.com/zone","operator":"In","values":["b"]}]}]}}}}""")]
    [InlineData(Bound, """{"metadata":{"name":"pv-new","labels":{"topology.kubernetes.io/zone":"b"}},"spec":{"claimRef":{"namespace":"default","name":"data"}}}""")]
    [InlineData(Bound, """{"metadata":{"name":"pv-new","labels":{"failure-domain.beta.kubernetes.io/zone":"b__c"}},"spec":{"claimRef":{"namespace":"default","name":"data"}}}""")]
    [InlineData(null, """{"metadata":{"name":"pv-new","labels":{"topology.kubernetes.io/zone":"b"}},"spec":{"claimRef":{"namespace":"default","name":"data"}}}""")]
    [InlineData(Claim, null)]
    public void Pod_goes_where_its_volume_is_or_can_be(string? claim, string? volume)
    {
        var storage = Storage(claim, volume, Waits);

        Assert.Null(storage.ObstacleOf(Pod));
        var zone = Assert.Single(Assert.Single(storage.Nodes["default/data"].NodeSelectorTerms!).MatchExpressions!);
        Assert.Equal(("topology.kubernetes.io/zone", true, false), (zone.Key, zone.Accepts("b"), zone.Accepts("a")));
    }

    /// <summary>It was kept when the claim was deleted, and still names it.</summary>
    [Fact]
    public void Volume_of_an_earlier_claim_does_not_count()
    {
        var storage = new ClusterStorage(
            [Read(Bound, PersistentVolumeClaim.Resource.Json)],
            [
                Volume("""{"metadata":{"name":"pv-old","labels":{"topology.kubernetes.io/zone":"a"}},"spec":{"claimRef":{"namespace":"default","name":"data"}}}"""),
                Volume("""{"metadata":{"name":"pv-new","labels":{"topology.kubernetes.io/zone":"b"}},"spec":{"claimRef":{"namespace":"default","name":"data"}}}"""),
                Volume("""{"metadata":{"name":"pv-older","labels":{"topology.kubernetes.io/zone":"a"}},"spec":{"claimRef":{"namespace":"default","name":"data"}}}"""),
            ],
            [],
            []);

        Assert.Equal(["b"], storage.Nodes["default/data"].NodeSelectorTerms![0].MatchExpressions![0].Values);
        Assert.Equal("pv-new", storage.VolumesOf(Pod));
    }

    [Theory]
    [InlineData(null, Waits, "waits for the claim data, which does not exist")]
    [InlineData(Claim, AtOnce, "waits for the volume of its claim data: only then it is known where that can be used")]
    [InlineData(Claim, null, "waits for a volume for its claim data: there is no StorageClass usual")]
    [InlineData("""{"metadata":{"name":"data","namespace":"default"},"spec":{"storageClassName":""}}""", Waits, "waits for a volume for its claim data: it has no StorageClass")]
    public void Pod_that_waits_for_a_volume_needs_no_machine_yet(string? claim, string? storageClass, string obstacle) =>
        Assert.Equal(obstacle, Storage(claim, null, storageClass).ObstacleOf(Pod));

    [Fact]
    public void Pod_that_claims_devices_is_left_to_others() => Assert.StartsWith(
        "claims devices", Storage(null, null, null).ObstacleOf(Pod with { Spec = new PlacedPodSpec { ResourceClaims = [new PodResourceClaim("gpu")] } }), StringComparison.Ordinal);

    [Fact]
    public void Node_attaches_so_many_volumes()
    {
        var node = Read("""{"metadata":{"name":"w0"},"spec":{"drivers":[{"name":"ebs.csi.aws.com","allocatable":{"count":25}},{"name":"nfs.csi.k8s.io"}]}}""", CsiNode.Resource.Json);
        var storage = new ClusterStorage(
            [Read(Bound, PersistentVolumeClaim.Resource.Json)],
            [Volume("""{"metadata":{"name":"pv-new"},"spec":{"claimRef":{"namespace":"default","name":"data"},"csi":{"driver":"ebs.csi.aws.com"}}}""")],
            [],
            [node]);
        var counted = storage.Counted(new Node { Metadata = new() { Name = "w0" }, Status = new NodeStatus { Allocatable = new Dictionary<string, string> { ["cpu"] = "2" } } });

        Assert.Equal(new Dictionary<string, string> { ["cpu"] = "2", ["attachable-volumes-ebs.csi.aws.com"] = "25" }, counted.Status!.Allocatable);
        Assert.Equal(1, PodRequests.Of(storage.Counted(Pod).Spec)["attachable-volumes-ebs.csi.aws.com"]);
    }

    [Theory]
    [InlineData(true, null, "c")]
    [InlineData(false, null, "b")]
    [InlineData(true, "w0", "b")]
    public void Ephemeral_volume_ties_its_pod_but_not_the_successor_of_one_that_runs(bool exists, string? node, string zone)
    {
        const string volume = """
            {"metadata":{"name":"pv","labels":{"topology.kubernetes.io/zone":"c"}},
             "spec":{"claimRef":{"namespace":"default","name":"db-tmp"},"csi":{"driver":"ebs.csi.aws.com"}}}
            """;
        const string text = """
            {"metadata":{"name":"db","namespace":"default"},
             "spec":{"volumes":[{"name":"tmp","ephemeral":{"volumeClaimTemplate":{"spec":{"storageClassName":"usual"}}}}]}}
            """;
        var storage = Storage(null, exists ? volume : null, Waits);
        var pod = Read(text, PlacedPod.Resource.Json);
        pod = storage.Counted(pod with { Spec = pod.Spec! with { NodeName = node } });
        var offerings = "abc".Select(name => new Offering("type", $"{name}", "on-demand", 1)
        {
            Labels = new Dictionary<string, string> { ["topology.kubernetes.io/zone"] = $"{name}" },
            Allocatable = new Dictionary<string, double>(ClusterStorage.OfNewMachine) { ["pods"] = 110 },
        });

        var plan = Placer.Plan(
            new PlacementRequest { Waiting = [pod], Volumes = storage.Nodes, Pools = [new Pool("a") { Offerings = [.. offerings] }] });

        Assert.Equal(zone, Assert.Single(Assert.Single(plan.Machines).Offerings).Zone);
        Assert.Equal(1, PodRequests.Of(pod.Spec)["attachable-volumes-ebs.csi.aws.com"]);
    }

    /// <summary>The claim has got the class that was the default when it was made.</summary>
    [Fact]
    public void Claim_of_an_ephemeral_volume_counts_instead_of_its_template()
    {
        const string pod = """
            {"metadata":{"name":"db","namespace":"default"},
             "spec":{"volumes":[{"name":"tmp","ephemeral":{"volumeClaimTemplate":{"spec":{}}}}]}}
            """;
        const string claim = """{"metadata":{"name":"db-tmp","namespace":"default"},"spec":{"storageClassName":"usual"}}""";

        Assert.Null(Storage(claim, null, Waits).ObstacleOf(Read(pod, PlacedPod.Resource.Json)));
        Assert.NotNull(Storage(null, null, Waits).ObstacleOf(Read(pod, PlacedPod.Resource.Json)));
    }

    private static readonly PlacedPod Pod = Read(
        """{"metadata":{"name":"db","namespace":"default"},"spec":{"volumes":[{"persistentVolumeClaim":{"claimName":"data"}}]}}""", PlacedPod.Resource.Json);

    private static ClusterStorage Storage(string? claim, string? volume, string? storageClass) => new(
        claim is null ? [] : [Read(claim, PersistentVolumeClaim.Resource.Json)],
        volume is null ? [] : [Volume(volume)],
        storageClass is null ? [] : [Read(storageClass, StorageClass.Resource.Json)],
        []);

    private static PersistentVolume Volume(string json) => Read(json, PersistentVolume.Resource.Json);

    private static T Read<T>(string json, JsonTypeInfo<T> type) => JsonSerializer.Deserialize(json, type)!;
}
