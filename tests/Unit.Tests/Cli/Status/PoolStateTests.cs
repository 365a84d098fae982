using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Objects;
using Daytwo.Status;

namespace Daytwo.Unit.Tests.Cli.Status;

public sealed class PoolStateTests
{
    private static readonly NodePool Pool = new()
    {
        Metadata = new ObjectMeta { Name = "general" },
        Status = new NodePoolStatus { Conditions = [new Condition { Type = "Ready", Status = "False", Message = "default/web cannot be scheduled" }] },
    };

    [Fact]
    public void Pool_that_cannot_help_needs_a_person() => Assert.Equal("default/web cannot be scheduled", PoolState.Of(Pool).Problem);

    [Fact]
    public void Paused_pool_does_not() => Assert.Null(PoolState.Of(Pool with { Spec = new NodePoolSpec { Paused = true } }).Problem);
}
