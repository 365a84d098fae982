using Daytwo.Crds;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Unit.Tests.Operator.Hosts;

/// <summary>Decisions wait for an object that cannot be read. It is neither absent, nor finished, nor well.</summary>
public sealed class UnreadableObjectTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("", false)]
    [InlineData("\"daytwo.dev/abandoned\": \"true\"", true)]
    public async Task Task_runs_until_it_is_abandoned(string annotation, bool hasEnded)
    {
        var task = await Unreadable.Of(
            Kinds.HostTasks,
            $$"""
            {"metadata": {"name": "w1", "creationTimestamp": "2026-05-01T11:30:00Z", "annotations": { {{annotation}} } },
             "status": {"state": "Succeeded", "rewrite": {"left": 2147483648} } }
            """);

        var followed = TaskFollower.Follow(task, [await Host("w1")], hasTurn: false, Now);

        Assert.Equal(hasEnded ? TaskEnding.Failed : null, followed.End?.Kind);
        Assert.True(hasEnded ? followed.End!.Message.Contains("status.rewrite.left", StringComparison.Ordinal) : followed.WakeAt > Now);
    }

    [Fact]
    public async Task Upgrade_and_rotation_may_be_running()
    {
        const string Json = """{"metadata": {"name": "a"}, "status": {"conditions": 7}}""";
        var objects = new Operations
        {
            Upgrades = [await Unreadable.Of(Kinds.NodeUpgrades, Json)],
            Rotations = [await Unreadable.Of(Kinds.CertRotations, Json)],
        };

        Assert.Equal([true, true], objects.UnderWay(Now).Select(operation => operation.IsRunning));
    }

    [Fact]
    public async Task Only_a_Host_of_the_control_plane_makes_the_cluster_unknown()
    {
        var readable = new Host { Metadata = new() { Name = "c0" } };

        Assert.Null(HostFilter.Apply([readable, await Host("w1")], Described.Cluster("c0")).ClusterUnknown);
        Assert.Matches("^the Host c0 cannot be read", HostFilter.Apply([await Host("c0")], Described.Cluster("c0")).ClusterUnknown);
    }

    [Theory]
    [InlineData("c0", true), InlineData("w1", false)]
    public async Task Host_of_the_control_plane_may_report_a_restore(string unreadable, bool isHeld)
    {
        Host[] hosts = [await Host(unreadable), new() { Metadata = new() { Name = "c1" } }];

        var machines = HostFilter.Apply(hosts, Described.Cluster("c0", "c1")).All;

        Assert.Equal(isHeld, OperationGate.Idle.Decide(new GateRequest(OperationKind.Drill, "a"), machines, Now) is not null);
    }

    [Fact]
    public async Task Machine_whose_spec_cannot_be_read_may_be_paused_and_gets_no_work()
    {
        var host = await Unreadable.Of(
            Kinds.Hosts, """{"metadata": {"name": "w1"}, "spec": {"paused": 7}, "status": {"reportedAt": "2026-05-01T12:00:00Z"}}""");

        Assert.Equal("the Host w1 cannot be read, because of the value of spec.paused", host.Health(Now).Trouble);
    }

    private static Task<Host> Host(string name) =>
        Unreadable.Of(Kinds.Hosts, $$"""{"metadata": {"name": "{{name}}"}, "status": {"role": "Toaster"} }""");
}
