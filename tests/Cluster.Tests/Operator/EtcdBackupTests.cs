using Daytwo.Backup;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Pipeline;
using Daytwo.Backup.Verification;
using Daytwo.Cluster.Tests.Crds;
using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Stores;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Processes;
using Daytwo.LocalCluster.Servers;
using Daytwo.Tests.Support.Receiving;
using k8s;

namespace Daytwo.Cluster.Tests.Operator;

/// <summary>
/// The operator, with the rights it is installed with, on a real apiserver, three etcd members and an S3 server with TLS.
/// </summary>
public sealed class EtcdBackupTests(Scene scene) : IClassFixture<Scene>, IAsyncLifetime
{
    public ValueTask InitializeAsync() => scene.Begin();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task One_off_backup_is_stored_verified_and_reported()
    {
        await using var running = new RunningOperator(scene.OperatorKubeconfig);

        await scene.Backup("once");
        await scene.Wait("etcdbackup/once", "condition=Complete");

        Assert.Contains(scene.Objects("once"), o => o.EndsWith("manifest.json", StringComparison.Ordinal));
        var snapshot = await scene.Get("etcdbackup/once", "{.status.lastSuccess.snapshot}");
        await scene.Wait($"etcdsnapshot/{snapshot}", "condition=Verified");
        Assert.Equal(
            await scene.Get("etcdbackup/once", "{.status.lastSuccess.revision}"),
            await scene.Get($"etcdsnapshot/{snapshot}", "{.status.revision}"));
        Assert.Contains("BackupSucceeded", await scene.Kubectl.Succeeds("describe", "etcdbackup", "once"));
        Assert.Contains("daytwo_etcdbackup_last_success_timestamp_seconds{name=\"once\"}", running.Metrics.ToText());
    }

    [Fact]
    public async Task Verified_backup_is_pinged_and_waits_for_no_receiver()
    {
        await using var running = new RunningOperator(scene.OperatorKubeconfig);
        await using var silent = new LoopbackReceiver { Answer = null };
        await using var listening = new LoopbackReceiver();
        await scene.Secret("silent", (SecretKeys.Url, silent.Url));
        await scene.Secret("listening", (SecretKeys.Url, listening.Url + "/check"));

        await scene.Backup("unheard", "ping: {urlSecret: {name: silent}}");
        await scene.Wait("etcdbackup/unheard", "condition=Complete");
        await scene.Backup("heard", "ping: {urlSecret: {name: listening}}\nverification: Stored");
        await scene.Wait("etcdbackup/heard", "jsonpath={.status.lastPing.result}=Succeeded");

        Assert.Equal("POST /check HTTP/1.1", Assert.Single(listening.Requests).Line);
        await Eventually.True(() => silent.Requests.Count > 0);
        await scene.Kubectl.Succeeds("delete", "etcdbackup", "unheard");
    }

    [Fact]
    public async Task Snapshots_of_a_namesake_stay_until_they_are_taken_over_and_those_of_backup_now_stay_even_then()
    {
        await StoreAsOtherCluster("namesake", "older", "newer");
        await using var running = new RunningOperator(scene.OperatorKubeconfig);
        await scene.Backup("namesake", "schedule: '0 0 1 1 *'\nretention: {keepLast: 1}");
        await Command("backup", "now", "namesake", "--note", "before the mistake");
        await Command("backup", "now", "namesake");
        await scene.Wait("etcdbackup/namesake", "jsonpath={.status.snapshots.count}=2");
        await WaitForConcern("namesake", "StoreShared");
        string[] delete = ["backup", "delete", "older", "--backup", "namesake", "--yes", "--kubeconfig", scene.Api.Kubeconfig];
        Assert.Contains("take-over", (await DaytwoProgram.Run(delete)).Error, StringComparison.Ordinal);
        Assert.Equal(4, Manifests().Length);

        var other = await scene.Get("etcdbackup/namesake", "{.status.ownership.others[0]}");
        await Command("backup", "take-over", "namesake", "--owner", other, "--yes");

        await WaitForConcern("namesake", "AsExpected");
        await Eventually.True(() => !Manifests().Contains("snapshots/older/manifest.json"));
        Assert.Equal(3, Manifests().Length);
        var listed = await Command("backup", "list", "namesake");
        Assert.Matches(@"(?m)^newer .*\(pinned until ", listed);
        Assert.Matches("(?m)^namesake-.* before the mistake$", listed);

        string[] Manifests() => [.. scene.Objects("namesake").Where(file => file.EndsWith("manifest.json", StringComparison.Ordinal))];
    }

