using Daytwo.Crds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Operator.Hosts;

/// <summary>Creates the Hosts of machines, reports whether their agents still report, and shows as metrics what they report.</summary>
internal static class HostController
{
    public static void AddTo(Wiring wiring)
    {
        var (client, shared) = (wiring.Client, wiring.Shared);
        wiring.Host.AddLeaderWork(new HostRegistration(client, shared.Hosts, shared.Claims, shared.Nodes, wiring.Services).Run);
        wiring.Host.AddLeaderWork(new OverdueTasks(client, shared.Tasks, wiring.Hosts, wiring.Services).Run);
        var effects = new HostEffects(client, shared.Hosts, new HostMetrics(wiring.Metrics, wiring.Time));
        wiring.Reconcile<HostDecisions, Host, IReadOnlyList<Condition>, NoEffect>("host", effects).For(shared.Hosts);
    }
}
