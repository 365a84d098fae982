using System.Globalization;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Cluster.Tests.Operator;

/// <summary>The operator stores the changes of the etcd that it lives on itself, and the command line brings back a moment.</summary>
public sealed class ContinuousBackupTests(Scene scene) : IClassFixture<Scene>, IAsyncLifetime
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => scene.Begin();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    /// <summary>As for an etcd that listens on the loopback of another machine only.</summary>
    [Fact, Trait("tier", "long")]
    public async Task Status_names_the_address_at_which_no_changes_can_be_read()
    {
        var address = $"127.0.0.1:{FreePort.Take()}";
        await scene.Backup("far", "schedule: '0 0 1 1 *'\ncontinuous: {interval: 2s}", urls: "https://" + address);
        await using var running = new RunningOperator(scene.OperatorKubeconfig);

        await Eventually.Get(
            () => scene.Get("etcdbackup/far", "{.status.continuous.message}"), text => text.Contains(address, StringComparison.Ordinal), text => text);
        await scene.Kubectl.Succeeds("delete", "etcdbackup", "far");
    }

    [Fact]
    public async Task Any_moment_since_the_first_snapshot_is_brought_back_though_the_operator_was_replaced()
    {
        using var tls = EtcdTools.Tls(scene.Etcd);
        using var client = EtcdTools.Client(scene.Etcd, tls);
        await scene.Backup("prod", """
            schedule: "0 0 1 1 *"
            """);
        await scene.Kubectl.Succeeds(
            "patch", "etcdbackup", "prod", "--type=merge", "-p", """{"spec":{"continuous":{"interval":"2s","keep":"7d"}}}""");
        await using (new RunningOperator(scene.OperatorKubeconfig))
        {
            await scene.Wait("etcdbackup/prod", "jsonpath={.status.continuous.since}");
        }

        await using var running = new RunningOperator(scene.OperatorKubeconfig);
        var written = await client.Put("/moment"u8.ToArray(), "before"u8.ToArray(), Ct);
        var expected = await OpenedDatabase.Everything(client, written, Ct);
        await client.Put("/moment"u8.ToArray(), "after"u8.ToArray(), Ct);

        using var folder = new ScratchFolder();
        var file = Path.Combine(folder.Path, "moment.db");
        var got = await Eventually.Last(() => Get(written.ToString(CultureInfo.InvariantCulture), file), result => result.Code == 0);
        Assert.True(got.Code == 0, got.Error);
        await using var opened = await OpenedDatabase.Open(file, folder, "opened", Ct);
        Assert.Equal(expected, await OpenedDatabase.Everything(opened.Client, written, Ct));

        var refused = await Get("2020-01-01T00:00:00Z", Path.Combine(folder.Path, "early.db"));
        Assert.Equal(3, refused.Code);
        Assert.Contains("Choose a moment from ", refused.Error, StringComparison.Ordinal);
        Assert.Equal("True", await scene.Get("etcdbackup/prod", "{.status.conditions[?(@.type==\"RPOMet\")].status}"));
    }

    private async Task<ProcessResult> Get(string moment, string file)
    {
        var (key, authority) = (file + ".key", scene.StoreAuthority.CertificateFile);
        await File.WriteAllTextAsync(key, scene.EncryptionKeyText, Ct);
        var environment = new Dictionary<string, string>
        {
            ["AWS_ACCESS_KEY_ID"] = scene.S3.AccessKey,
            ["AWS_SECRET_ACCESS_KEY"] = scene.S3.Secret,
            ["AWS_EC2_METADATA_DISABLED"] = "true",
        };
        return await DaytwoProgram.Run(
            environment,
            "backup",
            "get",
            "--at",
            moment,
            "--to",
            $"s3://{Scene.Bucket}/prod",
            "--s3-endpoint",
            scene.S3.Url,
            "--s3-path-style",
            "--s3-ca",
            authority,
            "--encryption-key",
            key,
            "--out",
            file);
    }
}