    [Theory]
    [InlineData("cloned", "/registry")]
    [InlineData("moved", "/clusters/a/registry")]
    public async Task Clone_that_names_the_etcd_of_its_original_deletes_nothing(string name, string prefix)
    {
        using var folder = new ScratchFolder();
        await using var original = await BackUpOtherEtcd(name, folder);
        await EtcdTools.Ctl(original, "put", $"{prefix}/namespaces/kube-system", await scene.Get("namespace/kube-system", "{.metadata.uid}"));
        await EtcdTools.Ctl(original, "put", $"{prefix}/daytwo.dev/etcdbackups/{name}", "k8s:enc:aescbc:v1:key1:");
        await using var running = new RunningOperator(scene.OperatorKubeconfig);

        await Command("backup", "now", name);

        await WaitForConcern(name, "OwnerUnknown");
        Assert.Empty(await scene.Get($"etcdbackup/{name}", "{.status.ownership.generation}"));
        await scene.Kubectl.Succeeds("delete", "etcdbackup", name);
    }

    [Fact]
    public async Task Backup_of_an_etcd_without_this_cluster_is_taken_and_known_as_such()
    {
        using var folder = new ScratchFolder();
        await using var other = await BackUpOtherEtcd("events", folder);
        await EtcdTools.Ctl(other, "put", "/registry/namespaces/kube-system", "the UID of another cluster");
        await scene.Backup("main", "schedule: '0 0 1 1 *'");
        await using var running = new RunningOperator(scene.OperatorKubeconfig);

        await Command("backup", "now", "events");

        await scene.Wait("etcdbackup/events", "jsonpath={.status.ownership.otherEtcd}=true");
        await scene.Wait("etcdbackup/main", "jsonpath={.status.ownership.generation}");
        Assert.Empty(await scene.Get("etcdbackup/main", "{.status.ownership.otherEtcd}"));
        await scene.Kubectl.Succeeds("delete", "etcdbackup", "events", "main");
    }

    [Fact]
    public async Task One_off_of_an_etcd_without_this_cluster_is_known_as_such()
    {
        using var folder = new ScratchFolder();
        await using var other = await BackUpOtherEtcd("astray", folder, spec: "");
        await using var running = new RunningOperator(scene.OperatorKubeconfig);

        await scene.Wait("etcdbackup/astray", "condition=Complete");

        Assert.Equal("true", await scene.Get("etcdbackup/astray", "{.status.ownership.otherEtcd}"));
        await scene.Kubectl.Succeeds("delete", "etcdbackup", "astray");
    }

    /// <summary>Taking the consent away again leaves the object as earlier releases stored it.</summary>
    [Fact]
    public async Task Stored_backup_without_a_key_goes_on_with_a_concern()
    {
        await scene.Backup("plain", "schedule: '0 0 1 1 *'");
        await Patch("""{"spec": {"encryption": null, "insecureUnencrypted": true}}""");
        await Patch("""{"spec": {"insecureUnencrypted": null}}""");
        await using var running = new RunningOperator(scene.OperatorKubeconfig);

        await Command("backup", "now", "plain");
        await WaitForConcern("plain", "Unencrypted");

        await Patch("""{"spec": {"encryption": {"keySecret": {"name": "key"}}}}""");
        await WaitForConcern("plain", "AsExpected");
        // The new key gets a snapshot now, and not next year.
        await scene.Wait("etcdbackup/plain", "jsonpath={.status.snapshots.count}=2");

        Task Patch(string patch) => scene.Kubectl.Succeeds("patch", "etcdbackup", "plain", "--type=merge", "-p", patch);
    }

