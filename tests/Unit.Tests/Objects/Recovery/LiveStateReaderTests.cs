using System.Net;
using Daytwo.Kubernetes.Results;
using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class LiveStateReaderTests
{
    private const string Claim = "PersistentVolumeClaim data | spec: {volumeName: pv-1}";
    private const string Default = "annotations: {storageclass.kubernetes.io/is-default-class: 'true'}";
    private const string Record = " sh.helm.release.v1.web.v";

    private static readonly string[] Network =
    [
        "Service blog/a | spec: {clusterIP: 10.0.0.1, clusterIPs: [10.0.0.1, 'fd00::1'], ports: [{nodePort: 30001}, {port: 80}]}",
        "Service b | spec: {clusterIP: None, healthCheckNodePort: 30002}, status: {loadBalancer: {ingress: [{ip: 192.0.2.1}, {}]}}",
        "ServiceCIDR main | spec: {cidrs: [10.0.0.0/24]}",
    ];

    private static readonly string[] Storage =
    [
        "StorageClass older | provisioner: csi, metadata: {creationTimestamp: '2026-01-01T00:00:00Z', " + Default + "}",
        "StorageClass newer | provisioner: csi, metadata: {creationTimestamp: '2026-02-01T00:00:00Z', " + Default + "}",
        "StorageClass stocked | provisioner: csi, metadata: {creationTimestamp: '2026-03-01T00:00:00Z'}",
        "StorageClass local | provisioner: kubernetes.io/no-provisioner",
        "PersistentVolume free | spec: {storageClassName: stocked}",
        "PersistentVolume taken | spec: {storageClassName: older, claimRef: {name: a}}",
    ];

    [Fact]
    public async Task Addresses_and_ports_of_all_namespaces_are_known_when_a_service_is_recovered()
    {
        var live = await Read(Request("Service web", "Secret db"), new CannedCluster(Network));

        Assert.Equal(["10.0.0.1", "fd00::1"], live.ClusterIps.Order(StringComparer.Ordinal));
        Assert.Equal([30001L, 30002L], live.NodePorts.Order());
        Assert.Equal(["192.0.2.1"], live.BalancerIps);
        Assert.Equal([IPNetwork.Parse("10.0.0.0/24")], live.ServiceRanges);
    }

    [Theory]
    [InlineData("services", 0, 1)]
    [InlineData("servicecidrs", 2, 0)]
    public async Task User_who_may_not_list_services_or_ranges_still_learns_the_others(string forbidden, int addresses, int ranges)
    {
        var live = await Read(Request("Service web"), new CannedCluster(Network) { Forbidden = forbidden });

        Assert.Equal((addresses, ranges), (live.ClusterIps.Count, live.ServiceRanges.Count));
    }

    [Theory]
    [InlineData("Secret db", "copy", null, true)]
    [InlineData("PersistentVolumeClaim data", null, null, true)]
    [InlineData("Secret db", null, null, false)]
    [InlineData("Secret db", "copy", "storageclasses", false)]
    [InlineData("Secret db", "copy", "persistentvolumes", false)]
    public async Task Storage_is_read_for_a_copy_or_a_claim_without_a_class(string saved, string? into, string? forbidden, bool isKnown)
    {
        var request = Request(saved, "PersistentVolumeClaim logs | spec: {storageClassName: local}") with { Into = into };

        var live = await Read(request, new CannedCluster(Storage) { Forbidden = forbidden });

        Assert.Equal(isKnown ? "newer" : null, live.DefaultClass);
        Assert.Equal(isKnown ? "newer older" : "", string.Join(' ', live.ClassesOfNewVolumes.Order(StringComparer.Ordinal)));
    }

    [Theory]
    [InlineData("Secret db", "/api/v1/namespaces/shop/secrets/db")]
    [InlineData("Event past", "")]
    [InlineData("PersistentVolumeClaim a | spec: {storageClassName: ''}", "/api/v1/namespaces/shop/persistentvolumeclaims/a")]
    public async Task Nothing_is_asked_that_the_recovery_does_not_need(string saved, string paths)
    {
        var cluster = new CannedCluster();

        var live = await Read(Request(saved), cluster);

        Assert.Empty(live.ServiceRanges);
        Assert.Equal(paths, string.Join(' ', cluster.Paths));
    }

    [Theory]
    [InlineData("ReplicaSet it of Deployment owner", "Deployment owner", true)]
    [InlineData("ReplicaSet it of Deployment owner", "Secret other", false)]
    [InlineData("Pod it of StatefulSet owner", "StatefulSet owner", true)]
    [InlineData("Pod it of Job owner", "Job owner", true)]
    [InlineData("Pod it of Job owner", "Job owner | status: {conditions: [{type: Complete, status: 'True'}]}", false)]
    [InlineData("Pod it of DaemonSet owner", "DaemonSet owner", false)]
    public async Task Object_that_is_left_out_is_read_only_for_a_rollout_or_a_job(string saved, string other, bool isRead) =>
        Assert.Equal(isRead, (await Read(Request(saved, other), new CannedCluster(saved))).Contents.ContainsKey(Key(saved)));

    [Fact]
    public async Task Copy_looks_for_objects_and_owners_in_its_own_namespace()
    {
        var cluster = new CannedCluster("Secret a", "Secret copy/a", "Deployment web", "Deployment copy/web", "Node w1");

        var live = await Read(Copy("Secret a of Deployment web", "Secret b for Node w1", "Secret c for Coupon unserved"), cluster);

        Assert.Equal([Key("Secret copy/a"), Key("Deployment copy/web"), Key("Node w1")], live.Objects.Keys.ToHashSet());
        Assert.Equal("new-w1", live.Objects[Key("Node w1")].Uid);
    }

    [Fact]
    public async Task Owner_that_is_recovered_is_read_only_in_the_version_that_it_was_saved_in()
    {
        const string Scaler = "/HorizontalPodAutoscaler web";
        var cluster = new CannedCluster();

        await Read(Request("autoscaling/v2" + Scaler, "Secret a for autoscaling/v1" + Scaler), cluster);

        AssertNote("/autoscaling/v2/", cluster.Paths.Where(path => path.EndsWith("/web", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("Secret")]
    [InlineData("ConfigMap")]
    public async Task Other_revisions_of_a_release_are_read_with_its_record(string kind)
    {
        var live = await Read(Request(kind + Record + 1), new CannedCluster(kind + Record + 2, $"{kind} blog/sh.helm.release.v1.web.v3"));

        var (key, json) = Assert.Single(live.Contents);
        Assert.Equal((Key(kind + Record + 2), kind), (key, json.Text("kind")));
    }

    [Fact]
    public async Task User_who_may_not_list_records_still_learns_of_the_saved_one()
    {
        var cluster = new CannedCluster("Secret" + Record + 1, "Secret" + Record + 2) { Unlistable = "secrets" };

        Assert.Equal([Key("Secret" + Record + 1)], (await Read(Request("Secret" + Record + 1), cluster)).Contents.Keys);
    }

    [Theory]
    [InlineData("PersistentVolume pv-1 | spec: {claimRef: {name: data, uid: now}}", "{name: data, uid: now}")]
    [InlineData("", "{name: data}")]
    public async Task Volume_is_known_as_it_is_or_else_as_it_will_be_created(string exists, string reference)
    {
        var request = Request(Claim, "PersistentVolume pv-1 | spec: {claimRef: {name: data, uid: data}}");

        var live = await Read(request, new CannedCluster(exists));

        AssertJson(reference, At(live.Volumes["pv-1"], "spec.claimRef"));
    }

    [Fact]
    public async Task Volume_that_cannot_be_read_stops_the_recovery() =>
        await Assert.ThrowsAsync<ApiErrorException>(() => Read(Request(Claim), new CannedCluster { Forbidden = "persistentvolumes" }));

    [Fact]
    public async Task Object_that_cannot_be_read_is_impossible_and_stops_no_other()
    {
        var request = Request("Deployment web", "Secret db");

        var plan = RecoveryPlanner.Plan(request, await Read(request, new CannedCluster { Forbidden = "deployments" }));

        Assert.Equal([RecoveryAction.Create, RecoveryAction.Impossible], plan.Steps.Select(step => step.Action));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Kind_whose_definition_is_recovered_is_served_once(bool exists)
    {
        var live = await Read(Request(Coupons), new CannedCluster { Kinds = exists ? WithCoupons : BuiltIn });

        Assert.Equal(WithCoupons.Resources.Count(), live.Catalog.Resources.Count);
        Assert.Equal("coupons", live.Served("shop.example.com/v1", "Coupon")?.Plural);
    }

    private static Task<LiveState> Read(RecoveryRequest request, CannedCluster cluster) =>
        new LiveStateReader(cluster.Client).Read(request, TestContext.Current.CancellationToken);
}
