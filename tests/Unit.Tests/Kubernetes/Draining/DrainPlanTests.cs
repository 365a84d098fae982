using System.Text.Json;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Unit.Tests.Kubernetes.Draining;

public sealed class DrainPlanTests
{
    private static readonly PlacedPod Web = PodOf("web", "ReplicaSet");
    private static readonly PlacedPod Db = PodOf("db", "StatefulSet");

    [Fact]
    public void Daemons_the_nodes_own_pods_and_those_that_have_ended_stay()
    {
        var ended = PodOf("job", "Job") with { Status = new PodStatus { Phase = "Succeeded" } };

        var plan = DrainPlan.Of([Web, PodOf("log", "DaemonSet"), PodOf("static", "Node"), ended], new DrainPolicy());

        Assert.Equal([Web], plan.Leaving);
        Assert.Equal([Web], plan.Next);
    }

    [Fact]
    public void Successor_that_comes_back_stays_and_a_newcomer_of_another_controller_leaves()
    {
        var successor = Web with { Metadata = Web.Metadata with { Uid = "later" } };
        var (alone, otherAlone) = (PodOf("shell", null), PodOf("debug", null));

        var left = new FirstPods([Web, alone]).WithoutSuccessors([Web, successor, Db, otherAlone]);

        Assert.Equal([Web, Db, otherAlone], left);
    }

    [Fact]
    public void Pod_that_arrives_during_the_drain_is_evicted_once()
    {
        var first = new FirstPods([]);

        Assert.Equal([Web], first.WithoutSuccessors([Web]));
        Assert.Empty(first.WithoutSuccessors([Web with { Metadata = Web.Metadata with { Uid = "later" } }]));
    }

    [Fact]
    public void Pods_that_leave_together_share_their_grace_period_and_later_ones_add_theirs()
    {
        PlacedPod[] pods = [Web, Db with { Spec = new PlacedPodSpec { TerminationGracePeriodSeconds = 120 } }, PodOf("log", "DaemonSet")];

        Assert.Equal(120, DrainPlan.Of(pods, new DrainPolicy()).GraceSeconds);
        Assert.Equal(150, DrainPlan.Of(pods, new DrainPolicy { Rules = [Rule("db", DrainAction.Evict, 10)] }).GraceSeconds);
        Assert.Equal(30, DrainPlan.Of(pods, new DrainPolicy { Rules = [Rule("db", DrainAction.Stay, 0)] }).GraceSeconds);
    }

    [Fact]
    public void Own_pods_count_with_seconds_instead_of_their_grace_period()
    {
        var labels = new Dictionary<string, string> { ["app.kubernetes.io/name"] = "daytwo" };
        var own = Web with { Metadata = Web.Metadata with { Namespace = "daytwo-system", Labels = labels } };

        Assert.Equal(5, DrainPlan.Of([own], new DrainPolicy()).GraceSeconds);
        Assert.Equal(30, DrainPlan.Of([own, Db], new DrainPolicy()).GraceSeconds);
    }

    [Fact]
    public void Pods_leave_in_the_order_of_their_rules()
    {
        var policy = new DrainPolicy { Rules = [Rule("db", DrainAction.Evict, 10)] };
        var leaving = Web with { Metadata = Web.Metadata with { DeletionTimestamp = DateTimeOffset.UnixEpoch } };

        Assert.Equal([Web], DrainPlan.Of([Db, Web], policy).Next);
        Assert.Empty(DrainPlan.Of([Db, leaving], policy).Next);
        Assert.Equal([Db], DrainPlan.Of([Db], policy).Next);
    }

    [Fact]
    public void Some_pods_may_stay_and_others_end_by_themselves()
    {
        var policy = new DrainPolicy { Rules = [Rule("db", DrainAction.Stay, 0), Rule("web", DrainAction.Wait, 0)] };

        var plan = DrainPlan.Of([Db, Web], policy);

        Assert.Equal([Web], plan.Leaving);
        Assert.Empty(plan.Next);
    }

    [Fact]
    public void Rules_can_name_namespaces_and_the_first_one_counts()
    {
        var policy = new DrainPolicy
        {
            Rules = [new DrainRule(["other"], null, DrainAction.Stay, 0), new DrainRule(["default"], null, DrainAction.Wait, 0), Rule("web", DrainAction.Evict, 0)],
        };

        Assert.Empty(DrainPlan.Of([Web], policy).Next);
    }

