using Daytwo.Bootstrap.Joining;
using Daytwo.Bootstrap.Spec;
using Daytwo.Install;
using Daytwo.Kubernetes;
using Daytwo.Operator;

namespace Daytwo.Lab.Setup;

/// <summary>Daytwo inside the cluster of a lab, with the Secrets that a backup needs, and a backup to try.</summary>
public sealed class LabOperator(LabPlace place, LabTools tools, TimeProvider time)
{
    public const string BackupFile = "backup.yaml";

    /// <param name="store">The secret key of the lab's S3 server; null where there is none.</param>
    public async Task Install(ClusterSpec spec, KubernetesClient client, string? store, CancellationToken ct)
    {
        var installer = new Installer(client, time);
        await installer.Install(KindSelection.All, null, ct);
        await ClusterDescription.Write(client, spec, ct);
        await EtcdClientSecret.Create(spec, tools.Open, installer, ct);
        await installer.CreateSecret("etcd-backup-key", new Dictionary<string, string> { ["encryption.key"] = Installer.NewBackupKey() }, ct);
        var anyone = new Dictionary<string, string> { ["AWS_ACCESS_KEY_ID"] = "lab", ["AWS_SECRET_ACCESS_KEY"] = "lab" };
        await installer.CreateSecret("ec2-credentials", anyone, ct);
        await File.WriteAllTextAsync(place.File(LabCloud.PoolFile), LabCloud.Pool(spec), ct);
        if (store is not null)
        {
            var credentials = new Dictionary<string, string> { ["AWS_ACCESS_KEY_ID"] = "lab", ["AWS_SECRET_ACCESS_KEY"] = store };
            await installer.CreateSecret("s3-credentials", credentials, ct);
            await File.WriteAllTextAsync(place.File(BackupFile), Backup(spec), ct);
        }
    }

    private static string Backup(ClusterSpec spec) =>
        $$"""
        apiVersion: daytwo.dev/v1alpha1
        kind: EtcdBackup
        metadata: {name: lab}
        spec:
          schedule: "* * * * *"
          source:
            endpoints:
              urls: [{{string.Join(", ", spec.Controllers.Select(controller => $"\"https://{controller.Address}:2379\""))}}]
              clientCertificateSecret: {name: etcd-client}
          store:
            s3:
              bucket: backups
              prefix: lab
              region: lab
              endpoint: http://{{spec.Balancer.Address}}:7070
              forcePathStyle: true
              credentialsSecret: {name: s3-credentials}
          encryption:
            keySecret: {name: etcd-backup-key}
          retention: {keepLast: 10}
          rpo: 5m

        """;
}
