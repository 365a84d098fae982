using System.Text.Json;
using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Writes;
using Daytwo.Entities;
using k8s;
using k8s.Models;

namespace Daytwo.Cluster.Tests.Crds;

/// <summary>The examples in docs/reference/csharp.md.</summary>
internal static class CSharpExample
{
    public static EtcdBackupSpec Spec()
    {
        var spec = new EtcdBackupSpec
        {
            Source = new() { Endpoints = new() { Urls = ["https://10.0.0.10:2379"], ClientCertificateSecret = new() { Name = "etcd" } } },
            Store = new() { S3 = new() { Bucket = "etcd-backups", Prefix = "prod" } },
            Encryption = new() { KeySecret = new() { Name = "etcd-backup-key" } },
        };
        return spec;
    }

    /// <returns>The name of the EtcdSnapshot.</returns>
    public static async Task<string> BackUp(IKubernetes kubernetes, string name, EtcdBackupSpec spec, CancellationToken ct)
    {
        using var backups = new GenericClient(kubernetes, "daytwo.dev", "v1alpha1", "etcdbackups", disposeClient: false);
        await backups.CreateAsync(new V1alpha1EtcdBackup { Metadata = new() { Name = name }, Spec = spec }, ct);

        await foreach (var (_, backup) in backups.WatchAsync<V1alpha1EtcdBackup>(cancel: ct))
        {
            var end = backup.Status.Conditions?.FirstOrDefault(c => c is { Type: "Complete" or "Failed", Status: "True" });
            if (backup.Name() == name && end is not null)
            {
                return backup.Status.LastSuccess?.Snapshot ?? throw new InvalidOperationException($"{name}: {end.Message}");
            }
        }

        throw new IOException($"the watch ended before {name} did");
    }

    public static async Task<EtcdBackup> CreateFromJson(IKubernetes kubernetes, string name, EtcdBackupSpec spec, CancellationToken ct)
    {
        var write = new EtcdBackupWrite { Metadata = new() { Name = name }, Spec = spec };
        var json = JsonSerializer.SerializeToElement(write, CrdsJson.Default.EtcdBackupWrite);
        var answer = await kubernetes.CustomObjects.CreateClusterCustomObjectAsync(
            json, "daytwo.dev", "v1alpha1", "etcdbackups", cancellationToken: ct);
        return ((JsonElement)answer).Deserialize(CrdsJson.Default.EtcdBackup)!;
    }
}