    [Fact]
    public void Pods_that_would_be_lost_keep_the_node()
    {
        var alone = PodOf("alone", null);
        var data = new PodVolume { EmptyDir = new EmptyDirVolume() };
        var cache = Web with { Spec = new PlacedPodSpec { Volumes = [new PodVolume(), data] } };

        Assert.Equal("no controller would start default/alone again elsewhere: delete them, or force", Objection(new DrainPolicy(), alone));
        Assert.StartsWith("default/web would lose", Objection(new DrainPolicy { Force = true }, cache), StringComparison.Ordinal);
        Assert.Null(Objection(new DrainPolicy { Force = true, DeleteLocalData = true }, alone, cache));
    }

    [Theory]
    [InlineData("{}", "{}", true)]
    [InlineData("""{"medium": "", "sizeLimit": "1Gi"}""", "{}", true)]
    [InlineData("""{"medium": "Memory"}""", "{}", false)]
    [InlineData("""{"medium": "HugePages-2Mi"}""", "{}", false)]
    [InlineData("{}", """{"annotations": {"cluster-autoscaler.kubernetes.io/safe-to-evict": "true"}}""", false)]
    [InlineData("{}", """{"annotations": {"cluster-autoscaler.kubernetes.io/safe-to-evict": "false"}}""", true)]
    [InlineData("{}", """{"namespace": "daytwo-system", "labels": {"app.kubernetes.io/name": "daytwo"}}""", false)]
    [InlineData("{}", """{"namespace": "shop", "labels": {"app.kubernetes.io/name": "daytwo"}}""", true)]
    [InlineData("{}", """{"namespace": "kube-system", "labels": {"k8s-app": "metrics-server"}}""", true)]
    public void Local_data_on_disk_is_kept_by_default(string emptyDir, string metadata, bool isKept)
    {
        var json = $$"""{"metadata": {{metadata}}, "spec": {"volumes": [{"name": "a", "emptyDir": {{emptyDir}} }]} }""";
        var pod = JsonSerializer.Deserialize(json, KubernetesJson.Default.PlacedPod)!;

        var plan = DrainPlan.Of([pod], new DrainPolicy { Force = true });

        Assert.Equal(isKept ? (1, 0, 0) : (0, 1, 1), (plan.WithData.Count, plan.Next.Count, plan.Deletable.Count));
    }

    [Fact]
    public void Timeout_does_not_delete_the_local_data_of_a_pod_that_is_waited_for()
    {
        var job = Db with { Spec = new PlacedPodSpec { Volumes = [new PodVolume { EmptyDir = new EmptyDirVolume() }] } };
        var policy = new DrainPolicy { Rules = [Rule("db", DrainAction.Wait, 0)] };

        Assert.Equal([Web], DrainPlan.Of([job, Web], policy).Deletable);
        Assert.Equal([job, Web], DrainPlan.Of([job, Web], policy with { DeleteLocalData = true }).Deletable);
    }

    [Theory]
    [InlineData(3, 2, 3, 1, EvictionOutlook.Allowed, null)]
    [InlineData(3, 2, 2, 0, EvictionOutlook.Delayed, "PodDisruptionBudget default/db allows no eviction now: 2 pods are healthy, and 2 must be")]
    [InlineData(1, 1, 1, 0, EvictionOutlook.Blocked, "PodDisruptionBudget default/db never allows its eviction: 1 of 1 pods must be available. Loosen it, or give StatefulSet db more replicas")]
    public void Budgets_say_whether_a_pod_leaves(int pods, int needed, int healthy, int allowed, EvictionOutlook outlook, string? reason)
    {
        var budget = Budget("db", new PodDisruptionBudgetStatus
        {
            ExpectedPods = pods,
            DesiredHealthy = needed,
            CurrentHealthy = healthy,
            DisruptionsAllowed = allowed,
        });

        var forecast = Assert.Single(DrainForecast.Of(DrainPlan.Of([Db], new DrainPolicy()), [budget, Budget("web", new PodDisruptionBudgetStatus())]));

        Assert.Equal((outlook, reason), (forecast.Outlook, forecast.Reason));
    }

