using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.NodePools.Pools;

namespace Daytwo.Unit.Tests.Operator.NodePools;

public sealed class RecentWorkersTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Worker_that_came_and_went_is_noted_with_the_reasons()
    {
        var worker = Worker("w", 0);

        var recent = RecentWorkers.Of(null, [worker], [(worker, "it had no pods")], Now.AddHours(1));

        Assert.Equal(
            ["w Launched: m7i.large in eu-central-1a for $0.1 per hour, for 2 pods", "w Ended: it had no pods"],
            recent!.Select(change => $"{change.Name} {change.Type}: {change.Reason}"));
    }

    [Fact]
    public void Deciding_again_changes_nothing_however_many_workers_there_are()
    {
        NodeClaim[] workers = [.. Enumerable.Range(0, 30).Select(index => Worker($"w{index}", index))];

        var once = RecentWorkers.Of(null, workers, [(workers[0], "it had no pods")], Now.AddHours(1));
        var twice = RecentWorkers.Of(once, workers, [(workers[0], "it had no pods")], Now.AddHours(2));

        Assert.Equal(WorkerChange.Most, once!.Count);
        Assert.Equal(once, twice);
        Assert.Equal(["w21", "w0"], [once[0].Name, once[^1].Name]);
    }

    private static NodeClaim Worker(string name, int minute) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Spec = new NodeClaimSpec { Pool = "general", Pods = ["1", "2"] },
        Status = new NodeClaimStatus
        {
            LaunchedAt = Now.AddMinutes(minute),
            Attempt = new InstanceAttempt { Offering = new ClaimedOffering { Type = "m7i.large", Zone = "eu-central-1a", PricePerHour = "0.1" } },
        },
    };
}
