using System.Text.Json;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Unit.Tests.Kubernetes.Draining;

/// <summary>What counts as local data when a node leaves for good.</summary>
public sealed class LostDiskTests
{
    private const string Daemon = "'ownerReferences': [{'kind': 'DaemonSet', 'name': 'd', 'controller': true}]";
    private const string Static = "'ownerReferences': [{'kind': 'Node', 'name': 'w1', 'controller': true}]";
    private const string Safe = "'annotations': {'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true'}";
    private const string Guard = Daemon + ", 'annotations': {'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false'}";
    private const string Plain = "'labels': {}";
    private const string Claimed = "'persistentVolumeClaim': {'claimName': 'db-data'}";
    private const string Affinity = "'nodeAffinity': {'required': {'nodeSelectorTerms': [{'matchExpressions': [{'operator': 'In', ";
    private const string Here = Affinity + "'key': 'topology.topolvm.io/node', 'values': ['w1']}]}]}}";

    [Theory]
    [InlineData("'path': '/srv'", false, Plain, true)]
    [InlineData("'path': '/runs', 'type': ''", false, Plain, true)]
    [InlineData("'path': '/dev/sdb', 'type': 'BlockDevice'", false, Plain, true)]
    [InlineData("'path': '/srv'", true, Plain, false)]
    [InlineData("'path': '/var/lib/longhorn/'", false, Daemon, true)]
    [InlineData("'path': '/var/lib/longhorn/'", true, Daemon, false)]
    [InlineData("'path': '/var/lib/longhorn/'", false, Daemon + ", " + Safe, false)]
    [InlineData("'path': '/var/lib/kubelet'", false, Daemon, false)]
    [InlineData("'path': '/opt/cni/bin'", false, Daemon, false)]
    [InlineData("'path': '/'", false, Daemon, false)]
    [InlineData("'path': '/var/log'", false, Daemon, false)]
    [InlineData("'path': '/var/log'", false, Guard, true)]
    [InlineData("'path': '/srv'", false, Guard, true)]
    [InlineData("'path': '/srv'", true, Guard, false)]
    [InlineData("'path': '/srv'", false, Static, false)]
    [InlineData("'path': '/srv'", false, Safe, false)]
    [InlineData("'path': '/run'", false, Plain, false)]
    [InlineData("'path': '/srv/a.sock', 'type': 'Socket'", false, Plain, false)]
    public void HostPath_counts_when_an_ordinary_pod_writes_data_there(string source, bool readOnly, string metadata, bool counts)
    {
        var pod = Pod(metadata, $"'hostPath': {{{source}}}", readOnly);

        Assert.Equal(counts, Plan([pod]).LosesData);
        Assert.False(DrainPlan.Of([pod], new DrainPolicy()).LosesData);
    }

    [Theory]
    [InlineData("writer", "idle"), InlineData("idle writer", ""), InlineData("idle", "writer")]
    public void HostPath_counts_when_only_one_of_the_containers_writes_there(string containers, string initContainers)
    {
        var pod = Pod(Plain, "'hostPath': {'path': '/srv'}");
        var writer = pod.Spec!.Containers![0];
        var spec = pod.Spec with { Containers = Of(containers), InitContainers = Of(initContainers) };

        Assert.True(Plan([pod with { Spec = spec }]).LosesData);

        PodContainer[] Of(string names) =>
            [.. names.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(name => name == "writer" ? writer : new PodContainer())];
    }

    [Theory]
    [InlineData(Here, Plain, false, true)]
    [InlineData(Here, Plain, true, true)]
    [InlineData(Here, Safe, true, false)]
    [InlineData(Affinity + "'key': 'kubernetes.io/hostname', 'values': ['w2']}]}]}}", Plain, false, false)]
    [InlineData(Affinity + "'key': 'topology.kubernetes.io/zone', 'values': ['a']}]}]}}", Plain, true, false)]
    [InlineData(Affinity + "'values': ['w1', 'w2']}]}]}}", Plain, false, false)]
    [InlineData(Affinity + "'values': ['w1']}]}, {'matchFields': [{'operator': 'In', 'values': ['w2']}]}]}}", Plain, false, false)]
    [InlineData(Affinity + "'values': ['w1']}, {'operator': 'In', 'values': ['zone-a']}]}]}}", Plain, false, true)]
    [InlineData(Affinity + "'values': ['zone-a']}, {'operator': 'NotIn', 'values': ['w1']}]}]}}", Plain, false, false)]
    [InlineData(Here, "'deletionTimestamp': '2026-01-01T00:00:00Z'", false, false)]
    [InlineData("'local': {'path': '/srv'}", Plain, true, true)]
    [InlineData("'hostPath': {'path': '/srv'}", Plain, true, true)]
    [InlineData("'hostPath': {'path': '/srv'}", Plain, false, false)]
    public void Volume_counts_when_it_is_on_this_disk_and_its_pod_then_stays(string source, string metadata, bool isUsed, bool counts)
    {
        var plan = Plan(isUsed ? [Pod(Plain, Claimed)] : [], Volume(source, metadata));

        Assert.Equal(counts, plan.LosesData);
        Assert.Equal(isUsed && !counts, plan.Next.Count > 0);
    }

    [Theory]
    [InlineData(Plain, true), InlineData(Daemon, false), InlineData(Guard, true), InlineData(Safe, false)]
    public void Ephemeral_volume_counts_as_its_pod_says(string metadata, bool counts) =>
        Assert.Equal(counts, Plan([Pod(metadata, "'ephemeral': {}")], Volume(Here, Plain)).LosesData);

    [Fact]
    public void Mounts_that_are_read_only_are_not_kept() => Assert.Null(Pod(Plain, Claimed, true).Spec!.Containers![0].VolumeMounts);

    private static DrainPlan Plan(PlacedPod[] pods, params PersistentVolume[] volumes) =>
        DrainPlan.Of(pods, new DrainPolicy { LostDisk = new LostDisk("w1", volumes) });

    private static PlacedPod Pod(string metadata, string volume, bool readOnly = false) => JsonSerializer.Deserialize(
        $$"""
        {'metadata': {'name': 'db', 'namespace': 'shop', {{metadata}} }, 'spec': {'volumes': [{'name': 'data', {{volume}} }],
         'containers': [{'volumeMounts': [{'name': 'data', 'readOnly': {{(readOnly ? "true" : "false")}} }]}]} }
        """.Replace('\'', '"'),
        KubernetesJson.Default.PlacedPod)!;

    private static PersistentVolume Volume(string source, string metadata) => JsonSerializer.Deserialize(
        $$"""
        {'metadata': {'name': 'pv', {{metadata}} },
         'spec': {'claimRef': {'namespace': 'shop', 'name': 'db-data', 'uid': '1'}, {{source}} } }
        """.Replace('\'', '"'),
        KubernetesJson.Default.PersistentVolume)!;
}
