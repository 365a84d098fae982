using Daytwo.Crds.Backups;
using Daytwo.Unit.Tests.Operator.EtcdBackups.Model;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups;

public sealed class HeldDeletionTests
{
    [Fact]
    public void Deleted_backup_that_a_finalizer_keeps_is_not_ready_and_promises_nothing()
    {
        var world = new World(new DateTimeOffset(2026, 5, 1, 0, 0, 30, TimeSpan.Zero), new EtcdBackupSpec { Schedule = "0 3 * * *" });
        world.Write(world.Decide().Status);
        Assert.NotNull(world.Object!.Status.NextRunTime);
        var meta = world.Object.Metadata with { DeletionTimestamp = world.Now, Finalizers = ["example.com/hold"] };
        world.Object = world.Object with { Metadata = meta };

        var status = world.Decide().Status;

        var ready = status.Conditions!.Single(condition => condition.Type == "Ready");
        Assert.Equal(("False", "Deleting"), (ready.Status, ready.Reason));
        Assert.DoesNotContain(status.Conditions!, condition => condition.Type == Daytwo.Crds.ConditionTypes.RpoMet);
        Assert.Null(status.NextRunTime);
    }
}
