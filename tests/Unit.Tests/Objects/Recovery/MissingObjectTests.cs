using Daytwo.Blockers;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class MissingObjectTests
{
    private const string Volume = "PersistentVolume pv-1", Claim = "PersistentVolumeClaim data";
    private const string Record = "Secret sh.helm.release.v1.web.v1 | ";

    [Theory]
    [InlineData("Secret a", "Secret copy/a")]
    [InlineData("Namespace shop", "Namespace copy")]
    [InlineData("ClusterRole a", "ClusterRole a")]
    public void Copy_moves_a_namespace_and_its_content_only(string saved, string target) =>
        Assert.Equal(Key(target), RecoveryPlanner.Target(Key(saved), "copy"));

    [Fact]
    public void Name_of_the_original_means_a_recovery_in_place() =>
        Assert.Equal(RecoveryAction.Create, Step(Request("Ingress a") with { Into = "shop" }).Action);

    [Theory]
    [InlineData("", "", RecoveryAction.Create)]
    [InlineData(Volume, "", null)]
    [InlineData("", Claim, null)]
    [InlineData(Volume + " | " + Unfinished, Claim, RecoveryAction.Finish)]
    public void Volume_comes_with_its_claim_only_when_both_are_gone(string volume, string claim, RecoveryAction? expected)
    {
        var request = Request(Volume) with { Attendants = new Dictionary<ObjectKey, ObjectKey> { [Key(Volume)] = Key(Claim) } };

        var step = RecoveryPlanner.Plan(request, Cluster(volume, claim)).Steps.SingleOrDefault();

        Assert.Equal(expected, step?.Action);
        Assert.Equal(expected is null ? "" : "spec.claimRef", Fields(step?.Announced ?? []));
    }

    [Theory]
    [InlineData("Namespace shop", "{daytwo.dev/recovering: mark}")]
    [InlineData("Namespace blog", "null")]
    [InlineData("Secret shop", "null")]
    public void Only_a_namespace_that_has_a_mark_is_created_with_it(string saved, string annotations)
    {
        var request = Request(saved) with { Marks = new Dictionary<string, string> { ["shop"] = "mark" } };

        AssertJson(annotations, At(Step(request).Body, "metadata.annotations"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("CertificateSigningRequest a | " + Unfinished)]
    public void Request_for_a_certificate_has_one_note_for_its_approval_or_else_for_being_finished(string live) =>
        Assert.Single(Step(Request("CertificateSigningRequest a"), live).Notes);

    [Theory]
    [InlineData("apps/v1beta2/Deployment", "apps/v1", "apiVersion")]
    [InlineData("autoscaling/v1/HorizontalPodAutoscaler", "autoscaling/v1", "")]
    [InlineData("autoscaling/v2/HorizontalPodAutoscaler", "autoscaling/v2", "")]
    public void Object_is_sent_in_its_own_version_while_that_is_served(string kind, string version, string announced)
    {
        var step = Step(Request(kind + " a"));

        Assert.Equal((version, version, announced), (step.Type!.ApiVersion, step.Body.Text("apiVersion"), Fields(step.Announced)));
    }

    [Fact]
    public void Version_that_is_gone_gives_way_to_the_preferred_one() => Assert.Equal(
        BuiltIn.Catalog.FindByName("horizontalpodautoscalers")!.Type, Cluster().Served("autoscaling/v0", "HorizontalPodAutoscaler"));

    [Theory]
    [InlineData("example.com/v1", "stale")]
    [InlineData("shop.example.com/v1", "crd/gifts.example.com")]
    public void Kind_whose_group_does_not_answer_is_not_called_undefined(string groupVersion, string named)
    {
        var problem = Blocker.On(groupVersion, "stale");

        var step = Step(Request("example.com/v1/Gift a"), Cluster() with { Catalog = BuiltIn.Catalog with { Problems = [problem] } });

        Assert.Equal(RecoveryAction.Impossible, step.Action);
        AssertNote(named, step.Notes);
    }

    [Fact]
    public void Object_that_is_still_being_deleted_names_its_finalizers() => AssertNote(
        "a/x", Step(Request("Secret a"), "Secret a | metadata: {deletionTimestamp: '2026-01-02T03:04:05Z', finalizers: [a/x]}").Notes);

    [Theory]
    [InlineData("Secret other", "Deployment web", true, "new-web")]
    [InlineData("Secret other", "Deployment web | " + Deleting, false, null)]
    [InlineData("Secret other", "Deployment blog/web", false, null)]
    [InlineData("Deployment web", "", true, null)]
    [InlineData("Deployment web", "Deployment web | " + Deleting, true, null)]
    public void Owner_is_named_only_if_it_exists_or_comes_back(string saved, string live, bool isNamed, string? uid)
    {
        var plan = RecoveryPlanner.Plan(Request("Secret a for Deployment web", saved), Cluster(live));

        Assert.Equal(isNamed, plan.Steps[0].Body.Map("metadata").Items("ownerReferences").Any());
        Assert.Equal(uid, plan.Uids.GetValueOrDefault("web"));
        AssertAnnounced(plan.Steps[0]);
    }

    [Theory]
    [InlineData("Deployment web", true)]
    [InlineData("Secret other", false)]
    public void Revision_stays_an_owner_only_if_its_rollout_brings_it_back(string saved, bool isNamed)
    {
        var step = Step(Request("Secret a for ReplicaSet r1", "ReplicaSet r1 of Deployment web", saved));

        Assert.Equal(isNamed, step.Body.Map("metadata").Items("ownerReferences").Any());
    }

    [Fact]
    public void Owner_that_cannot_be_read_is_not_called_gone()
    {
        var request = Request("Secret a for Node w1");

        var unread = Step(request, Cluster() with { Unread = new Dictionary<ObjectKey, string> { [Key("Node w1")] = "refused" } });

        Assert.NotEqual(Assert.Single(Step(request).Notes), Assert.Single(unread.Notes));
    }

    [Fact]
    public void Object_without_a_uid_is_the_controller_of_nothing() => Assert.Null(
        Step(Request("Pod a", "StatefulSet db | metadata: {uid: ''}, status: {currentRevision: r1, updateRevision: r2}")).RolloutOwner);

    [Theory]
    [InlineData("Job owner", "Pod a", "", true)]
    [InlineData("Job owner", "Pod a", "Job owner", false)]
    [InlineData("Job owner", "Pod a of Job other", "", false)]
    [InlineData("Job owner", "Pod a | status: {phase: Succeeded}", "", false)]
    [InlineData("Job owner", "Pod a | status: {phase: Failed}", "", false)]
    [InlineData("Job owner | spec: {manualSelector: true}", "Pod a", "", false)]
    [InlineData("Job owner | status: {conditions: [{type: Failed, status: 'True'}]}", "Pod a", "", false)]
    [InlineData("DaemonSet owner", "Pod a", "", false)]
    public void Person_is_told_only_of_a_pod_whose_work_a_new_job_would_repeat(string owner, string pod, string job, bool isTold)
    {
        var step = Step(Request($"Pod a of {owner.Split(' ')[0]} owner", owner), pod, job);

        Assert.Equal((isTold ? RecoveryAction.Keep : RecoveryAction.LeaveOut, isTold), (step.Action, step.FollowUp is not null));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Rollback_is_advised_only_for_a_record_that_is_written(bool exists)
    {
        const string Deployed = "metadata: {labels: {status: deployed}}";

        var step = Step(Request(Record + Deployed), "Secret sh.helm.release.v1.web.v2 | " + Deployed, exists ? Record + Deployed : "");

        Assert.Equal(exists, step.FollowUp is null);
    }

    [Theory]
    [InlineData("StatefulSet a | ", "spec: {replicas: 0}", "spec.replicas")]
    [InlineData("StatefulSet a | ", "spec: {replicas: 0}", "--at 9")]
    [InlineData("StatefulSet a | ", "metadata: {labels: {a: b}}, status: {replicas: 0}", null)]
    [InlineData(Record, "metadata: {labels: {status: uninstalling}}, data: {a: b}", null)]
    public void Plan_names_the_content_that_a_teardown_had_changed(string saved, string later, string? named)
    {
        var passedOver = new Dictionary<ObjectKey, SavedObject> { [Key(saved)] = Stored(saved + later) with { Revision = 9 } };

        AssertNote(named, Step(Request(saved) with { PassedOver = passedOver }).Notes);
    }

    [Theory]
    [InlineData("PersistentVolumeClaim a | spec: {storageClassName: gold, volumeName: pv-1}", "Secret other")]
    [InlineData("RoleBinding a | roleRef: {kind: Role, name: gold}", "Secret other")]
    [InlineData("ReplicaSet a of Deployment web | spec: {template: {spec: {priorityClassName: gold}}}", "Deployment web")]
    public void Absent_class_or_role_is_not_named_where_it_does_not_matter(string saved, string other)
    {
        HashSet<ObjectKey> absent = [Key("StorageClass gold"), Key("ClusterRole gold"), Key("PriorityClass gold")];

        var step = Step(Request(saved, other), Cluster("PersistentVolume pv-1") with { AbsentReferences = absent });

        Assert.Equal(RecoveryAction.Create, step.Action);
        Assert.DoesNotContain(step.Notes, note => note.Contains("gold", StringComparison.Ordinal));
    }

    [Fact]
    public void Reference_needs_a_name_and_is_of_the_whole_cluster()
    {
        var reference = Assert.Single(ClusterReference.In(Saved("Pod a | spec: {runtimeClassName: gold}")));

        Assert.Equal(TypeOf(Saved("RuntimeClass gold")), reference.Type);
    }
}
