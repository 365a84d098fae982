using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class LeftOutTests
{
    private const string Complete = " | status: {conditions: [{type: Suspended, status: 'False'}, {type: Complete, status: 'True'}]}";
    private const string SliceManager = "EndpointSlice a | metadata: {labels: {endpointslice.kubernetes.io/managed-by: ";

    [Theory]
    [InlineData("Pod a for Job b", false)]
    [InlineData("Pod a | status: {phase: Failed}", true)]
    [InlineData("Pod a | metadata: {annotations: {kubernetes.io/config.mirror: x}}", true)]
    [InlineData("ReplicaSet a", false)]
    [InlineData("ControllerRevision a of DaemonSet b", true)]
    [InlineData("Job a" + Complete, true)]
    [InlineData("Job a | status: {conditions: [{type: Complete, status: 'False'}, {type: Suspended, status: 'True'}]}", false)]
    [InlineData("ResourceClaim a", false)]
    [InlineData("ResourceClaim a of Pod b", true)]
    [InlineData("ResourceClaim a of Coupon b", false)]
    [InlineData(SliceManager + "endpointslicemirroring-controller.k8s.io}}", true)]
    [InlineData(SliceManager + "staff}}", false)]
    [InlineData("Endpoints a | metadata: {labels: {endpoints.kubernetes.io/managed-by: endpoint-controller}}", true)]
    [InlineData("events.k8s.io/v1/Event a", true)]
    [InlineData("Lease a", true)]
    [InlineData("coordination.k8s.io/v1beta1/LeaseCandidate a", true)]
    [InlineData("Secret kube-root-ca.crt", false)]
    public void What_is_created_again_or_is_over_is_left_out(string saved, bool isLeftOut) => Assert.Equal(isLeftOut, IsLeftOut(saved));

    [Theory]
    [InlineData("Service a | spec: {selector: {app: a}}", true)]
    [InlineData("Service a | spec: {selector: {}}", false)]
    [InlineData("Service a", false)]
    [InlineData("Service blog/a | spec: {selector: {app: a}}", false)]
    [InlineData("ReplicationController a | spec: {selector: {app: a}}", false)]
    public void Endpoints_are_left_to_their_service_only_if_it_selects_pods(string other, bool isLeftOut) =>
        Assert.Equal(isLeftOut, IsLeftOut("Endpoints a", other));

    [Theory]
    [InlineData(true, "Secret a of Job b", "Job b" + Complete)]
    [InlineData(false, "Secret a for Job b", "Job b" + Complete)]
    [InlineData(false, "Secret a of Job b", "Job b")]
    [InlineData(true, "Secret a of Pod b", "Pod b of ReplicaSet c")]
    [InlineData(false, "Secret a of Pod b", "Pod b")]
    [InlineData(true, "Secret a of Coupon b", "Coupon b of Job c", "Job c" + Complete)]
    [InlineData(false, "Secret a of Coupon b", "Coupon b of Coupon c", "Coupon c of Coupon b")]
    [InlineData(false, "Secret a of ReplicaSet b", "ReplicaSet b of Deployment c")]
    public void What_a_pod_or_job_controlled_is_left_out_with_it(bool isLeftOut, params string[] saved) =>
        Assert.Equal(isLeftOut, IsLeftOut(saved));

    [Theory]
    [InlineData("kept", true)]
    [InlineData("past", false)]
    [InlineData("unknown", false)]
    [InlineData("", false)]
    public void Uid_is_kept_only_for_an_object_that_is(string uid, bool isKept) =>
        Assert.Equal(isKept, LeftOut.Among(Request("Secret kept", "Event past", "Secret a | metadata: {uid: ''}").Objects).Keeps(uid));

    [Fact]
    public void Object_that_cannot_be_read_is_not_left_out() =>
        Assert.True(LeftOut.Among([]).Keeps(Stored("Event past") with { Json = null }));

    [Fact]
    public void Reason_of_the_kind_comes_before_that_of_a_hook()
    {
        var pod = Saved("Pod a of Job wipe | metadata: {managedFields: [{manager: helm}], annotations: {helm.sh/hook: pre-delete}}");

        Assert.Contains("Job wipe", LeftOut.Among([]).Why(pod)?.Message, StringComparison.Ordinal);
    }

    private static bool IsLeftOut(params string[] saved) => !LeftOut.Among(Request(saved).Objects).Keeps(Stored(saved[0]));
}
