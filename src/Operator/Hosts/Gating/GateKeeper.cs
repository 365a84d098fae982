using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.Hosts.Gating;

/// <summary>Observes what is under way, for all controllers of the operator, and lets operations begin one at a time.</summary>
/// <remarks>Guarantee: of two operations that must not overlap and want to begin in the same moment, one begins.</remarks>
internal sealed class GateKeeper(KubernetesClient client, SharedInformers shared, KindSelection kinds, TimeProvider time) : IDisposable
{
    private readonly SemaphoreSlim _beginning = new(1, 1);
    private volatile KnownLease? _lease;

    /// <summary>What <see cref="Read"/> takes from caches.</summary>
    public IInformer[] Informers => [shared.Upgrades, shared.Rotations, shared.Tasks];

    /// <summary>From caches, which may not show yet that another operation has just begun.</summary>
    public async Task<OperationGate> Read(IReadOnlyList<Host> hosts, CancellationToken ct)
    {
        if (hosts.Count == 0)
        {
            // Also an operator that looks after no machines, and may not read the Lease.
            return OperationGate.Idle;
        }

        // The operator may not watch the Lease.
        var known = _lease;
        var objects = new Operations
        {
            Upgrades = shared.Upgrades.Store.List(),
            Rotations = shared.Rotations.Store.List(),
            Tasks = shared.Tasks.Store.List(),
            Hosts = hosts,
            Lease = known is not null && time.GetElapsedTime(known.ReadAt) < HostReader.MaxAge ? known.Spec : await ReadLease(ct),
        };
        return new OperationGate(objects.UnderWay(time.GetUtcNow()));
    }

    /// <summary>Asks the gate again with what the API has now, while no other operation does.</summary>
    /// <param name="begin">The write after which the operation counts as running.</param>
    public async ValueTask<StepOutcome> Begin(
        OperationKind kind, string name, IReadOnlyList<Host> hosts, Func<ValueTask<StepOutcome>> begin, CancellationToken ct)
    {
        await _beginning.WaitAsync(ct);
        try
        {
            var objects = new Operations
            {
                Upgrades = await List(Crds.Kinds.NodeUpgrades, ct),
                Rotations = await List(Crds.Kinds.CertRotations, ct),
                Tasks = await List(Crds.Kinds.HostTasks, ct),
                Hosts = hosts,
                Lease = await ReadLease(ct),
            };
            return new OperationGate(objects.UnderWay(time.GetUtcNow())).Awaited(kind, name) is { } first
                ? StepOutcome.Failed($"{first.Name} has just begun")
                : await begin();
        }
        finally
        {
            _beginning.Release();
        }
    }

    public void Dispose() => _beginning.Dispose();

    private async Task<IReadOnlyList<T>> List<T>(Resource<T> resource, CancellationToken ct) where T : class, IObject =>
        kinds.Has(resource.Type) ? (await client.List(resource, new ListRequest(), ct)).Required().All : [];

    private async Task<LeaseSpec?> ReadLease(CancellationToken ct)
    {
        var readAt = time.GetTimestamp();
        var spec = (await client.Get(Lease.Resource, Crds.Kinds.SecretsNamespace, Crds.Kinds.ControlPlaneLease, ct)).OrNull()?.Spec;
        _lease = new KnownLease(spec, readAt);
        return spec;
    }

    private sealed record KnownLease(LeaseSpec? Spec, long ReadAt);
}
