using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;

namespace Daytwo.Unit.Tests.Operator.Hosts;

public sealed class TaskFollowerTests
{
    private static readonly DateTimeOffset Now = new(2027, 1, 4, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(HostTaskState.Failed, 7, "Failed")]
    [InlineData(HostTaskState.Failed, 8, "Obsolete")]
    [InlineData(HostTaskState.Failed, 9, "Failed")]
    [InlineData(HostTaskState.Succeeded, 8, "Succeeded")]
    public void Task_that_was_refused_after_a_restore_is_no_failure(HostTaskState state, long machinesEpoch, string ending)
    {
        var task = new HostTask
        {
            Metadata = new ObjectMeta { Name = "w0", CreationTimestamp = Now },
            Spec = new HostTaskSpec { RestoreEpoch = 7 },
            Status = new HostTaskStatus { State = state },
        };
        var host = new Host
        {
            Metadata = new ObjectMeta { Name = "w0" },
            Status = new HostStatus { ReportedAt = Now, RestoreEpoch = machinesEpoch },
        };
        var controller = new Host
        {
            Metadata = new ObjectMeta { Name = "c0" },
            Status = new HostStatus { Role = HostRole.Controller, RestoreEpoch = 8 },
        };

        var followed = TaskFollower.Follow(task, [controller, host], hasTurn: true, Now);

        Assert.Equal(ending, followed.End?.Kind.ToString());
        Assert.IsType<MachineEffect.Clear>(followed.Effect);
    }

    [Theory]
    [InlineData("Restored", "in other words", 1, 30, null)]
    [InlineData("Restored", "in other words", 3, 30, "Failed")]
    [InlineData("Restored", "in other words", 10, -30, null)]
    [InlineData("NotDone", "c0: the cluster was restored from a backup since this was decided (an older agent)", 1, 30, null)]
    [InlineData("NotDone", "another failure", 1, 30, "Failed")]
    public void Refusal_for_a_restore_waits_for_the_report_that_proves_it(
        string reason, string message, int minutes, int reportedAfter, string? ending)
    {
        var failed = new Condition { Type = "Failed", Status = "True", Reason = reason };
        var task = new HostTask
        {
            Metadata = new ObjectMeta { Name = "c0", CreationTimestamp = Now },
            Status = new HostTaskStatus { State = HostTaskState.Failed, Conditions = [failed], Message = message, CompletedAt = Now },
        };
        var report = new HostStatus { ReportedAt = Now.AddSeconds(reportedAfter), RestoreEpoch = 0 };
        var host = new Host { Metadata = new ObjectMeta { Name = "c0" }, Status = report };

        Assert.Equal(ending, TaskFollower.Follow(task, [host], hasTurn: true, Now.AddMinutes(minutes)).End?.Kind.ToString());
    }
}
