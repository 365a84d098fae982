using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Unit.Tests.Rules.Webhooks;

public sealed class WebhookReachTests
{
    [Fact]
    public void All_have_reached_the_webhooks_once_every_apiserver_was_seen_to()
    {
        var first = WebhookReach.After(null, ["a", "b"], reached: ["a"], lost: []);
        Assert.False(first.ByAll);
        Assert.False(WebhookReach.After(null, [], [], []).ByAll);

        Assert.True(WebhookReach.After(first, ["a", "b"], reached: ["b"], lost: []).ByAll);
    }

    [Fact]
    public void What_was_proven_stays_while_nobody_answers_and_while_an_apiserver_is_away()
    {
        var proven = new WebhookReach(["a", "b"], ByAll: true);

        Assert.True(WebhookReach.After(proven, ["a", "b"], reached: [], lost: []).ByAll);
        var alone = WebhookReach.After(proven, ["a"], reached: ["a"], lost: []);
        Assert.True(WebhookReach.After(alone, ["a", "b"], reached: [], lost: []).ByAll);
    }

    [Fact]
    public void Apiserver_that_is_new_or_lost_its_way_counts_as_one_that_never_reached_them()
    {
        var proven = new WebhookReach(["a", "b"], ByAll: true);

        Assert.False(WebhookReach.After(proven, ["a", "b", "c"], reached: ["a"], lost: []).ByAll);
        Assert.False(WebhookReach.After(proven, ["a", "b"], reached: ["a"], lost: ["b"]).ByAll);
    }

    [Fact]
    public void Lease_says_the_same_when_it_is_read_back()
    {
        var reach = WebhookReach.After(null, ["10.0.0.2:6443", "[fd00::1]:6443"], ["[fd00::1]:6443", "10.0.0.2:6443"], []);

        var read = WebhookReach.Of(
            new Lease
            {
                Metadata = new ObjectMeta { Name = WebhookReach.LeaseName, Annotations = reach.ToAnnotations() },
            });

        Assert.True(reach.IsSame(read));
        Assert.Null(WebhookReach.Of(new Lease { Metadata = new ObjectMeta { Name = "another", Annotations = reach.ToAnnotations() } }));
    }
}
