using Daytwo.AgentApi;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Transport;
using Daytwo.Releases;
using Daytwo.Waiting;

namespace Daytwo.Bootstrap.Verification;

/// <summary>Tries everything that a cluster must be able to do, with pods of its own, and removes them.</summary>
/// <param name="report">Gets each result as soon as it is known.</param>
public sealed class SmokeTest(HttpApiTransport transport, SmokeTestOptions options, TimeProvider time, Action<CheckResult> report)
{
    private static readonly TimeSpan LeaseLimit = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long nodes may take to learn of new pods and Services, and a component to take over a lease, which lasts 15 s.
    /// </summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    /// <summary>CoreDNS pauses for up to a minute between its attempts to reach an API that was away.</summary>
    private static readonly TimeSpan DnsTimeout = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(300);

    private readonly ProbePods _pods = new(transport, options.Image, time);

    /// <returns>Whether everything works.</returns>
    public async Task<bool> Run(CancellationToken ct)
    {
        try
        {
            var works = await Check("nodes are Ready", () => Nodes(ct));
            works &= await Check("controller-manager and scheduler have leaders", () => Soon(() => Leaders(ct), ct));
            if (!await Check("a pod runs on every node", () => _pods.Start(ct)))
            {
                return false;
            }

            works &= await Check("pods reach pods on other nodes", () => Soon(() => _pods.ReachEachOther(ct), ct));
            works &= await Check("pods reach a Service", () => Soon(() => _pods.ReachService(ct), ct));
            works &= await Check("pods reach a Service whose pod is on their node", () => Soon(() => _pods.ReachNeighbours(ct), ct));
            works &= await Check("pods reach a NodePort on every node", () => Soon(() => _pods.ReachNodePort(ct), ct));
            if (options.TranslatesAddresses)
            {
                works &= await Check("pods leave the cluster with the address of their node", () => Soon(() => _pods.LeaveCluster(ct), ct));
            }

            works &= await Check("DNS knows Services", () => Soon(() => _pods.ResolveService(ct), DnsTimeout, ct));
            works &= await Check("DNS knows names outside the cluster", () => Soon(() => _pods.Resolve(options.OutsideName, ct), ct));
            works &= await Check("logs can be read", () => _pods.ReadLog(ct));
            works &= await Check("commands run in pods (exec)", () => _pods.Exec(ct));
            works &= await Check("ports of pods can be forwarded", () => _pods.Forward(ct));
            works &= await Check("the API reaches webhooks", () => _pods.CallWebhook(ct));
            works &= await Check("Secrets are encrypted in etcd", () => _pods.StoreSecret(options.StoredSecret, ct));
            return works;
        }
        finally
        {
            await _pods.Remove(CancellationToken.None);
        }
    }

    private async Task<string> Nodes(CancellationToken ct)
    {
        var nodes = (await _pods.Client.List(Node.Resource, new ListRequest(), ct)).Required().All;
        var unready = nodes.Where(node => node.Status?.Ready != true).Select(node => node.Metadata.Name).ToArray();
        return nodes.Count > 0 && unready.Length == 0
            ? string.Join(", ", nodes.Select(node => $"{node.Metadata.Name} {node.Status?.NodeInfo?.KubeletVersion}"))
            : throw new BootstrapException(nodes.Count == 0 ? "there are no nodes" : $"not Ready: {string.Join(", ", unready)}");
    }

    private async Task<string> Leaders(CancellationToken ct)
    {
        var found = new List<string>();
        foreach (var name in ComponentPrograms.Managers)
        {
            var lease = (await _pods.Client.Get(Lease.Resource, "kube-system", name, ct)).Required().Spec;
            var holder = lease.HolderIdentity?.Split('_')[0];
            found.Add(time.GetUtcNow() - lease.RenewTime < LeaseLimit
                ? $"{name} on {holder}"
                : throw new BootstrapException($"{name} on {holder} has not renewed its lease since {lease.RenewTime:u}"));
        }

        return string.Join(", ", found);
    }

    private Task<string> Soon(Func<Task<string>> check, CancellationToken ct) => Soon(check, Timeout, ct);

    private Task<string> Soon(Func<Task<string>> check, TimeSpan timeout, CancellationToken ct) =>
        new Poll(time, RetryDelay, timeout).Retry(check, e => e is BootstrapException, ct);

    private async Task<bool> Check(string what, Func<Task<string>> check)
    {
        try
        {
            report(new CheckResult(what, true, await check()));
            return true;
        }
        catch (Exception e) when (e is BootstrapException or IOException or HostException or Kubernetes.Results.ApiErrorException)
        {
            report(new CheckResult(what, false, e.Message));
            return false;
        }
    }
}

/// <summary>What a smoke test needs to know.</summary>
/// <param name="Image">An image of Daytwo that all nodes have or can pull.</param>
/// <param name="OutsideName">A host name that the nodes' own DNS servers know.</param>
/// <param name="StoredSecret">How etcd stores a Secret, by NAMESPACE/NAME.</param>
public sealed record SmokeTestOptions(string Image, string OutsideName, Func<string, CancellationToken, Task<string>> StoredSecret)
{
    /// <summary>Whether pods should get the address of their node when they talk to other machines. Not every network does so.</summary>
    public bool TranslatesAddresses { get; init; }
}

/// <summary>One line of a smoke test.</summary>
/// <param name="Check">What should work.</param>
/// <param name="Seen">What was seen, or why it does not work.</param>
public sealed record CheckResult(string Check, bool Passed, string Seen);
