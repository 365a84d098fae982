using System.Reflection;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Provisioning;
using Daytwo.Cloud;

namespace Daytwo.Unit.Tests.Bootstrap.Provisioning;

public sealed class StoppedInstanceTests
{
    private readonly CloudScene _scene = new();

    [Fact]
    public async Task Stopped_worker_is_neither_replaced_nor_waited_for()
    {
        var plan = await RunWithStopped("w1");

        Assert.Empty(plan.Missing);
        Assert.Equal(["lb", "c0", "c1", "c2", "w0"], plan.Booting(_scene.Clock.GetUtcNow()));
    }

    [Fact]
    public async Task Stopped_controller_is_refused() => Assert.StartsWith(
        "c1 is stopped", (await Assert.ThrowsAsync<BootstrapException>(() => RunWithStopped("c1"))).Message, StringComparison.Ordinal);

    private async Task<InstancePlan> RunWithStopped(string machine)
    {
        await _scene.Creation().Run(default);
        var cloud = DispatchProxy.Create<ICloud, StoppingCloud>();
        (((StoppingCloud)cloud).Real, ((StoppingCloud)cloud).Name) = (_scene.Model, "prod-" + machine);
        return await new InstanceCreation(_scene.Spec, cloud, _scene.Model.Network, _scene.Clock, (_, _) => { }).Run(default);
    }

    /// <summary>The model of EC2 cannot stop instances, so this lists one as stopped.</summary>
    public class StoppingCloud : DispatchProxy
    {
        public ICloud? Real { get; set; }

        public string Name { get; set; } = "";

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            var result = targetMethod!.Invoke(Real, args);
            return result is Task<IReadOnlyList<Instance>> listed ? Stop(listed) : result;
        }

        private async Task<IReadOnlyList<Instance>> Stop(Task<IReadOnlyList<Instance>> listed) =>
            [.. (await listed).Select(one => one.Tags["Name"] == Name ? one with { State = InstanceState.Stopped } : one)];
    }
}
