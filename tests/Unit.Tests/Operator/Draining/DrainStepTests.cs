using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Draining;
using Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

namespace Daytwo.Unit.Tests.Operator.Draining;

/// <summary>The pods have 600 seconds.</summary>
public sealed class DrainStepTests
{
    private static readonly PlacedPod Web = Given.PodOn("w0", "web");
    private static readonly PlacedPod Ending = Given.PodOn("w0", "ending").With("metadata: {deletionTimestamp: T}");
    private static readonly PlacedPod WithData = Given.PodOn("w0", "cache").With("spec: {volumes: [{name: data, emptyDir: {}}]}");

    [Theory]
    [InlineData(599, false, "evict web"), InlineData(600, false, "late")]
    [InlineData(599, true, "evict web"), InlineData(600, true, "delete web")]
    [InlineData(1499, true, "delete web"), InlineData(1500, true, "late")]
    public void Budgets_are_passed_over_only_with_consent_and_after_the_timeout(int seconds, bool mayDelete, string expected) =>
        Assert.Equal(expected, Next(new Drain([Web, Ending, WithData], null, []), seconds, mayDelete));

    [Theory, InlineData(0), InlineData(600)]
    public void Pods_that_end_already_or_have_local_data_are_waited_for(int seconds) =>
        Assert.Equal("wait 1", Next(new Drain([Ending, WithData], null, []), seconds, mayDelete: true));

    [Theory, InlineData(4, "wait 1"), InlineData(5, "evict web")]
    public void Refused_eviction_is_repeated_after_five_seconds(int ago, string expected) =>
        Assert.Equal(expected, Next(new Drain([Web], Given.Now.AddSeconds(-ago), ["budget"]), 10, mayDelete: false));

    [Fact]
    public void Next_look_counts_from_the_last_listing() =>
        Assert.Equal("wait 0", Next(new Drain([Ending], null, []) { ReadAt = Given.Now.AddSeconds(-1) }, 10, mayDelete: false));

    [Theory]
    [InlineData(1, null, "^1 pod .*shop/web$"), InlineData(2, null, "^2 pods .*shop/web, shop/ending$")]
    [InlineData(2, "budget", "^2 pods [^/]*budget$")]
    public void Message_counts_the_pods_and_names_the_refusals_or_else_the_pods(int count, string? refusal, string pattern)
    {
        var drain = new Drain(new[] { Web, Ending }[..count], null, refusal is null ? [] : [refusal]);
        var plan = DrainPlan.Of(drain.Pods, new DrainPolicy());

        var step = DrainStep.Of(drain, plan, TimeSpan.FromSeconds(600), DrainDeadline.Stop, Given.Now, Given.Now);

        Assert.Matches(pattern, step.Message);
    }

    [Fact]
    public void Objection_to_local_data_names_the_pods_and_the_field_that_consents() =>
        Assert.Matches("shop/cache.*spec.drain.deleteLocalData", LocalData.Objection("shop/cache"));

    private static string Next(Drain drain, int seconds, bool mayDelete)
    {
        var (plan, onTimeout) = (DrainPlan.Of(drain.Pods, new DrainPolicy()), mayDelete ? DrainDeadline.Delete : DrainDeadline.Stop);
        return DrainStep.Of(drain, plan, TimeSpan.FromSeconds(600), onTimeout, Given.Now.AddSeconds(-seconds), Given.Now) switch
        {
            DrainStep.Evict evict => $"evict {Assert.Single(evict.Pods).Metadata.Name}",
            DrainStep.Delete delete => $"delete {Assert.Single(delete.Pods).Metadata.Name}",
            DrainStep.Wait wait => $"wait {(wait.Until - Given.Now).Seconds}",
            _ => "late",
        };
    }
}