    [Theory]
    [InlineData("AlwaysAllow", false, EvictionOutlook.Allowed)]
    [InlineData("AlwaysAllow", true, EvictionOutlook.Blocked)]
    [InlineData("IfHealthyBudget", false, EvictionOutlook.Blocked)]
    public void Pod_that_never_became_ready_leaves_where_its_budget_says_so(string policy, bool ready, EvictionOutlook outlook)
    {
        var budget = Budget("db", new PodDisruptionBudgetStatus { ExpectedPods = 1, DesiredHealthy = 1 });
        budget = budget with { Spec = budget.Spec! with { UnhealthyPodEvictionPolicy = policy } };
        var pod = Db with { Status = new PodStatus { Phase = "Running", Ready = ready } };

        Assert.Equal(outlook, Assert.Single(DrainForecast.Of(DrainPlan.Of([pod], new DrainPolicy()), [budget])).Outlook);
    }

    /// <summary>Kubernetes answers 500 to the eviction.</summary>
    [Fact]
    public void Two_budgets_for_one_pod_keep_it_forever()
    {
        var free = new PodDisruptionBudgetStatus { ExpectedPods = 3, DesiredHealthy = 1, CurrentHealthy = 3, DisruptionsAllowed = 2 };

        var forecast = Assert.Single(DrainForecast.Of(DrainPlan.Of([Db], new DrainPolicy()), [Budget("db", free), Budget("db", free)]));

        Assert.Equal(EvictionOutlook.Blocked, forecast.Outlook);
    }

    [Theory]
    [InlineData(true, 1, EvictionOutlook.Delayed, "is blocked by the finalizer example.com/hold")]
    [InlineData(true, 60, EvictionOutlook.Blocked, "is blocked by the finalizer example.com/hold")]
    [InlineData(false, 1, EvictionOutlook.Allowed, null)]
    [InlineData(false, 60, EvictionOutlook.Blocked, "its kubelet has not confirmed that")]
    public void Pod_that_was_deleted_and_stays_is_named_with_what_keeps_it(bool held, int minutes, EvictionOutlook outlook, string? reason)
    {
        var deleted = Db with
        {
            Metadata = Db.Metadata with { DeletionTimestamp = DateTimeOffset.UnixEpoch, Finalizers = held ? ["example.com/hold"] : null },
        };
        var plan = DrainPlan.Of([deleted], new DrainPolicy());

        var forecast = Assert.Single(DrainForecast.Of(plan, [], DateTimeOffset.UnixEpoch.AddMinutes(minutes)));

        Assert.Equal(outlook, forecast.Outlook);
        Assert.Contains(reason ?? "", forecast.Reason ?? "", StringComparison.Ordinal);
        Assert.Equal(held ? "default/db (deleted, and kept by the finalizer example.com/hold)" : "default/db", DrainedPods.Waiting(plan.Leaving));
    }

    [Fact]
    public void Budget_that_cannot_be_computed_keeps_its_pods_forever()
    {
        var budget = Budget("db", new PodDisruptionBudgetStatus
        {
            ExpectedPods = 2,
            DesiredHealthy = 1,
            Conditions = [new Condition { Type = "DisruptionAllowed", Status = "False", Reason = "SyncFailed", Message = "found no controller ref for pod \"db\"" }],
        });

        var forecast = Assert.Single(DrainForecast.Of(DrainPlan.Of([Db], new DrainPolicy()), [budget]));

        Assert.Equal(EvictionOutlook.Blocked, forecast.Outlook);
        Assert.Contains("default/db cannot be computed", forecast.Reason, StringComparison.Ordinal);
        Assert.Contains("found no controller ref for pod \"db\". Correct or delete it", forecast.Reason, StringComparison.Ordinal);
    }

    private static string? Objection(DrainPolicy policy, params PlacedPod[] pods) => DrainPlan.Of(pods, policy).Objection("force", "lose");

    private static DrainRule Rule(string app, DrainAction action, int order) =>
        new(null, new LabelSelector { MatchLabels = new Dictionary<string, string> { ["app"] = app } }, action, order);

    private static PodDisruptionBudget Budget(string app, PodDisruptionBudgetStatus status) => new()
    {
        Metadata = new ObjectMeta { Name = app, Namespace = "default" },
        Spec = new PodDisruptionBudgetSpec { Selector = new LabelSelector { MatchLabels = new Dictionary<string, string> { ["app"] = app } } },
        Status = status,
    };

    private static PlacedPod PodOf(string name, string? owner) => new()
    {
        Metadata = new ObjectMeta
        {
            Name = name,
            Uid = name,
            Namespace = "default",
            Labels = new Dictionary<string, string> { ["app"] = name },
            OwnerReferences = owner is null ? null : [new OwnerReference { Kind = owner, Name = name, Uid = name, Controller = true }],
        },
    };
}
