using System.Collections.Concurrent;
using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Fencing;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodePools.Clouds;
using Daytwo.Operator.NodePools.Joining;
using Daytwo.Operator.NodePools.Routes;
using Daytwo.Operator.Repairs;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Finalizers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.NodePools.Claims;

/// <summary>Observes machines in EC2 and in the API, and does what was decided.</summary>
internal sealed class ClaimEffects(
    KubernetesClient client,
    Informer<NodeClaim> claims,
    Informer<NodePool> pools,
    Informer<Node> nodes,
    Informer<Host> hosts,
    HostReader machines,
    CloudConnections clouds,
    Fleet fleet,
    VpcRoutes routes,
    JoinPasses passes,
    Reservations reservations,
    TimeProvider time)
    : IEffects<ClaimSeen, NodeClaimStatus, ClaimEffect>
{
    /// <summary>How much of a console is kept.</summary>
    private const int ConsoleLength = 4000;

    private readonly StatusWriter<NodeClaim, NodeClaimStatus> _status =
        new(client, Crds.Kinds.NodeClaims, CrdsJson.Default.NodeClaimStatus, "daytwo-operator");
    private static readonly ApplyRequest NodeApply = new("daytwo-nodeclaim", Force: true);

    /// <summary>How old what EC2 said may be while something happens with an instance.</summary>
    private static readonly TimeSpan Recent = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan Calm = TimeSpan.FromMinutes(10);

    private readonly Finalizer _finalizer = new(Crds.Kinds.Finalizer);
    private readonly Evictions _evictions = new(client, time);
    private readonly InstanceLauncher _launcher = new(clouds, fleet, passes, time);

    /// <summary>What EC2 said, by the UID of the claim. After a restart it is asked again, which does no harm.</summary>
    private readonly ConcurrentDictionary<string, Heard> _heard = new(StringComparer.Ordinal);

    private VolumeList? _volumes;

    public async ValueTask<ClaimSeen?> Observe(ReconcileContext context, CancellationToken ct)
    {
        if (claims.Store.Get(context.Key) is not { } claim)
        {
            _evictions.Forget(context.Key.Name);
            return null;
        }

        var (status, isEnding) = (claim.Status, claim.Metadata.DeletionTimestamp is not null);
        var node = nodes.Store.Get(context.Key);
        if (await machines.Hold(ct) is { } hold)
        {
            return new ClaimSeen(claim, node) { Hold = hold };
        }

        var heard = _heard.GetValueOrDefault(claim.Metadata.Uid) ?? new Heard();
        var isCalm = !isEnding && node?.Status?.Ready == true;
        var (instance, fault) = status.InstanceID is not null || (isEnding && status.Attempt is not null)
            ? await Instance(claim, isCalm ? Calm : Recent, ct)
            : (null, null);
        var seen = new ClaimSeen(claim, node)
        {
            Instance = instance,
            TakenBackAt = hosts.Store.Get(context.Key)?.Status.TakenBackAt ?? status.TakenBackAt,
            Fault = fault,
            MissingRoute = isCalm && status.ReadyAt is null ? await MissingRoute(claim, ct) : null,
            Contested = isCalm && status.ReadyAt is null ? reservations.Contested(claim) : [],
            Answer = heard.Answer?.Attempt == status.Attempt?.Number ? heard.Answer : null,
            Console = heard.Console,
            EndedAt = heard.EndedAt,
            GivenUp = RepairPlan.GivenUp(hosts.Store.Get(context.Key)),
        };
        if (!isEnding)
        {
            return seen;
        }

        seen = seen with { Pool = pools.Store.Get(new ObjectKey("", claim.Spec.Pool)), PersistentVolumes = await PersistentVolumes(ct) };
        if (node is null)
        {
            return seen;
        }

        if (node.Status?.Ready != true)
        {
            seen = seen with { Machines = await machines.Read(ct), Nodes = nodes.Store.List() };
        }

        // Attachments can only be listed for the whole cluster, so that waits until the drain is over.
        var mayBeGone = fault is null && instance is null or { State: InstanceState.ShuttingDown or InstanceState.Terminated };
        return seen with
        {
            Drain = await _evictions.Read(node.Metadata.Name, ct),
            Volumes = mayBeGone ? await AttachedVolumes.On(client, node.Metadata.Name, ct) : [],
        };
    }

    public ObjectReference Regarding(ClaimSeen seen) => ObjectReference.To(Crds.Kinds.NodeClaims.Type, seen.Claim.Metadata);

    public bool IsCurrent(ClaimSeen seen, NodeClaimStatus status) =>
        JsonEquality.Of(seen.Claim.Status, status, CrdsJson.Default.NodeClaimStatus);

    public ValueTask<StepOutcome> WriteStatus(ReconcileContext context, ClaimSeen seen, NodeClaimStatus status, CancellationToken ct) =>
        _status.Write(context, seen.Claim, status, ct);

    public async ValueTask<StepOutcome> Act(ReconcileContext context, ClaimSeen seen, ClaimEffect effect, CancellationToken ct)
    {
        var claim = seen.Claim;
        switch (effect)
        {
            case ClaimEffect.Launch launch:
                Hear(claim, heard => heard with { Answer = null });
                var answer = await _launcher.Launch(claim, launch.Attempt, ct);
                Hear(claim, heard => heard with { Answer = answer });
                return StepOutcome.Ok;
            case ClaimEffect.SetUp setUp:
                return await SetUp(context, claim, setUp, ct);
            case ClaimEffect.Reserve reserve:
                await passes.Revoke(claim, ct);
                return await reservations.Reserve(context, reserve.Node, reserve.Pods, ct);
            case ClaimEffect.Admit admit:
                await passes.Revoke(claim, ct);
                return await reservations.Open(context, admit.Node, ct);
            case ClaimEffect.ReadConsole:
                return await clouds.Do(claim.Spec.Ec2, async cloud =>
                {
                    var text = (await cloud.ConsoleOutput(claim.Status.InstanceID!, ct) ?? "").TrimEnd();
                    Hear(claim, heard => heard with { Console = text[^Math.Min(text.Length, ConsoleLength)..] });
                }, ct);
            case ClaimEffect.Release:
                return await client.Delete(context, Crds.Kinds.NodeClaims.Type, claim.Metadata, ct);
            case ClaimEffect.Cordon cordon:
                _evictions.Forget(cordon.Node.Metadata.Name);
                return await Apply(context, cordon.Node, null, new NodeSpec { Unschedulable = true }, new ApplyRequest("daytwo-nodeclaim-end", Force: true), ct);
            case ClaimEffect.Evict evict:
                await _evictions.Evict(claim.Metadata.Name, evict.Pods, ct);
                return StepOutcome.Ok;
            case ClaimEffect.Delete delete:
                await _evictions.Delete(claim.Metadata.Name, delete.Pods, ct);
                return StepOutcome.Ok;
            case ClaimEffect.Terminate terminate:
                return await clouds.Do(claim.Spec.Ec2, async cloud =>
                {
                    try
                    {
                        var id = claim.Status.InstanceID!;
                        await (terminate.AtOnce ? cloud.TerminateAtOnce(id, ct) : cloud.Terminate(id, ct));
                    }
                    catch (CloudException e) when (e.Code == "InvalidInstanceID.NotFound" && seen.IsForgotten(time.GetUtcNow()))
                    {
                        // It ended more than an hour ago.
                    }

                    Hear(claim, heard => heard with { EndedAt = time.GetUtcNow() });
                }, ct);
            case ClaimEffect.Fence fence:
                return await Fence(context, fence, ct);
            case ClaimEffect.Forget forget:
                return await Forget(context, claim, forget.Node, ct);
            default:
                throw new InvalidOperationException($"{effect} is not an effect of machines");
        }
    }

    /// <summary>One list serves all workers that end together.</summary>
    private async Task<IReadOnlyList<PersistentVolume>> PersistentVolumes(CancellationToken ct)
    {
        if (_volumes is not { } known || time.GetElapsedTime(known.At) >= Recent)
        {
            _volumes = known = new VolumeList(time.GetTimestamp(), await LostDisk.ReadVolumes(client, ct));
        }

        return known.All;
    }

    /// <summary>The instance of a claim, also when the claim does not know it yet; or why EC2 could not be asked.</summary>
    private async Task<(Instance? Instance, string? Fault)> Instance(NodeClaim claim, TimeSpan age, CancellationToken ct)
    {
        var known = claim.Status.InstanceID;
        try
        {
            var all = await fleet.Read(claim.Spec.Ec2, age, ct);
            var listed = all.FirstOrDefault(instance => known is not null
                ? instance.Id == known
                : instance.Tags.GetValueOrDefault(InstanceTags.Claim) == claim.Metadata.Uid);
            if (listed is null && known is not null && claim is { Metadata.DeletionTimestamp: not null, Status.ReadyAt: not null })
            {
                // One that has lost its tag may still run pods.
                return (await (await clouds.Get(claim.Spec.Ec2, ct)).Find(known, ct), null);
            }

            return (listed, null);
        }
        catch (CloudException e) when (known is not null)
        {
            // While a zone fails, EC2 lists no instances, but it describes those in other zones.
            return await Find(claim, known, e, ct);
        }
        catch (Exception e) when (e is CloudException or SecretProblemException)
        {
            return (null, e.Message);
        }
    }

    private async Task<(Instance? Instance, string? Fault)> Find(NodeClaim claim, string id, CloudException fault, CancellationToken ct)
    {
        try
        {
            return await (await clouds.Get(claim.Spec.Ec2, ct)).Find(id, ct) is { } found ? (found, null) : (null, fault.Message);
        }
        catch (CloudException)
        {
            return (null, fault.Message);
        }
    }

    private async Task<string?> MissingRoute(NodeClaim claim, CancellationToken ct)
    {
        try
        {
            return await routes.Reach(claim, ct) ? null : "has no route to its pods in the VPC";
        }
        catch (Exception e) when (e is CloudException or SecretProblemException)
        {
            return $"has no known route to its pods ({e.Message})";
        }
    }

    private async Task<StepOutcome> SetUp(ReconcileContext context, NodeClaim claim, ClaimEffect.SetUp setUp, CancellationToken ct)
    {
        var offering = claim.Status.Attempt!.Offering;
        var labels = new Dictionary<string, string>(claim.Spec.Labels ?? new Dictionary<string, string>());
        foreach (var (name, value) in Pools.PoolOfferings.Read(offering, claim.Spec.Ec2).Labels)
        {
            labels[name] = value;
        }

        return await Apply(
            context, setUp.Node, labels, new NodeSpec { ProviderId = setUp.ProviderId, PodCidr = claim.Spec.PodRange }, NodeApply, ct);
    }

    private async Task<StepOutcome> Apply(
        ReconcileContext context,
        Node node,
        IReadOnlyDictionary<string, string>? labels,
        NodeSpec spec,
        ApplyRequest request,
        CancellationToken ct)
    {
        var write = new NodeWrite(new ObjectMetaWrite { Name = node.Metadata.Name, Uid = node.Metadata.Uid, Labels = labels }, spec);
        var result = await client.Apply(Node.Resource, null, node.Metadata.Name, write, KubernetesJson.Default.NodeWrite, request, ct);
        return StepOutcome.Of(context.Wrote(Node.Resource, result).Error);
    }

    /// <summary>Kubernetes would delete the pods only at its next collection, and not those that tolerate every taint.</summary>
    private async Task<StepOutcome> Fence(ReconcileContext context, ClaimEffect.Fence fence, CancellationToken ct)
    {
        var tainted = await client.JsonPatch(Node.Resource, null, fence.Node.Metadata.Name, FenceTaints.Adding(fence.Node), null, ct);
        if (context.Wrote(Node.Resource, tainted).Error is { } refused)
        {
            return StepOutcome.Of(refused);
        }

        var errors = await Task.WhenAll(fence.Pods.Select(async pod => (await client.DeletePodByForce(pod.Metadata, ct)).Error));
        return StepOutcome.Of(errors.FirstOrDefault(error => error is { Kind: not (ApiErrorKind.NotFound or ApiErrorKind.Conflict) }));
    }

    /// <summary>The finalizer last: until then all of this is done again.</summary>
    private async Task<StepOutcome> Forget(ReconcileContext context, NodeClaim claim, Node? node, CancellationToken ct)
    {
        await passes.Revoke(claim, ct);
        if (node is not null && await client.Delete(context, Node.Resource.Type, node.Metadata, ct) is { Failure: not null } left)
        {
            return left;
        }

        var host = await client.Get(Crds.Kinds.Hosts, null, claim.Metadata.Name, ct);
        if (host.OrNull() is { } known
            && await client.Delete(context, Crds.Kinds.Hosts.Type, known.Metadata, ct) is { Failure: not null } kept)
        {
            return kept;
        }

        if (await routes.Remove(claim, ct) is { Failure: not null } routed)
        {
            return routed;
        }

        _heard.TryRemove(claim.Metadata.Uid, out _);
        if (!_finalizer.IsOn(claim))
        {
            return StepOutcome.Ok;
        }

        var removed = await _finalizer.Remove(client, Crds.Kinds.NodeClaims, claim, ct);
        return removed.Error is { Kind: ApiErrorKind.NotFound }
            ? StepOutcome.Ok
            : StepOutcome.Of(context.Wrote(Crds.Kinds.NodeClaims, removed).Error);
    }

    private void Hear(NodeClaim claim, Func<Heard, Heard> change) =>
        _heard.AddOrUpdate(claim.Metadata.Uid, _ => change(new Heard()), (_, heard) => change(heard));

    private sealed record VolumeList(long At, IReadOnlyList<PersistentVolume> All);

    private sealed record Heard
    {
        public LaunchAnswer? Answer { get; init; }

        public string? Console { get; init; }

        public DateTimeOffset? EndedAt { get; init; }
    }
}
