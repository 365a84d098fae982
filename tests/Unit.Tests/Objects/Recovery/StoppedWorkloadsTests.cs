using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class StoppedWorkloadsTests
{
    [Theory]
    [InlineData("Coupon a | spec: {percent: 1, parts: [{size: 1}, {image: db}]}", true)]
    [InlineData("Coupon a | spec: {parts: [{size: 1}], more: []}", false)]
    [InlineData("Coupon a | metadata: {finalizers: []}", false)]
    [InlineData("Coupon a | metadata: {finalizers: [example.com/bucket]}", true)]
    [InlineData("PersistentVolumeClaim a | metadata: {finalizers: [kubernetes.io/pvc-protection]}", false)]
    [InlineData("HorizontalPodAutoscaler a | spec: {}", false)]
    [InlineData("Pod a", true)]
    public void What_could_act_is_left_out_only_of_a_copy_that_is_not_started(string saved, bool isLeftOut)
    {
        Assert.Equal(isLeftOut ? RecoveryAction.LeaveOut : RecoveryAction.Create, Step(Copy(saved)).Action);
        Assert.Equal(RecoveryAction.Create, Step(Copy(saved) with { Start = true }).Action);
        Assert.Equal(RecoveryAction.Create, Step(Request(saved) with { Into = "shop" }).Action);
    }

    [Theory]
    [InlineData("Pod b for Coupon a", RecoveryAction.LeaveOut)]
    [InlineData("Secret b of Coupon a", RecoveryAction.Create)]
    public void Custom_resource_is_left_out_for_owning_pods_and_not_for_owning_data(string owned, RecoveryAction expected) =>
        Assert.Equal(expected, Step(Copy("Coupon a", owned)).Action);

    [Theory]
    [InlineData("Deployment a", "{replicas: 0}")]
    [InlineData("StatefulSet a | spec: {replicas: 1}", "{replicas: 0}")]
    [InlineData("DaemonSet a | spec: {template: {spec: {}}}", "{template: {spec: {nodeSelector: {daytwo.dev/stopped-copy: 'true'}}}}")]
    public void Workload_of_a_copy_runs_no_pod(string saved, string spec)
    {
        var step = Step(Copy(saved));

        AssertJson(spec, step.Body!["spec"]);
        AssertAnnounced(step);
    }
}
