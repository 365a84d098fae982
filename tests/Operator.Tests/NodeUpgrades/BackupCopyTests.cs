using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Operator.Tests.NodeUpgrades;

public sealed class BackupCopyTests
{
    /// <summary>A ping would hide that scheduled backups have stopped, and the API refuses the others in a one-off.</summary>
    [Fact]
    public void Backup_before_an_upgrade_has_no_ping_drill_or_changes()
    {
        var scheduled = new EtcdBackupSpec
        {
            Schedule = "@daily",
            Ping = new PingSpec { UrlSecret = new SecretReference { Name = "healthchecks" } },
            Drill = new DrillSpec { Schedule = "@weekly" },
            Continuous = new ContinuousSpec(),
        };

        Assert.Equal(new EtcdBackupSpec(), BackupGate.Once(scheduled));
    }
}
