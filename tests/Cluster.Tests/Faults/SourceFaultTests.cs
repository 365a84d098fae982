using Daytwo.Cluster.Tests.Operator;
using Daytwo.Cluster.Tests.Support;
using Daytwo.LocalCluster.Pki;

namespace Daytwo.Cluster.Tests.Faults;

/// <summary>An etcd that is away, refuses us, falls silent or sends other bytes than it has.</summary>
[Collection(SourceFaultCollection.Name)]
public sealed class SourceFaultTests(FaultScene faults) : IAsyncLifetime
{
    private readonly Scene _scene = faults.Scene;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => faults.Begin();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact, Trait("tier", "long")]
    public async Task Member_that_is_down_is_passed_over_and_all_down_is_reported()
    {
        await using var patient = await Patient.Start(_scene, "etcd-down", members: 3);
        await using var running = new RunningOperator(_scene.OperatorKubeconfig);
        await patient.Etcd.Members[0].Kill();
        await _scene.Backup("one-down", urls: patient.Urls, client: patient.Secret);
        await faults.Heals("one-down");
        Assert.Equal("1", await _scene.Get("etcdbackup/one-down", "{.status.lastRun.attempts}"));

        await patient.Etcd.Members[1].Kill();
        await _scene.Backup("no-quorum", urls: patient.Urls, client: patient.Secret);
        await patient.Etcd.Members[2].Kill();
        await _scene.Backup("all-down", urls: patient.Urls, client: patient.Secret);
        await faults.Fails(
            "all-down", "EtcdUnreachable", patient.Etcd.Endpoints[0], patient.Etcd.Endpoints[2], "Check endpoints, network and firewall");

        await Task.WhenAll(patient.Etcd.Members.Select(m => m.Restart(Ct)));
        await faults.Heals("all-down");
        await faults.Heals("no-quorum");
    }

    [Fact, Trait("tier", "long")]
    public async Task Client_certificate_that_every_member_refuses_is_reported_and_the_right_one_heals()
    {
        using var stranger = new LocalAuthority(_scene.Folder, "stranger-ca", TimeProvider.System);
        await _scene.ClientSecret("etcd-stranger", _scene.Etcd.AuthorityFile, stranger.Issue("stranger", "CN=stranger"));
        await using var running = new RunningOperator(_scene.OperatorKubeconfig);
        await _scene.Backup("stranger", client: "etcd-stranger");
        await faults.Fails(
            "stranger", "CertificateRejected", _scene.Etcd.Endpoints[0], _scene.Etcd.Endpoints[2], "Give a client certificate");

        await _scene.ClientSecret("etcd-stranger", _scene.Etcd.AuthorityFile, _scene.Etcd.Client);
        await faults.Heals("stranger");
    }

    [Fact]
    public async Task Byte_changed_between_etcd_and_us_is_found_and_nothing_stored()
    {
        var serving = new KeyPairFiles(Path.Combine(_scene.Folder, "etcd-server.crt"), Path.Combine(_scene.Folder, "etcd-server.key"));
        await using var proxy = await FaultProxy.Start(
            _scene.Etcd.Endpoints[0], _scene.Etcd.AuthorityFile, serving, Ct, _scene.Etcd.Client);
        proxy.Disturb = request =>
            request.Path.Value!.EndsWith("/Snapshot", StringComparison.Ordinal) ? new Fault.FlipReceived(Position: 5_000_000) : null;
        await using var running = new RunningOperator(_scene.OperatorKubeconfig);
        await _scene.Backup("changed-by-the-network", urls: proxy.Url);
        await faults.Fails("changed-by-the-network", "SnapshotCorrupt", proxy.Url, "Nothing was stored", "check that member");
        Assert.Empty(_scene.Objects("changed-by-the-network"));

        proxy.Heal();
        await faults.Heals("changed-by-the-network");
    }

    [Fact, Trait("tier", "long")]
    public async Task Connection_that_falls_silent_in_a_snapshot_is_given_up()
    {
        await using var patient = await Patient.Start(_scene, "etcd-silent", members: 1);
        await patient.Fill(8);
        await using var hole = new StallingProxy(new Uri(patient.Etcd.Endpoints[0]), bytes: 4_000_000);
        await using var running = new RunningOperator(_scene.OperatorKubeconfig);
        await _scene.Backup("silent", urls: hole.Url, client: patient.Secret);
        await hole.Stalled.WaitAsync(TimeSpan.FromSeconds(60), Ct);
        await faults.Fails("silent", "EtcdInterrupted", "The snapshot broke off", hole.Url);

        hole.Heal();
        await faults.Heals("silent");
    }
}
