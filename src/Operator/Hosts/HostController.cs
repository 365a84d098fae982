using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Runtime;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Informers;

namespace Daytwo.Operator.Hosts;

/// <summary>Creates the Hosts of machines, reports whether their agents still report, and shows as metrics what they report.</summary>
internal static class HostController
{
    private static readonly TimeSpan MetricsInterval = TimeSpan.FromSeconds(30);

    public static void AddTo(Wiring wiring)
    {
        var (client, shared) = (wiring.Client, wiring.Shared);
        wiring.Host.AddLeaderWork(new HostRegistration(client, shared.Hosts, shared.Claims, shared.Nodes, wiring.Services).Run);
        wiring.Host.AddLeaderWork(new OverdueTasks(client, shared.Tasks, wiring.Hosts, wiring.Services).Run);
        var metrics = new ClusterMetrics(wiring.Metrics);
        wiring.Host.AddLeaderWork(ct => KeepShowing(metrics, wiring, ct));
        var options = new InformerOptions { Namespace = Kinds.HeartbeatNamespace };
        var leases = new Informer<Lease>(client, Lease.Resource, wiring.Services, options);
        var heartbeats = new Heartbeats(client, leases, wiring.Time);
        var effects = new HostEffects(client, shared.Hosts, heartbeats, new HostMetrics(wiring.Metrics, wiring.Time));
        var controller = wiring.Reconcile<HostDecisions, WatchedHost, IReadOnlyList<Condition>, NoEffect>("host", effects);
        controller.For(shared.Hosts);
        wiring.Host.Add(leases);
        leases.Subscribe(change =>
        {
            heartbeats.Note(change);
            // A machine that is known to beat needs no decision before its deadline.
            var key = new ObjectKey("", change.Object.Metadata.Name);
            if (shared.Hosts.Store.Get(key) is { } host && (change.IsAdded || !Reports(host)))
            {
                controller.Enqueue(key);
            }
        });
    }

    private static async Task KeepShowing(ClusterMetrics metrics, Wiring wiring, CancellationToken ct)
    {
        var shared = wiring.Shared;
        await Task.WhenAll(shared.Nodes.WaitForSync(ct), shared.Rotations.WaitForSync(ct));
        while (true)
        {
            try
            {
                var rotations = wiring.Options.Kinds.Has(Kinds.CertRotations.Type) ? shared.Rotations.Store.List() : null;
                metrics.Show(await wiring.Hosts.Read(ct), shared.Nodes.Store.List(), rotations);
            }
            catch (Exception e) when (e is ApiErrorException or ApiUnreachableException)
            {
                // The controllers that need the cluster's description report that it cannot be read.
            }

            await Task.Delay(MetricsInterval, wiring.Time, ct);
        }
    }

    private static bool Reports(Host host) =>
        host.Status.Conditions?.Any(condition => condition is { Type: ConditionTypes.Reporting, Status: ConditionStatus.True }) == true;
}