    [Fact]
    public async Task Plain_backup_goes_on_with_a_concern_once_its_directory_has_encrypted_snapshots()
    {
        using var folder = new ScratchFolder();
        await using var running = new RunningOperator(scene.OperatorKubeconfig);
        await BackUp("open", "");
        await WaitForConcern("open", "AsExpected");

        await BackUp("sealed", "encryption: {keySecret: {name: key}}");
        await Command("backup", "now", "open");

        await WaitForConcern("open", "Unencrypted");
        await scene.Kubectl.Succeeds("delete", "etcdbackup", "open", "sealed");

        async Task BackUp(string name, string encryption)
        {
            await scene.Apply(
                $$"""
                apiVersion: daytwo.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: {{name}} }
                spec:
                  schedule: '0 0 1 1 *'
                  source: {endpoints: {urls: [{{scene.Etcd.Endpoints[0]}}], clientCertificateSecret: {name: etcd-client} } }
                  store: {filesystem: {directory: {{folder.Path}} } }
                  {{encryption}}
                """);
            await Command("backup", "now", name);
        }
    }

    /// <summary>As the page for C# programs shows it.</summary>
    [Fact]
    public async Task Program_with_the_official_client_takes_a_backup()
    {
        await using var running = new RunningOperator(scene.OperatorKubeconfig);
        using var kubernetes = new global::k8s.Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(scene.Api.Kubeconfig));
        var spec = new EtcdBackupSpec
        {
            Source = new SourceSpec
            {
                Endpoints = new EndpointsSource
                {
                    Urls = [.. scene.Etcd.Endpoints],
                    ClientCertificateSecret = new SecretReference { Name = "etcd-client" },
                },
            },
            Store = new StoreSpec
            {
                S3 = new S3StoreSpec
                {
                    Bucket = Scene.Bucket,
                    Prefix = "csharp",
                    Endpoint = scene.S3.Url,
                    ForcePathStyle = true,
                    CredentialsSecret = new SecretReference { Name = "s3" },
                    CaSecret = new SecretReference { Name = "s3-ca" },
                },
            },
            Encryption = new EncryptionSpec { KeySecret = new SecretReference { Name = "key" } },
        };

        var snapshot = await CSharpExample.BackUp(kubernetes, "csharp", spec, TestContext.Current.CancellationToken);

