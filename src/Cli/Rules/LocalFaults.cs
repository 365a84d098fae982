using System.Runtime.Versioning;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Cli.Operation;
using Daytwo.Cli.Proof.Drills;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.LocalCluster.Pki;
using Daytwo.LocalCluster.Servers;
using Daytwo.Rules.Webhooks;
using ReplicaNamespace = Daytwo.Crds.Kinds;

namespace Daytwo.Cli.Rules;

/// <summary>Breaks a control plane on this machine and its webhook replica, and mends them.</summary>
[SupportedOSPlatform("linux")]
internal sealed class LocalFaults : IFaults, IAsyncDisposable
{
    private static readonly TimeSpan Expired = TimeSpan.FromHours(-1);

    // Later than other names: the replica before another in order has the first turn to write configurations.
    private const string StandIn = "zzz-drill";

    private readonly LocalControlPlane _plane;
    private readonly LocalWebhooks _webhooks;
    private readonly FaultyRelay _relay;
    private readonly LocalAuthority _authority;
    private readonly X509Certificate2 _expired;

    private LocalFaults(LocalControlPlane plane, LocalWebhooks webhooks, TimeProvider time)
    {
        (_plane, _webhooks) = (plane, webhooks);
        _relay = new FaultyRelay(webhooks.Port, time);
        _authority = new LocalAuthority(plane.Folder, "drill-ca", time);
        var pair = _authority.Issue("drill-expired", "CN=daytwo-webhooks", Expired);
        _expired = X509Certificate2.CreateFromPemFile(pair.Certificate, pair.Key);
    }

    /// <summary>
    /// Puts a relay between apiservers and the replica, and has the bundles trust the authority of a certificate that has expired.
    /// </summary>
    public static async Task<LocalFaults> Prepare(ComparisonPlace place, TimeProvider time, CancellationToken ct)
    {
        var faults = new LocalFaults(place.Plane!, place.Webhooks!, time);
        await faults._webhooks.Kill();
        faults._webhooks.CalledAt = faults._relay.Port;
        faults._webhooks.Start();
        await faults.Publish(place.Client, time.GetUtcNow(), ct);
        return faults;
    }

    public async Task Strike(Fault fault, CancellationToken ct)
    {
        switch (fault)
        {
            case Fault.ReplicaKilled:
                await _webhooks.Kill();
                _relay.Refuse();
                break;
            case Fault.CertificateExpired:
                _relay.Present(_expired);
                break;
            case Fault.WebhookSlow:
                _relay.Delay(Drill.Slowness);
                break;
            case Fault.WebhookSilent:
                _relay.Delay(Timeout.InfiniteTimeSpan);
                break;
            case Fault.OtherApiserverRestarted:
                await _plane.ApiServers[0].Kill();
                break;
            case Fault.OwnApiserverRestarted:
                await _plane.ApiServers[^1].Kill();
                break;
        }
    }

    public async Task Heal(Fault fault, CancellationToken ct)
    {
        switch (fault)
        {
            case Fault.ReplicaKilled:
                _webhooks.Start();
                _relay.Pass();
                break;
            case Fault.CertificateExpired or Fault.WebhookSlow or Fault.WebhookSilent:
                _relay.Pass();
                break;
            case Fault.OtherApiserverRestarted:
                await _plane.ApiServers[0].Restart(ct);
                break;
            case Fault.OwnApiserverRestarted:
                await _plane.ApiServers[^1].Restart(ct);
                break;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _relay.DisposeAsync();
        _expired.Dispose();
        _authority.Dispose();
    }

    /// <summary>Says what a replica says in its Lease; the others put the authorities of all replicas into the bundles.</summary>
    private async Task Publish(KubernetesClient client, DateTimeOffset wall, CancellationToken ct)
    {
        var report = new ReplicaReport(
            StandIn,
            await File.ReadAllTextAsync(_authority.CertificateFile, ct),
            new Dictionary<string, string>(),
            wall,
            TimeSpan.FromHours(1));
        var name = ReplicaReport.LeasePrefix + StandIn;
        var lease = new LeaseWrite(
            new ObjectMetaWrite
            {
                Name = name,
                Labels = ReplicaReport.Labels,
                Annotations = report.ToAnnotations(),
            },
            new LeaseSpec
            {
                HolderIdentity = StandIn,
                LeaseDurationSeconds = (int)report.Duration.TotalSeconds,
                AcquireTime = wall,
                RenewTime = wall,
            });
        (await client.Create(Lease.Resource, ReplicaNamespace.SecretsNamespace, lease, KubernetesJson.Default.LeaseWrite, ct)).Required();
    }
}
