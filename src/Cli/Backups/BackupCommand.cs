using System.CommandLine;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Kits;
using Daytwo.Cli.Objects;

namespace Daytwo.Cli.Backups;

/// <summary><c>daytwo backup …</c>: the backups of an EtcdBackup, or of any store without Kubernetes.</summary>
internal static class BackupCommand
{
    public static Command Create(Surroundings around) =>
        new Command("backup", "Take, list, check and fetch etcd backups, and recover objects from them; also works without Kubernetes")
        {
            BackupSetup.Create(around),
            BackupNow.Create(around),
            BackupList.Create(around),
            BackupVerify.Create(around),
            BackupGet.Create(around),
            BackupDecrypt.Create(around),
            BackupPin.Pin(around),
            BackupPin.Unpin(around),
            BackupDelete.Create(around),
            BackupPrune.Create(around),
            BackupTakeOver.Create(around),
            BackupObjects.Create(around),
            BackupHistory.Create(around),
            BackupDiff.Create(around),
            BackupRecover.Create(around),
            BackupRunbook.Create(around),
        }.WithExamples(
            "daytwo backup list",
            "daytwo backup recover namespace/shop --spec cluster.yaml",
            "daytwo backup now --endpoints https://10.0.0.10:2379 --cacert ca.crt --cert etcd.crt --key etcd.key --store s3://backups/prod --encryption-key backup.key",
            "daytwo backup list --store s3://backups/prod",
            "daytwo backup get --store s3://backups/prod --encryption-key backup.key --out snapshot.db && etcdutl snapshot restore snapshot.db …")
            .ShowsHelpAlone();
}
