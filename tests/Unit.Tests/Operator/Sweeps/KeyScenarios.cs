using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.AgentApi.Keys;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.EtcdClients;
using Daytwo.Operator.KeyCopies;
using Daytwo.Operator.MachineCopies;
using Daytwo.Pki.Issuing;
using Daytwo.Tests.Support.Sweeping;

namespace Daytwo.Unit.Tests.Operator.Sweeps;

/// <summary>Scenarios for the controllers that keep current what backups need. None connects to etcd.</summary>
internal static class KeyScenarios
{
    /// <summary>These controllers look again after a minute.</summary>
    private static readonly TimeSpan NextLook = TimeSpan.FromMinutes(1) + SweptOperator.AWhile;

    /// <summary>The sealed keys that a controller reports are stored once, but not before 'daytwo resume'.</summary>
    public static async Task<SweepOutcome> KeyCopy(SweptOperator swept)
    {
        var (run, cluster) = (swept.Run, swept.Cluster);
        var folder = Directory.CreateTempSubdirectory("daytwo-sweep-");
        var keys = new SealedKeys([], [1], []);
        var copy = new KeyBackup { Cluster = "prod", CreatedAt = run.Clock.GetUtcNow(), Identity = "", RecoveryKey = "", Keys = keys };
        try
        {
            Prepare(swept, folder.FullName);
            run.Report("c0", $"restoreEpoch: 5, keyCopy: {{sealed: {Quoted(copy.ToJson())}, contents: new, sealedAt: {run.Now()}}}");
            run.Every(TimeSpan.FromMinutes(1), () => run.Report("c0"));
            run.Always("nothing is stored before 'daytwo resume'", () => run.IsResumed() || Stored().Length == 0);
            return await swept.While(KeyCopyController.AddTo, async () =>
            {
                await run.Wait(SweptOperator.AWhile);
                cluster.Apply("Host", "c0", "spec: {restoreEpoch: 5}");
                await run.Until("the copy is current", () => Backup(swept).Keys is { Contents: "new", Problem: null });
                await run.Wait(NextLook);
                return new SweepOutcome($"equal to the report: {string.Join(", ", Stored().Select(text => text == copy.ToJson()))}");
            });
        }
        finally
        {
            folder.Delete(recursive: true);
        }

        string[] Stored() =>
            [.. folder.EnumerateFiles("*.json", SearchOption.AllDirectories).Select(file => File.ReadAllText(file.FullName))];
    }

    /// <summary>The sealed files that a machine reports are stored once, in its own folder.</summary>
    public static async Task<SweepOutcome> MachineCopy(SweptOperator swept)
    {
        var (run, folder) = (swept.Run, Directory.CreateTempSubdirectory("daytwo-sweep-"));
        try
        {
            Prepare(swept, folder.FullName);
            run.Report("c0", $"sealedFiles: {{sealed: copy, hasRun: true, sealedAt: {run.Now()}}}");
            run.Every(TimeSpan.FromMinutes(1), () => run.Report("c0"));
            return await swept.While(MachineCopyController.AddTo, async () =>
            {
                await run.Until("the copy is stored", () => Backup(swept).Machines is { Files: [_], Problem: null });
                await run.Wait(NextLook);
                var stored = folder.EnumerateFiles("*.json", SearchOption.AllDirectories);
                return new SweepOutcome(string.Join(", ", stored.Select(file => $"{file.Directory!.Name}: {File.ReadAllText(file.FullName)}")));
            });
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>The Secret etcd-client gets the certificate that a controller has renewed.</summary>
    public static Task<SweepOutcome> EtcdClient(SweptOperator swept)
    {
        var (run, cluster, now) = (swept.Run, swept.Cluster, swept.Run.Clock.GetUtcNow());
        using var authority = CertificateAuthority.Create("etcd", now, TimeSpan.FromDays(1000));
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = RequestedCertificate.Read(new CertificateProfile { CommonName = "daytwo-backup", Client = true }.Request(key));
        var (old, renewed) = (authority.Sign(request, TimeSpan.FromDays(10), now), authority.Sign(request, TimeSpan.FromDays(365), now));
        Prepare(swept, "/backups");
        cluster.Apply($$"""
            apiVersion: v1
            kind: Secret
            metadata: {name: etcd-client, namespace: daytwo-system}
            stringData: {tls.crt: {{Quoted(old)}}, ca.crt: {{Quoted(authority.CertificatePem)}} }
            """);
        run.Report("c0", $"etcdClientCertificate: {Quoted(renewed)}");
        return swept.While(EtcdClientController.AddTo, async () =>
        {
            await run.Until("the Secret is renewed", () => Present() == renewed);
            await run.Wait(NextLook * 2);
            return new SweepOutcome($"days left: {(Backup(swept).Certificate?.ExpiresAt - now)?.TotalDays:0}");
        });

        string Present() =>
            Encoding.ASCII.GetString(cluster.Find(Secret.Resource, "etcd-client", Kinds.SecretsNamespace)!.Data!["tls.crt"]);
    }

    private static string Quoted(string text) => JsonValue.Create(text).ToJsonString();

    private static EtcdBackupStatus Backup(SweptOperator swept) => swept.Cluster.Find(Kinds.EtcdBackups, "prod")!.Status;

    private static void Prepare(SweptOperator swept, string folder)
    {
        swept.Install("EtcdBackup,Host");
        swept.Cluster.Apply("EtcdBackup", "prod", $$"""
            spec: {source: {endpoints: {urls: ["https://etcd.invalid:2379"], clientCertificateSecret: {name: etcd-client} } },
              schedule: "0 0 1 1 *", store: {filesystem: {directory: {{folder}} } } }
            """);
    }
}
