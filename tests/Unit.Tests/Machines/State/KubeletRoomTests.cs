using Daytwo.Agent.Procedures.State;
using Daytwo.AgentApi.State;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Unit.Tests.Machines.State;

public sealed class KubeletRoomTests
{
    private static readonly NodeLoad Load = new(
        new Dictionary<string, string> { ["cpu"] = "1800m", ["memory"] = "3Gi", ["pods"] = "110" },
        [Pod("a", "Running"), Pod("b", "Running"), Pod("job", "Succeeded")]);

    [Theory]
    [InlineData("--max-pods=2", null)]
    [InlineData("--max-pods=1", "kubelet takes 1 pods, and its Node has 2")]
    [InlineData("--pods-per-core=1", "kubelet takes 1 pods")]
    [InlineData("--reserved-cpus=0-1", "leaves 0m of cpu")]
    [InlineData("--eviction-hard=memory.available<10%", null)]
    [InlineData("--eviction-hard=memory.available<50%", "leaves 1636Mi of memory")]
    [InlineData("--system-reserved=cpu=900m", null)]
    [InlineData("--system-reserved=cpu=901m", "leaves 999m of cpu to pods, and those of its Node request 1000m")]
    [InlineData("--kube-reserved=cpu=1m,memory=900Ti", "leaves 0Mi of memory")]
    [InlineData("--eviction-hard=memory.available<1124Mi", null)]
    [InlineData("--eviction-hard=memory.available<2Gi", "leaves 1124Mi of memory to pods, and those of its Node request 2048Mi")]
    public void Flag_that_takes_the_room_of_running_pods_is_refused(string flag, string? expected)
    {
        var edit = new HostChange(ChangeKind.WriteFile, "kubelet.service") { Before = "", After = $"  {flag} \\" };

        var objection = new KubeletRoom(edit, name => name == "systemReserved.cpu" ? "100m" : null).Objection(Load);

        Assert.Equal(expected is null, objection is null);
        Assert.Contains(expected ?? "", objection ?? "", StringComparison.Ordinal);
    }

    [Fact]
    public void Pods_that_have_ended_are_named_unless_they_have_finished_their_work()
    {
        Assert.Null(Load.LossUntil(Load with { Pods = [Pod("a", "Succeeded"), Pod("b", "Running")] }));
        Assert.Equal(
            "These of its pods have ended meanwhile: default/b (no controller starts it again)",
            Load.LossUntil(Load with { Pods = [Pod("a", "Running")] }));
    }

    private static PlacedPod Pod(string name, string phase)
    {
        var requests = new Dictionary<string, string> { ["cpu"] = "500m", ["memory"] = "1Gi" };
        return new PlacedPod
        {
            Metadata = new ObjectMeta { Name = name, Namespace = "default", Uid = name },
            Spec = new PlacedPodSpec { Containers = [new PodContainer { Resources = new PodResources { Requests = requests } }] },
            Status = new PodStatus { Phase = phase },
        };
    }
}
