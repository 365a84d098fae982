using System.Security.Cryptography;
using Daytwo.Backup;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Pipeline;
using Daytwo.Backup.Verification;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator;
using Daytwo.Operator.CertRotations;
using Daytwo.Operator.EtcdBackups;
using Daytwo.Operator.RestoreDrills;
using Daytwo.Pki.Issuing;
using Daytwo.Storage;
using Daytwo.Tests.Support.Sweeping;

namespace Daytwo.Unit.Tests.Operator.Sweeps;

/// <summary>Scenarios for the controllers of EtcdBackups. None takes a snapshot: that needs an etcd.</summary>
internal static class BackupScenarios
{
    private static readonly string Key = Convert.ToBase64String(new byte[32]);

    /// <summary>Retention deletes the older of two snapshots, but not before 'daytwo resume'. The other goes with the object.</summary>
    public static async Task<SweepOutcome> Retention(SweptOperator swept)
    {
        var (run, cluster) = (swept.Run, swept.Cluster);
        var folder = Directory.CreateTempSubdirectory("daytwo-sweep-");
        try
        {
            Prepare(swept, StandInEtcd.Url, $$$"""
                suspend: true, retention: {keepLast: 1}, deletionPolicy: Delete, store: {filesystem: {directory: {{{folder.FullName}}} }}
                """);
            run.Report("c0", "restoreEpoch: 5");
            await Store(swept, folder.FullName, "older");
            await Store(swept, folder.FullName, "newer");
            run.Always("nothing is pruned before 'daytwo resume'", () => run.IsResumed() || IsStored("older"));
            run.Always(
                "the newest stays",
                () => IsStored("newer") || cluster.Find(Kinds.EtcdBackups, "prod") is not { Metadata.DeletionTimestamp: null });
            return await swept.While(EtcdBackupController.AddTo, async () =>
            {
                await run.Until("both are listed", () => cluster.All(Kinds.EtcdSnapshots).Count == 2);
                await run.Wait(SweptOperator.AWhile);
                cluster.Apply("Host", "c0", "spec: {restoreEpoch: 5}");
                await run.Until("one is pruned", () => cluster.All(Kinds.EtcdSnapshots) is [{ Spec.Id: "newer" }] && !IsStored("older"));
                cluster.Delete(Kinds.EtcdBackups.Type, "prod");
                await run.Until("the object is gone", () => cluster.All(Kinds.EtcdBackups).Count == 0);
                return new SweepOutcome($"stored: {IsStored("newer")}");
            });
        }
        finally
        {
            folder.Delete(recursive: true);
        }

        bool IsStored(string id) =>
            folder.EnumerateFiles("*", SearchOption.AllDirectories).Any(file => file.FullName.Contains(id, StringComparison.Ordinal));
    }

    /// <summary>A controller gets a drill, after the program that held the Lease has died.</summary>
    public static Task<SweepOutcome> Drill(SweptOperator swept)
    {
        var (run, cluster, done) = (swept.Run, swept.Cluster, new List<string>());
        PrepareDrill(swept);
        cluster.GiveLease("someone else");
        run.StartAgents(task => done.Add($"{task.Metadata.Name} restores {task.Spec.Drill!.Snapshot}"));
        return swept.While(DrillController.AddTo, async () =>
        {
            await run.Wait(TimeSpan.FromSeconds(3));
            var lease = Lease.Resource.Type.Path(Kinds.SecretsNamespace, Kinds.ControlPlaneLease);
            cluster.Merge(lease, """{"spec":{"leaseDurationSeconds":15}}""");
            await run.Until("it is noted", () => cluster.Find(Kinds.EtcdBackups, "prod")!.Status.LastDrill?.CompletedAt is not null);
            await swept.UntilIdle();
            return new SweepOutcome(string.Join('\n', [.. done, $"{cluster.Find(Kinds.EtcdBackups, "prod")!.Status.LastDrill!.Result}"]));
        });
    }

