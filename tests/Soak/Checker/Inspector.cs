using Daytwo.Soak.Sequences;
using Daytwo.Soak.Verdicts;
using k8s;
using k8s.Models;

namespace Daytwo.Soak.Checker;

/// <summary>Looks at the cluster itself. It knows nothing of the sequence, and reads no status that Daytwo writes.</summary>
internal sealed class Inspector(Lab lab, Api api, Store store) : IDisposable
{
    public const string OperatorPart = "the operator";
    public const string StorePart = "the store";

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(8);

    /// <summary>The RPO of the lab's backup.</summary>
    private static readonly TimeSpan OldestBackup = TimeSpan.FromMinutes(5);

    private readonly Dictionary<string, EtcdMember> _members =
        Machines.ControlPlane.ToDictionary(name => name, name => new EtcdMember(lab, name));

    /// <summary>One at a time.</summary>
    public async Task<Look> Look(CancellationToken ct)
    {
        var begun = Clock.Now;
        var faults = await Task.WhenAll(
        [
            .. Machines.All.Select(machine => Machine(machine, ct)),
            .. Machines.ControlPlane.Select(machine => Ask(machine, "the etcd member", _members[machine].Problem, ct)),
            .. Machines.ControlPlane.Select(machine => Ask(machine, "the API", limit => Readiness(machine, limit), ct)),
            .. Machines.Workers.Select(machine => Ask(machine, "the Node", limit => Node(machine, limit), ct)),
            Ask(Machines.Balancer, "the API", limit => Readiness(Machines.Balancer, limit), ct),
            Ask("", OperatorPart, Operator, ct),
            Ask("", "the backups", Backups, ct),
            Ask("", StorePart, Listing, ct),
        ]);
        return new Look(begun, Clock.Now, [.. faults.SelectMany(found => found)]);
    }

    /// <summary>What may be so while an operation runs, and not after the last.</summary>
    public async Task<IReadOnlyList<Fault>> Unfinished(CancellationToken ct) =>
        [.. await Ask("", "the Nodes", UnusableNodes, ct), .. await Ask("", "the Deployments", IncompleteDeployments, ct)];

    public void Dispose()
    {
        foreach (var member in _members.Values)
        {
            member.Dispose();
        }
    }

    /// <summary>A part that does not answer is not well.</summary>
    private static async Task<Fault[]> Ask(string machine, string part, Func<CancellationToken, Task<string?>> ask, CancellationToken ct)
    {
        using var patience = Clock.Limit(Patience, ct);
        try
        {
            return await ask(patience.Token) is { } problem ? [new Fault(machine, part, problem)] : [];
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            return [new Fault(machine, part, patience.IsCancellationRequested ? "no answer" : e.GetBaseException().Message.Split('\n')[0])];
        }
    }

    private static bool IsReady(V1Node node) =>
        node.Status.Conditions?.Any(condition => condition is { Type: "Ready", Status: "True" }) == true;

    private async Task<Fault[]> Machine(string machine, CancellationToken ct)
    {
        try
        {
            return [.. MachineProbe.Faults(machine, await lab.Ssh(machine, MachineProbe.Script(machine), ct, seconds: 12))];
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            return [new Fault(machine, "ssh", e.Message)];
        }
    }

    private async Task<string?> Readiness(string machine, CancellationToken ct)
    {
        var client = api.At(machine);
        using var response = await client.HttpClient.GetAsync(new Uri(client.BaseUri, "readyz"), ct);
        return response.IsSuccessStatusCode ? null : $"/readyz answers {(int)response.StatusCode}";
    }

    private async Task<string?> Node(string name, CancellationToken ct) =>
        IsReady(await api.Balanced.CoreV1.ReadNodeAsync(name, cancellationToken: ct)) ? null : "it is not Ready";

    private async Task<string?> Operator(CancellationToken ct)
    {
        var lease =
            (await api.Balanced.CoordinationV1.ReadNamespacedLeaseAsync("daytwo-operator", "daytwo-system", cancellationToken: ct)).Spec;
        var end = lease.RenewTime?.ToUniversalTime().AddSeconds(lease.LeaseDurationSeconds ?? 0);
        return !string.IsNullOrEmpty(lease.HolderIdentity) && end > Clock.Now.UtcDateTime ? null : "nobody holds its Lease";
    }

    private async Task<string?> Listing(CancellationToken ct) => (await store.Snapshots(ct)).Count > 0 ? null : "it is empty";

    private async Task<string?> Backups(CancellationToken ct) =>
        (await store.Snapshots(ct)).Any(snapshot => Clock.Now - snapshot.StoredAt < OldestBackup) ? null : "none is recent";

    private async Task<string?> UnusableNodes(CancellationToken ct)
    {
        var nodes = await api.Balanced.CoreV1.ListNodeAsync(cancellationToken: ct);
        var unusable = nodes.Items.FirstOrDefault(node => !IsReady(node) || node.Spec.Unschedulable == true);
        return unusable is null ? null : $"{unusable.Name()} is cordoned or not Ready";
    }

    private async Task<string?> IncompleteDeployments(CancellationToken ct)
    {
        var deployments = await api.Balanced.AppsV1.ListDeploymentForAllNamespacesAsync(cancellationToken: ct);
        var incomplete =
            deployments.Items.FirstOrDefault(deployment => (deployment.Status.AvailableReplicas ?? 0) < deployment.Spec.Replicas);
        return incomplete is null ? null : $"{incomplete.Namespace()}/{incomplete.Name()} lacks pods";
    }
}