        // The EtcdSnapshot is created after the backup has reported its success.
        await scene.Wait($"etcdsnapshot/{snapshot}", "create");
        await scene.Wait($"etcdsnapshot/{snapshot}", "condition=Verified");
    }

    [Fact]
    public async Task Scheduled_backups_run_are_pruned_and_mirrored()
    {
        var clock = ShiftedTime.BeforeTheMinute(TimeSpan.FromSeconds(5));
        await scene.Backup("minutely", """
            schedule: "* * * * *"
            retention: {keepLast: 1}
            """);
        await using (var running = new RunningOperator(scene.OperatorKubeconfig, time: clock))
        {
            await scene.Wait("etcdbackup/minutely", "jsonpath={.status.snapshots.verified}=1");
        }

        var first = await scene.Get("etcdbackup/minutely", "{.status.lastSuccess.id}");
        // Early in a minute, so that no third run begins before the operator is stopped.
        var later = ShiftedTime.BeforeTheMinute(TimeSpan.FromSeconds(59)).Plus(TimeSpan.FromMinutes(5));
        await using (var running = new RunningOperator(scene.OperatorKubeconfig, time: later))
        {
            await scene.Wait($"etcdsnapshot/{first}", "delete");
        }

        Assert.DoesNotContain(scene.Objects("minutely"), o => o.Contains(first, StringComparison.Ordinal));
        Assert.Single(scene.Objects("minutely"), o => o.EndsWith("manifest.json", StringComparison.Ordinal));
        Assert.Equal("True", await scene.Get("etcdbackup/minutely", "{.status.conditions[?(@.type==\"RPOMet\")].status}"));
    }

    [Fact]
    public async Task Suspended_backup_does_not_run()
    {
        await scene.Backup("asleep", """
            schedule: "* * * * *"
            suspend: true
            """);
        await using var running = new RunningOperator(scene.OperatorKubeconfig, time: new ShiftedTime(TimeSpan.FromMinutes(10)));
        await scene.Wait("etcdbackup/asleep", "jsonpath={.status.conditions[?(@.type==\"Ready\")].reason}=Suspended");
        Assert.Empty(await scene.Get("etcdbackup/asleep", "{.status.currentRun}{.status.lastRun}"));

        await scene.Kubectl.Succeeds("patch", "etcdbackup", "asleep", "--type=merge", "-p", """{"spec":{"suspend":false}}""");
        await scene.Wait("etcdbackup/asleep", "jsonpath={.status.lastRun.result}=Succeeded");
    }

    [Fact, Trait("tier", "long")]
    public async Task Schedule_that_never_fires_is_reported_and_runs_once_it_is_corrected()
    {
        await using var running = new RunningOperator(
            scene.OperatorKubeconfig, time: ShiftedTime.BeforeTheMinute(TimeSpan.FromSeconds(10)));
        await scene.Backup("never", "schedule: \"0 0 30 2 *\"");
        await scene.WaitForReason("never", "ScheduleNeverFires");
        await scene.Wait("etcdbackup/never", "condition=Stalled");
        Assert.Contains(
            "change its day or month field",
            await scene.Get("etcdbackup/never", "{.status.conditions[?(@.type==\"Ready\")].message}"),
            StringComparison.Ordinal);

        await scene.Kubectl.Succeeds("patch", "etcdbackup", "never", "--type=merge", "-p", """{"spec":{"schedule":"* * * * *"}}""");
        await scene.Wait("etcdbackup/never", "jsonpath={.status.lastRun.result}=Succeeded");
        await scene.Kubectl.Succeeds("delete", "etcdbackup", "never");
    }

    [Fact]
    public async Task Schedule_is_ready_once_etcd_key_and_store_were_reached_though_its_first_run_is_far_away()
    {
        await using var running = new RunningOperator(scene.OperatorKubeconfig);
        const string yearly = "schedule: \"0 0 1 1 *\"";
        await scene.Backup("reached", yearly);
        await scene.Backup("no-bucket-yet", yearly, bucket: "elsewhere");
        await scene.Backup("no-etcd-yet", yearly, urls: $"https://127.0.0.1:{FreePort.Take()}");

        await scene.Wait("etcdbackup/reached", "condition=Ready");
        await scene.WaitForReason("no-bucket-yet", "BucketMissing");
        await scene.WaitForReason("no-etcd-yet", "EtcdUnreachable");
        Assert.Empty(scene.Objects("reached"));
        await scene.Kubectl.Succeeds("delete", "etcdbackup", "reached", "no-bucket-yet", "no-etcd-yet");
    }

    [Fact]
    public async Task Deleted_snapshot_object_is_made_again_from_the_store()
    {
        await using var running = new RunningOperator(scene.OperatorKubeconfig);
        await scene.Backup("mirrored");
        await scene.Wait("etcdbackup/mirrored", "jsonpath={.status.snapshots.count}=1");
        var snapshot = await scene.Get("etcdbackup/mirrored", "{.status.lastSuccess.snapshot}");
        var before = await scene.Get($"etcdsnapshot/{snapshot}", "{.metadata.uid}");

        await scene.Kubectl.Succeeds("delete", "etcdsnapshot", snapshot);
        await scene.Wait($"etcdsnapshot/{snapshot}", "condition=Verified");

        Assert.NotEqual(before, await scene.Get($"etcdsnapshot/{snapshot}", "{.metadata.uid}"));
    }

    [Theory]
    [InlineData("Delete", 0)]
    [InlineData("Retain", 2)]
    public async Task Deletion_policy_decides_about_the_copies(string policy, int objectsLeft)
    {
        var name = policy.ToLowerInvariant();
        await using var running = new RunningOperator(scene.OperatorKubeconfig);
        await scene.Backup(name, $"deletionPolicy: {policy}");
        await scene.Wait($"etcdbackup/{name}", "condition=Complete");

        await scene.Kubectl.Succeeds("delete", "etcdbackup", name, "--timeout=60s");

        Assert.Equal(objectsLeft, scene.Objects(name).Count);
    }

    [Fact, Trait("tier", "long")]
    public async Task Secret_that_comes_later_is_waited_for()
    {
        await using var running = new RunningOperator(scene.OperatorKubeconfig);
        await scene.Backup("early", credentials: "later");
        await scene.WaitForReason("early", "SecretMissing");
        await scene.Secret("later", ("AWS_ACCESS_KEY_ID", scene.S3.AccessKey), ("AWS_SECRET_ACCESS_KEY", scene.S3.Secret));
        await scene.Wait("etcdbackup/early", "condition=Complete");
    }

    [Fact]
    public async Task What_is_wrong_is_named()
    {
        await scene.Secret("s3-wrong", ("AWS_ACCESS_KEY_ID", scene.S3.AccessKey), ("AWS_SECRET_ACCESS_KEY", "wrong"));
        await scene.Secret(
            "ca-wrong", ("ca.crt", await File.ReadAllTextAsync(scene.Etcd.AuthorityFile, TestContext.Current.CancellationToken)));
        await scene.Backup("no-etcd", urls: $"https://127.0.0.1:{FreePort.Take()}");
        await scene.Backup("no-store", endpoint: $"https://127.0.0.1:{FreePort.Take()}");
        await scene.Backup("no-bucket", bucket: "elsewhere");
        await scene.Backup("no-trust", authority: "ca-wrong");
        await scene.Backup("no-credentials", credentials: "s3-wrong");
        await using var running = new RunningOperator(scene.OperatorKubeconfig);

        await scene.WaitForReason("no-etcd", "EtcdUnreachable");
        await scene.WaitForReason("no-store", "StoreUnreachable");
        await scene.WaitForReason("no-bucket", "BucketMissing");
        await scene.WaitForReason("no-trust", "StoreCertificateUntrusted");
        await scene.WaitForReason("no-credentials", "CredentialsInvalid");
        Assert.Contains("failures_total{name=\"no-etcd\",reason=\"EtcdUnreachable\"}", running.Metrics.ToText());
        await scene.Kubectl.Succeeds("delete", "etcdbackup", "no-etcd", "no-store", "no-bucket", "no-trust", "no-credentials");
    }

    [Fact]
    public async Task Two_operators_never_run_one_backup_twice()
    {
        await using var second = new RunningOperator(scene.OperatorKubeconfig, "operator-2");
        await using (var first = new RunningOperator(scene.OperatorKubeconfig))
        {
            await scene.Backup("shared");
            await scene.Wait("etcdbackup/shared", "condition=Complete");
        }

        await scene.Backup("after");
        await scene.Wait("etcdbackup/after", "condition=Complete");
        Assert.Single(scene.Objects("shared"), o => o.EndsWith("manifest.json", StringComparison.Ordinal));
        Assert.Equal(2, scene.Objects("shared").Count);
        Assert.Equal("1", await scene.Get("etcdbackup/shared", "{.status.lastRun.attempts}"));
    }

    private async Task<EtcdCluster> BackUpOtherEtcd(string name, ScratchFolder folder, string spec = "schedule: '0 0 1 1 *'")
    {
        var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 1, TimeProvider.System, TestContext.Current.CancellationToken);
        await scene.ClientSecret($"{name}-etcd", etcd.AuthorityFile, etcd.Client);
        await scene.Backup(name, spec, urls: etcd.Endpoints[0], client: $"{name}-etcd");
        return etcd;
    }

    private Task WaitForConcern(string backup, string reason) =>
        scene.Wait($"etcdbackup/{backup}", $"jsonpath={{.status.conditions[?(@.type==\"Degraded\")].reason}}={reason}");

    private async Task<string> Command(params string[] words) =>
        (await DaytwoProgram.Run([.. words, "--kubeconfig", scene.Api.Kubeconfig])).Good();

    private async Task StoreAsOtherCluster(string backup, params string[] ids)
    {
        await using var store = scene.OpenStore(backup);
        foreach (var id in ids)
        {
            var request = new BackupRequest
            {
                Id = SnapshotId.Parse(id),
                Source = FakeSource.Of(sectors: 1),
                Store = store,
                Verification = VerificationLevel.Stored,
                Owner = new SnapshotOwner("EtcdBackup", backup, "other object") { Cluster = "other cluster" },
                Trigger = SnapshotTrigger.Scheduled,
            };
            var outcome = await new BackupPipeline(TimeProvider.System).Run(request, null, TestContext.Current.CancellationToken);
            Assert.IsType<BackupOutcome.Succeeded>(outcome);
        }
    }
}
