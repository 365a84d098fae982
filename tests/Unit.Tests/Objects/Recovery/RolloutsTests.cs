using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class RolloutsTests
{
    private const string Midway = "status: {currentRevision: r1, updateRevision: r2}";
    private const string Done = "status: {currentRevision: r2, updateRevision: r2}";
    private const string OnDelete = "spec: {updateStrategy: {type: OnDelete}}, ";
    private const string Revision = "ReplicaSet r1 of Deployment web";
    private const string OfHook = "metadata: {managedFields: [{manager: helm}], annotations: {helm.sh/hook: pre-delete}}";

    [Theory]
    [InlineData("StatefulSet a | " + OnDelete + Midway, "r1")]
    [InlineData("StatefulSet a | spec: {updateStrategy: {rollingUpdate: {partition: 1}}}, " + Midway, "r1")]
    [InlineData("StatefulSet a | spec: {updateStrategy: {rollingUpdate: {partition: 0}}}, " + Midway, null)]
    [InlineData("StatefulSet a | " + OnDelete + Done, null)]
    [InlineData("StatefulSet a | " + OnDelete + "status: {updateRevision: r2}", null)]
    [InlineData("DaemonSet a | " + OnDelete + Midway, null)]
    public void Only_a_stateful_set_that_stops_midway_holds_a_revision(string saved, string? held) =>
        Assert.Equal(held, Rollouts.HeldRevision(Saved(saved)));

    [Theory]
    [InlineData("{}", "my-db-0", true)]
    [InlineData("{}", "db-x", false)]
    [InlineData("{updateStrategy: {type: OnDelete}}", "db-0", false)]
    [InlineData("{updateStrategy: {rollingUpdate: {partition: 2}}}", "db-1", false)]
    [InlineData("{updateStrategy: {rollingUpdate: {partition: 2}}}", "db-2", true)]
    [InlineData("{ordinals: {start: 5}, updateStrategy: {rollingUpdate: {partition: 2}}}", "db-6", false)]
    [InlineData("{ordinals: {start: 5}, updateStrategy: {rollingUpdate: {partition: 2}}}", "db-7", true)]
    public void Rollout_replaces_the_pods_from_its_partition_on(string spec, string pod, bool isReplaced)
    {
        var step = Step(Request($"Pod {pod} of StatefulSet db", $"StatefulSet db | spec: {spec}, {Midway}"));

        Assert.Equal((RecoveryAction.Create, Key("StatefulSet db"), isReplaced), (step.Action, step.RolloutOwner, step.AwaitsRollout));
    }

    [Theory]
    [InlineData("{}", 10, 0, true)]
    [InlineData("{}", 11, 0, false)]
    [InlineData("{revisionHistoryLimit: 0}", 0, 0, true)]
    [InlineData("{revisionHistoryLimit: 0}", 1, 0, false)]
    [InlineData("{revisionHistoryLimit: 0}", 1, 1, true)]
    public void Revision_comes_back_within_the_limit_or_while_it_has_pods(string spec, int newer, int replicas, bool comesBack)
    {
        var later = Enumerable.Range(2, newer).Select(number => $"ReplicaSet r{number} of Deployment web | {Numbered(number)}");

        var step = Step(Request([$"{Revision} | spec: {{replicas: {replicas}}}", "Deployment web | spec: " + spec, .. later]));

        Assert.Equal(comesBack ? RecoveryAction.Create : RecoveryAction.LeaveOut, step.Action);
    }

    [Theory]
    [InlineData("{type: OnDelete}", "Secret none", true)]
    [InlineData("{}", "Secret none", false)]
    [InlineData("{}", "Pod db-0 of StatefulSet db | metadata: {labels: {controller-revision-hash: r1}}", true)]
    [InlineData("{}", "Pod db-0 of StatefulSet db | metadata: {labels: {controller-revision-hash: r2}}", false)]
    public void Revision_beyond_the_limit_comes_back_if_it_is_held_or_a_pod_has_it(string strategy, string other, bool comesBack)
    {
        var request = Request(
            "ControllerRevision r1 of StatefulSet db | revision: 1",
            "ControllerRevision r2 of StatefulSet db | revision: 2",
            $"StatefulSet db | spec: {{revisionHistoryLimit: 0, updateStrategy: {strategy}}}, {Midway}",
            other);

        Assert.Equal(comesBack, Step(request).IsDue);
    }

    [Theory]
    [InlineData("Deployment", "replicas: 2", "{replicas: 3, updatedReplicas: 2, availableReplicas: 2}", true)]
    [InlineData("Deployment", "replicas: 2", "{replicas: 2, updatedReplicas: 1, availableReplicas: 2}", true)]
    [InlineData("Deployment", "replicas: 2, paused: true", "{}", false)]
    [InlineData("Deployment", "replicas: 0", "{}", false)]
    [InlineData("StatefulSet", "replicas: 2", "{}", false)]
    public void Only_a_deployment_that_is_rolling_keeps_revisions_beyond_its_limit(string kind, string spec, string status, bool keeps)
    {
        var owner = $"{kind} web | spec: {{revisionHistoryLimit: 0, {spec}}}, status: {status}";

        var step = Step(Request($"ReplicaSet r1 of {kind} web", $"ReplicaSet r2 of {kind} web | {Numbered(2)}", owner));

        Assert.Equal((keeps, keeps), (step.IsDue, step.AwaitsRollout));
    }

    [Theory]
    [InlineData("", "", "", RecoveryAction.Create)]
    [InlineData("", "Deployment web", "", RecoveryAction.LeaveOut)]
    [InlineData("", "Deployment web", Revision, RecoveryAction.LeaveOut)]
    [InlineData("", "Deployment web", Revision + " | " + Unfinished, RecoveryAction.Finish)]
    [InlineData("", "Namespace shop | " + Deleting, "", RecoveryAction.LeaveOut)]
    [InlineData(OfHook, "", "", RecoveryAction.LeaveOut)]
    public void Revision_comes_only_with_its_workload_or_to_be_finished(string saved, string live, string own, RecoveryAction expected) =>
        Assert.Equal(expected, Step(Request(Revision, "Deployment web | " + saved), live, own).Action);

    [Fact]
    public void Revision_of_a_kind_that_is_not_served_is_impossible() =>
        Assert.Equal(RecoveryAction.Impossible, Step(Request(Revision, "Deployment web"), Without("ReplicaSet")).Action);

    [Theory]
    [InlineData(false, RecoveryAction.LeaveOut)]
    [InlineData(true, RecoveryAction.Create)]
    public void Copy_has_revisions_of_a_custom_workload_only_when_it_has_that(bool start, RecoveryAction expected) =>
        Assert.Equal(expected, Step(Copy("ReplicaSet r1 of Coupon web", "Coupon web") with { Start = start }).Action);

    [Theory]
    [InlineData("ReplicaSet", "metadata.annotations spec.minReadySeconds spec.replicas")]
    [InlineData("ControllerRevision", "")]
    public void Only_a_replica_set_may_be_changed_by_its_controller(string kind, string fields) =>
        Assert.Equal(fields, Fields(Step(Request($"{kind} r1 of Deployment web", "Deployment web")).Announced));

    [Fact]
    public void Other_objects_of_a_workload_are_no_part_of_its_rollout() =>
        Assert.Null(Step(Request("Secret a of Deployment web", "Deployment web")).RolloutOwner);

    [Theory]
    [InlineData("DaemonSet a | " + OnDelete + "status: {updatedNumberScheduled: 1, currentNumberScheduled: 2}", 1)]
    [InlineData("DaemonSet a | " + OnDelete + "status: {currentNumberScheduled: 1}", 1)]
    [InlineData("DaemonSet a | " + OnDelete + "status: {updatedNumberScheduled: 2, currentNumberScheduled: 2}", 0)]
    [InlineData("DaemonSet a | status: {updatedNumberScheduled: 1, currentNumberScheduled: 2}", 0)]
    [InlineData("StatefulSet a | " + OnDelete + "status: {currentNumberScheduled: 1}", 0)]
    public void Plan_warns_of_a_daemon_set_whose_held_rollout_will_complete(string saved, int notes) =>
        Assert.Equal(notes, Step(Request(saved)).Notes.Count);

    private static string Numbered(int number) => $"metadata: {{annotations: {{deployment.kubernetes.io/revision: '{number}'}}}}";

    private static LiveState Without(string kind) =>
        Cluster() with { Catalog = new([.. BuiltIn.Catalog.Resources.Where(one => one.Type.Kind != kind)], []) };
}
