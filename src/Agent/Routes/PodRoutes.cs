using System.Net;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Routes;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Microsoft.Extensions.Logging;

namespace Daytwo.Agent.Routes;

/// <summary>
/// Lets this machine reach the pods of workers that join the cluster after it. Instances of a NodePool have their addresses when they
/// start, so the route is there before their Node is.
/// </summary>
/// <remarks>
/// A route stays when its Node is deleted: the worker may only be registering anew. It is replaced when another worker gets the addresses.
/// </remarks>
internal sealed partial class PodRoutes(
    Machine machine, HostProfile profile, Informer<Node> nodes, Informer<NodeClaim> claims, ClusterRecord record, ILogger logger)
    : IReconciler, IDisposable
{
    /// <summary>Until a refused route is looked at again: what was wrong may be mended where no Node or NodeClaim shows it.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(1);

    /// <summary>The first time: the description may have been read just before it got the machine.</summary>
    private static readonly TimeSpan FirstPause = ClusterRecord.Age + TimeSpan.FromSeconds(1);

    private readonly SemaphoreSlim _turn = new(1);

    /// <summary>Why machines have no route, by their names.</summary>
    private readonly Dictionary<string, string> _refused = new(StringComparer.Ordinal);

    /// <summary>Whether the routes of this machine are Daytwo's business, and not another pod network's.</summary>
    public static bool AreOurs(Machine machine) => machine.Files.Exists(RouteFile.Path);

    /// <summary>
    /// Kubelets write their Nodes all the time. A new address is no reason to believe it, but one to look at the description again.
    /// </summary>
    public static bool Concerns(in Change<Node> change) =>
        change is not { Before: { } before, After: { } after }
        || before.Spec?.PodCidr != after.Spec?.PodCidr
        || Address(before) != Address(after);

    public async ValueTask<ReconcileResult> Reconcile(ReconcileContext context, CancellationToken ct)
    {
        var name = context.Key.Name;
        if (name == profile.Name)
        {
            return ReconcileResult.Done;
        }

        await _turn.WaitAsync(ct);
        try
        {
            var present = machine.Files.Read(RouteFile.Path) ?? "";
            var decision = HasPods(context.Key) ? await Decide(name, present, ct) : new RouteDecision.None();
            if (decision is RouteDecision.Refuse { Reason: var reason })
            {
                var pause = _refused.ContainsKey(name) ? RetryDelay : FirstPause;
                Note(name, reason);
                return ReconcileResult.At(machine.Time.GetUtcNow() + pause);
            }

            _refused.Remove(name);
            return decision is RouteDecision.Add add
                ? await Write(present, RouteFile.With(present, add.Range, NextHop(add.Address)), ct)
                : ReconcileResult.Done;
        }
        finally
        {
            _turn.Release();
        }
    }

    public void Dispose() => _turn.Dispose();

    private static string? Address(Node node) => node.Status?.Addresses?.FirstOrDefault(address => address.Type == "InternalIP")?.Address;

    /// <summary>Packets for a worker in another subnet go to the router, which must know the way to its pods.</summary>
    private IPAddress NextHop(IPAddress worker) => KernelRoutes.NextHop(machine.Files.Read(KernelRoutes.Path) ?? "", worker);

    /// <summary>Whether the machine can have pods: the description is not asked about others.</summary>
    private bool HasPods(ObjectKey key) =>
        nodes.Store.Get(key)?.Spec?.PodCidr is { Length: > 0 } || claims.Store.Get(key)?.Status.Address is not null;

    private async Task<RouteDecision> Decide(string name, string present, CancellationToken ct)
    {
        var (cluster, fault) = await record.Read(ct);
        if (cluster is null)
        {
            return new RouteDecision.Refuse(fault);
        }

        // The informer stays empty both in a cluster without the kind and while the API refuses.
        var allClaims = claims.Synced ? claims.Store.List() : await record.Claims(ct);
        allClaims.Where(claim => claim.Metadata.Name == name).RequireReadable();
        nodes.Store.Get(new ObjectKey("", name))?.RequireReadable();
        return RouteDecisions.Decide(new RouteSeen(name, cluster, nodes.Store.List(), allClaims)
        {
            OwnRange = profile.Pods,
            Routes = [.. RouteFile.Read(present)],
        });
    }

    /// <summary>One reason may keep the routes to all machines: it is logged once.</summary>
    private void Note(string name, string reason)
    {
        if (!_refused.ContainsValue(reason))
        {
            Refused(logger, reason);
        }

        _refused[name] = reason;
    }

    private async Task<ReconcileResult> Write(string present, string text, CancellationToken ct)
    {
        if (text == present)
        {
            return ReconcileResult.Done;
        }

        var wanted = new HostState(profile.Name)
        {
            Files = [new WantedFile(RouteFile.Path, text)],
            Services = [new WantedService(RouteFile.Service, [RouteFile.Path])],
        };
        try
        {
            await using var session = await HostSession.Here(profile.Name, machine, ct);
            await session.Ask(Verbs.Apply, new ApplyOrder(wanted, []), ct);
            return ReconcileResult.Done;
        }
        catch (HostException e)
        {
            return ReconcileResult.Retry(e.Message);
        }
    }

    [LoggerMessage(LogLevel.Warning, "Routes to pods stay as they are: {Reason}")]
    private static partial void Refused(ILogger logger, string reason);
}
