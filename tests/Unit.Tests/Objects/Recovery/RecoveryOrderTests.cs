using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class RecoveryOrderTests
{
    private const string Set = "StatefulSet db | spec: {volumeClaimTemplates: [{metadata: {name: data}}]}";

    [Theory]
    [InlineData("Namespace shop", Coupons, "ServiceAccount a", "Secret b", "Role c", "Service d", "RoleBinding e", "Pod f")]
    [InlineData("Pod a", "LimitRange b", "ResourceQuota c", "Coupon d", "Deployment e", "ValidatingWebhookConfiguration f")]
    [InlineData("ConfigMap a", "example.com/v1/Secret b")]
    [InlineData("PersistentVolumeClaim a | spec: {volumeName: pv-1}", "PersistentVolumeClaim b", "ClusterRole c")]
    [InlineData("Service a", "Service b | spec: {clusterIP: 10.0.0.9}", "RoleBinding c")]
    [InlineData("CronJob a for Job b", "Job b for Deployment c", "Deployment c for Coupon d", "Coupon d")]
    [InlineData("Secret a", "ConfigMap b of Secret a")]
    [InlineData("Secret a of Coupon d", "Ingress b for Coupon d", "Coupon d")]
    public void Each_object_has_a_later_wave_than_the_one_before(params string[] saved)
    {
        var live = Cluster("PersistentVolume pv-1", "Service other | spec: {clusterIP: 10.0.0.9}");

        var steps = RecoveryPlanner.Plan(Request([.. Enumerable.Reverse(saved)]), live).Steps;

        Assert.Equal(saved.Select(Key), steps.Select(step => step.Key));
        Assert.Distinct(steps.Select(step => step.Wave));
    }

    [Fact]
    public void Objects_of_one_kind_share_a_wave()
    {
        var steps = Steps(Request("Secret a", "Secret b | type: kubernetes.io/service-account-token"));

        Assert.Equal(steps[0].Wave, steps[1].Wave);
    }

    [Fact]
    public void Owners_that_form_a_circle_still_come_before_workloads()
    {
        var steps = Steps(Request("Deployment c", "Coupon a for Coupon b", "Coupon b for Coupon a"));

        Assert.Equal(["coupons", "coupons", "deployments"], steps.Select(step => step.Key.Plural));
    }

    [Theory]
    [InlineData("Coupon a")]
    [InlineData("Deployment b for Coupon a")]
    public void Owner_waits_only_if_both_are_written(string exists) =>
        Assert.Equal(["a", "b"], Steps(Request("Deployment b for Coupon a", "Coupon a"), exists).Select(step => step.Key.Name));

    [Theory]
    [InlineData("shop", "Secret a", "Namespace shop")]
    [InlineData("", "Secret blog/a", "Namespace shop")]
    [InlineData("b", "Deployment a", "Secret b of Deployment a", "Service c of Deployment a")]
    [InlineData("b", "Job a", "ConfigMap b of Job a")]
    [InlineData("", "Service a", "Secret b of Service a")]
    [InlineData("b", "Coupon a | spec: {keys: [b, c, d]}", "Secret b of Coupon a", "Service c", "Secret blog/d")]
    [InlineData("", "Deployment a | spec: {key: b}", "Secret b")]
    [InlineData("data-db-10", Set, "PersistentVolumeClaim data-db-10", "PersistentVolumeClaim data-db-old-0")]
    [InlineData("", Set, "PersistentVolumeClaim logs-db-0", "PersistentVolumeClaim a")]
    public void Object_needs_its_namespace_and_the_data_that_its_controller_would_make_anew(string needs, params string[] saved) =>
        Assert.Equal(needs, string.Join(' ', Step(Request(saved)).Needs.Select(key => key.Name)));

    [Theory]
    [InlineData("Coupon a | spec: {key: other}", "shop b")]
    [InlineData("Secret b | data: {a: b}", "b")]
    [InlineData("Namespace shop | " + Unfinished, "shop")]
    public void Nothing_that_exists_needs_or_is_needed(string exists, string spared)
    {
        var request = Request("Coupon a | spec: {key: b}", "Secret b", "Namespace shop") with { Overwrite = true };

        Assert.Equal(["shop", "b"], Step(request).Needs.Select(key => key.Name));
        Assert.Equal(spared.Split(' '), Step(request).Needs.Except(Step(request, exists).Needs).Select(key => key.Name));
    }

    private static IReadOnlyList<RecoveryStep> Steps(RecoveryRequest request, params string[] live) =>
        RecoveryPlanner.Plan(request, Cluster(live)).Steps;
}
