using Daytwo.Status.Notifications;
using Daytwo.Unit.Tests.Cli.Status;

namespace Daytwo.Unit.Tests.Cli.Notifications;

public sealed class SilentMachineTests
{
    private NotificationDecision _last = new(Ledger.Empty, new Dictionary<ConcernKey, int>(), NeedsAnotherLook: false);

    [Fact]
    public void Fault_does_not_end_because_its_machine_falls_silent()
    {
        Assert.Equal(["kubelet"], OpenAfter("w0 kubelet Stopped"));
        Assert.Equal(["kubelet", "Silent"], OpenAfter("w0 heard 2m"));
        Assert.Empty(OpenAfter("w0 heard 1s"));
    }

    private string[] OpenAfter(string change)
    {
        var cluster = new StoryCluster();
        cluster.Apply(change);
        for (var look = 0; look < 10; look++)
        {
            _last = NotificationDecisions.Decide(_last.Ledger, _last.Changes, Look.Of(cluster.Objects, StoryCluster.Now), StoryCluster.Now);
        }

        return [.. _last.Ledger.Open.Select(concern => concern.Key.Reason)];
    }
}
