using System.Text.Json.Nodes;
using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodePools.Clouds;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.Repairs;

/// <summary>Observes workers that may be repaired, and lets their agents or EC2 do it.</summary>
internal sealed class RepairEffects(
    KubernetesClient client,
    SharedInformers shared,
    HostReader hosts,
    HostOrders orders,
    GateKeeper gate,
    CloudConnections clouds,
    TimeProvider time) : IEffects<RepairSeen, RepairStatus, MachineEffect>
{
    /// <summary>An agent that has just reported, or a Host that was just paused, voids the decision.</summary>
    private readonly StatusWriter<Host, HostStatus> _status =
        new(client, Crds.Kinds.Hosts, CrdsJson.Default.HostStatus, "daytwo-repair") { RequiresVersion = true };

    private readonly Dictionary<string, (RepairAttempt Attempt, RebootAnswer Answer)> _answers = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (string? Version, string[] Types)> _conditions = new(StringComparer.Ordinal);
    private DateTimeOffset? _watchedSince;

    public async ValueTask<RepairSeen?> Observe(ReconcileContext context, CancellationToken ct)
    {
        var (key, name) = (context.Key, context.Key.Name);
        _watchedSince ??= time.GetUtcNow();
        if (shared.Hosts.Store.Get(key) is not { } host)
        {
            _answers.Remove(name);
            _conditions.Remove(name);
            await orders.Leave(context, ct);
            return null;
        }

        var (claim, status) = (shared.Claims.Store.Get(key), host.Status.Repair);
        // A watch that hangs would show a worker as dead that has long recovered.
        var isInRepair = status is { UnhealthySince: not null, OnHold: null };
        var seen = new RepairSeen(host, isInRepair ? await Live(Node.Resource, name, ct) : shared.Nodes.Store.Get(key))
        {
            Claim = claim,
            Pool = claim is null ? null : shared.Pools.Store.Get(new ObjectKey("", claim.Spec.Pool)),
            Task = shared.Tasks.Store.Get(key),
            Answer = _answers.TryGetValue(name, out var known) && known.Attempt == RepairPlan.LastAttempt(status) ? known.Answer : null,
            WatchedSince = _watchedSince,
        };
        seen.Pool?.RequireReadable();
        if (seen is { Policy.Conditions: not null, Node: { } node })
        {
            seen = seen with { TrueConditions = await TrueConditions(node.Metadata, ct) };
        }

        // Each report of each machine leads here, so the usual case does not look at the others.
        var isCalm = seen is { Policy: null } or { Symptom: null, Node: not null, Host.Status.Role: HostRole.Worker };
        return isCalm && seen.OwnTask is null && status?.Message is null ? null : await WithCluster(seen, ct);
    }

    public ObjectReference Regarding(RepairSeen seen) => seen.Node is { } node
        ? ObjectReference.To(Node.Resource.Type, node.Metadata)
        : ObjectReference.To(Crds.Kinds.Hosts.Type, seen.Host.Metadata);

    public bool IsCurrent(RepairSeen seen, RepairStatus status) =>
        JsonEquality.Of(seen.Host.Status.Repair ?? new RepairStatus(), status, CrdsJson.Default.RepairStatus);

    public ValueTask<StepOutcome> WriteStatus(ReconcileContext context, RepairSeen seen, RepairStatus status, CancellationToken ct) =>
        _status.Write(context, seen.Host, new HostStatus { Repair = status }, ct);

    public async ValueTask<StepOutcome> Act(ReconcileContext context, RepairSeen seen, MachineEffect effect, CancellationToken ct)
    {
        if (effect is not RebootInstance reboot)
        {
            return await orders.Act(context, effect, ct);
        }

        try
        {
            var cloud = await clouds.Get(seen.Claim!.Spec.Ec2, ct);
            await cloud.Reboot(seen.Claim.Status.InstanceID!, ct);
            _answers[seen.Name] = (reboot.Attempt, new RebootAnswer(null));
        }
        catch (CloudException e) when (e.IsTransient)
        {
            return StepOutcome.Failed(e.Message);
        }
        catch (Exception e) when (e is CloudException or SecretProblemException)
        {
            _answers[seen.Name] = (reboot.Attempt, new RebootAnswer(e.Message));
        }

        return StepOutcome.Ok;
    }

    private async Task<RepairSeen?> WithCluster(RepairSeen seen, CancellationToken ct)
    {
        var machines = await hosts.Read(ct);
        if (machines.All.FirstOrDefault(host => host.Metadata.Name == seen.Name) is not { } described)
        {
            return null;
        }

        return seen with
        {
            Host = described,
            Machines = machines,
            Nodes = shared.Nodes.Store.List(),
            Claims = shared.Claims.Store.List(),
            Upgrades = shared.Upgrades.Store.List(),
            Gate = await gate.Read(machines.All, ct),
        };
    }

    /// <summary>The informer keeps only Ready, so a Node is read again when it has changed.</summary>
    private async Task<string[]> TrueConditions(ObjectMeta node, CancellationToken ct)
    {
        if (!_conditions.TryGetValue(node.Name, out var known) || known.Version != node.ResourceVersion)
        {
            var whole = await Live(DynamicObject.Resource(Node.Resource.Type), node.Name, ct);
            var conditions = whole?.Json["status"]?["conditions"] as JsonArray ?? [];
            var types = conditions.Where(one => (string?)one?["status"] == "True").Select(one => (string?)one?["type"]).OfType<string>();
            _conditions[node.Name] = known = (node.ResourceVersion, [.. types]);
        }

        return known.Types;
    }

    /// <summary>The operator may list Nodes, but not get them.</summary>
    private async Task<T?> Live<T>(Resource<T> resource, string name, CancellationToken ct) where T : class, IObject =>
        (await client.List(resource, new ListRequest { FieldSelector = $"metadata.name={name}" }, ct)).Required().RequireAll().SingleOrDefault();
}
