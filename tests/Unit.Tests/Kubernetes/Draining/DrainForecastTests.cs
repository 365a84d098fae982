using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using static Daytwo.Kubernetes.Draining.EvictionOutlook;

namespace Daytwo.Unit.Tests.Kubernetes.Draining;

public sealed class DrainForecastTests
{
    private static readonly PlacedPod Db = new() { Metadata = new() { Name = "db", OwnerReferences = [new() { Controller = true }] } };

    [Theory]
    [InlineData("Pending", 1, 1, 0, 1, Allowed), InlineData("Running", 3, 2, 2, 1, Allowed), InlineData("Running", 3, 2, 1, 1, Delayed)]
    [InlineData("Running", 0, 0, 0, 0, Delayed), InlineData("Running", 0, 0, 0, 1, Blocked)]
    public void Pod_that_is_not_ready_leaves_if_it_has_not_started_or_enough_others_are_healthy(
        string phase, int pods, int needed, int healthy, int counted, EvictionOutlook outlook)
    {
        var status = new PodDisruptionBudgetStatus { ExpectedPods = pods, DesiredHealthy = needed, CurrentHealthy = healthy };
        var budget = new PodDisruptionBudget { Spec = new() { Selector = new() }, Status = status with { ObservedGeneration = counted } };
        var plan = DrainPlan.Of([Db with { Status = new() { Phase = phase, Ready = false } }], new());
        Assert.Equal(outlook, DrainForecast.Of(plan, [budget]).Single().Outlook);
    }

    [Theory]
    [InlineData(null, Blocked), InlineData(300, Allowed), InlineData(301, Blocked)]
    public void Pods_that_would_be_lost_block_unless_they_were_deleted_just_now(int? deletedAgo, EvictionOutlook outlook)
    {
        var (now, data) = (DateTimeOffset.UnixEpoch, new PlacedPodSpec { Volumes = [new() { EmptyDir = new() }] });
        var metadata = Db.Metadata with { DeletionTimestamp = deletedAgo is { } seconds ? now.AddSeconds(-seconds) : null };
        PlacedPod[] pods = [new() { Metadata = metadata, Spec = data }, new() { Metadata = metadata with { OwnerReferences = null } }];
        Assert.Equal([outlook, outlook], DrainForecast.Of(DrainPlan.Of(pods, new()), [], now).Select(forecast => forecast.Outlook));
    }
}
