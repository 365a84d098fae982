using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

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
            Encryption = new EncryptionSpec(),
        };

        Assert.Equal(new EtcdBackupSpec { Encryption = scheduled.Encryption }, BackupGate.Once(scheduled));
    }

    /// <summary>The API refuses a new EtcdBackup without a key, so the upgrade would never get its snapshot.</summary>
    [Fact]
    public void Copy_of_a_stored_backup_without_a_key_says_so() =>
        Assert.True(BackupGate.Once(new EtcdBackupSpec { Schedule = "@daily" }).InsecureUnencrypted);
}