    /// <summary>A drill on c0 and a renewal on c1 are due at once. Both need the control plane's Lease.</summary>
    public static Task<SweepOutcome> DrillAndRenewal(SweptOperator swept)
    {
        var (run, cluster, done) = (swept.Run, swept.Cluster, new List<string>());
        PrepareDrill(swept, "EtcdBackup,CertRotation");
        run.Report("c1", MachineScenarios.Certificate(run, 300));
        cluster.Apply("CertRotation", "all", "spec: {}");
        run.Always("one machine works at a time", () => cluster.All(Kinds.HostTasks).Count(task => task.Status.CompletedAt is null) <= 1);
        run.StartAgents(task =>
        {
            done.Add(task.Metadata.Name);
            if (task.Spec.Renew is not null)
            {
                run.Report("c1", MachineScenarios.Certificate(run, 0));
            }
        });
        return swept.While(AddTo, async () =>
        {
            await run.Until("both are done", () => done.Count == 2);
            await swept.UntilIdle();
            await run.Wait(SweptOperator.AWhile);
            return new SweepOutcome(string.Join('\n', done.Order()));
        });

        static void AddTo(Wiring wiring)
        {
            DrillController.AddTo(wiring);
            CertRotationController.AddTo(wiring);
        }
    }

    /// <summary>A drill is due, and only c0 can do it. The operator itself connects neither to etcd nor to the store for that.</summary>
    private static void PrepareDrill(SweptOperator swept, string kinds = "EtcdBackup,Host")
    {
        const string Spec = """drill: {schedule: "0 0 1 1 *"}, store: {s3: {bucket: backups, credentialsSecret: {name: key}}}""";
        Prepare(swept, "http://etcd.invalid:2379", Spec, kinds);
        var now = swept.Run.Clock.GetUtcNow();
        using var authority = CertificateAuthority.Create("prod", now, TimeSpan.FromDays(10));
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var agent = new CertificateProfile { CommonName = "daytwo:host:c0", Organizations = ["daytwo:controllers"], Client = true };
        var certificate = authority.Sign(RequestedCertificate.Read(agent.Request(key)), TimeSpan.FromDays(1), now);
        swept.Cluster.Apply($$"""
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: kube-root-ca.crt, namespace: daytwo-joining}
            data: {ca.crt: "{{authority.CertificatePem.ReplaceLineEndings("\\n")}}"}
            """);
        swept.Run.Report("c0", $"agentCertificate: \"{certificate.ReplaceLineEndings("\\n")}\"");
        swept.Run.Report("c1");
    }

    private static void Prepare(SweptOperator swept, string etcd, string spec, string kinds = "EtcdBackup,Host")
    {
        swept.Install(kinds);
        swept.Cluster.Apply($$"""
            apiVersion: v1
            kind: Secret
            metadata: {name: key, namespace: daytwo-system}
            stringData: {encryption.key: "{{Key}}", AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: key}
            """);
        swept.Cluster.Apply("EtcdBackup", "prod", $$"""
            spec: {source: {endpoints: {urls: ["{{etcd}}"], insecureAllowHTTP: true} }, schedule: "0 0 1 1 *",
              encryption: {keySecret: {name: key} }, {{spec}} },
            status: {lastSuccess: {id: newer, startedAt: {{swept.Run.Now()}}, completedAt: {{swept.Run.Now()}} } }
            """);
    }

    private static async Task Store(SweptOperator swept, string folder, string id)
    {
        await using var store = ObjectStores.Open(DirectoryAddress.Of(folder));
        using var key = EncryptionKey.Parse(Key);
        var request = new BackupRequest
        {
            Id = SnapshotId.Parse(id),
            Source = FakeSource.Of(sectors: 1),
            Store = store,
            Key = key,
            Verification = VerificationLevel.Stored,
            Owner = new SnapshotOwner("EtcdBackup", "prod", swept.Cluster.Find(Kinds.EtcdBackups, "prod")!.Metadata.Uid),
            Trigger = SnapshotTrigger.Scheduled,
        };
        Assert.IsType<BackupOutcome.Succeeded>(await new BackupPipeline(swept.Run.Clock).Run(request, null, CancellationToken.None));
        await swept.Run.Wait(TimeSpan.FromSeconds(2));
    }
}
