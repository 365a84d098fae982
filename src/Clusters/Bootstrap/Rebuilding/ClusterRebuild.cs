using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Rescuing;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Rebuilding;

/// <summary>Rebuilds lost machines of an adopted cluster on stock systems. Between the two steps, etcd gets its data.</summary>
/// <remarks>Guarantees: only empty machines are written to, and only after all are checked. Interrupted anywhere, it goes on.</remarks>
/// <param name="open">Connects to a machine.</param>
/// <param name="progress">Gets the machine and what happens there; called from several threads.</param>
public sealed class ClusterRebuild(
    ClusterSpec spec,
    Func<MachineSpec, CancellationToken, Task<HostSession>> open,
    IProgramSource programs,
    TimeProvider time,
    Action<string, string> progress)
{
    /// <summary>The machines whose files are sealed: those of the control plane and etcd, and the load balancers.</summary>
    public static MachineSpec[] Sealed(ClusterSpec spec) =>
        [.. ExternalEtcd.ControlPlane(spec).Append(spec.Balancer).Concat(spec.OtherBalancers ?? []).DistinctBy(machine => machine.Name)];

    /// <summary>What rebuilding would do; changes nothing.</summary>
    /// <param name="mayBeOff">Whether a machine that does not answer is passed over.</param>
    /// <param name="choose">Gets a machine and the copy that an interrupted run has used, or null.</param>
    /// <returns>The plans of the machines that are empty, and for each other why it is not.</returns>
    /// <exception cref="BootstrapException">It would fail; the message says why, and what to do.</exception>
    public async Task<(IReadOnlyList<RebuildPlan> Plans, IReadOnlyDictionary<string, string> Occupied)> Plan(
        IReadOnlyList<MachineSpec> wanted,
        Func<MachineSpec, bool> mayBeOff,
        Func<string, string?, Task<ChosenCopy>> choose,
        CancellationToken ct)
    {
        await using var machines = await ClusterMachines.Connect(wanted, mayBeOff, open, time, ct);
        foreach (var off in machines.Off)
        {
            progress(off.Name, "does not answer, and is left as it is");
        }

        var (plans, occupied, problems) = (new List<RebuildPlan>(), new Dictionary<string, string>(), new List<string>());
        foreach (var machine in machines.Answering(wanted))
        {
            var state = await machines[machine.Name].Ask(RebuildVerbs.DescribeRebuild, Nothing.Value, ct);
            if (state.Occupant is { } occupant)
            {
                occupied[machine.Name] = occupant;
                continue;
            }

            var checks = new RebuildChecks(spec, machines, machine, programs);
            plans.Add(await checks.Plan(await choose(machine.Name, state.Begun?.Copy), state.Begun, ct));
            problems.AddRange(checks.Problems);
        }

        return problems.Count == 0 ? (plans, occupied) : throw new BootstrapException(string.Join('\n', [.. problems, "Nothing was changed"]));
    }

    /// <summary>Puts the files back and renews what has expired. Neither etcd nor the control plane starts.</summary>
    /// <exception cref="BootstrapException">An expired certificate cannot be renewed.</exception>
    public async Task Prepare(IReadOnlyList<RebuildPlan> plans, CancellationToken ct)
    {
        var expired = await OnEach(plans, async (plan, session) =>
        {
            var name = plan.Machine.Name;
            await ProgramDelivery.Send(session, plan.Programs, progress, ct);
            var order = new RebuildOrder(spec.Name, name, plan.Copy.Name, plan.Copy.Saved, plan.Programs[0].Digest);
            await session.Ask(RebuildVerbs.Place, order, ct, what => progress(name, what));
            await session.Ask(RebuildVerbs.StartHelpers, Nothing.Value, ct, what => progress(name, what));
            var found = await session.Ask(Verbs.Describe, Nothing.Value, ct);
            return found.Certificates.Any(certificate => CertificateRescue.IsDue(certificate, time.GetUtcNow()));
        }, ct);
        if (!expired.Contains(true))
        {
            return;
        }

        var rescue = new CertificateRescue(spec, open, time, progress) { Rebuilt = [.. plans.Select(plan => plan.Machine.Name)] };
        await rescue.Run(ct);
        // What then keeps a service from working stops the next step.
        rescue.Refused.ToList().ForEach(refusal => progress(plans[0].Machine.Name, refusal));
    }

    /// <summary>Gives each machine a new key for its copies, and starts all that does not run yet, once etcd has its data.</summary>
    /// <param name="endorse">Gets the public part of that key. A machine seals nothing until its rebuild has ended.</param>
    public Task Finish(IReadOnlyList<RebuildPlan> plans, Func<RebuildPlan, byte[], SealingChoice> endorse, CancellationToken ct) =>
        OnEach(plans, async (plan, session) =>
        {
            var key = await session.Ask(RebuildVerbs.NewSigningKey, Nothing.Value, ct);
            await session.Ask(RebuildVerbs.SetSealing, endorse(plan, key), ct);
            return await session.Ask(RebuildVerbs.Finish, Nothing.Value, ct, what => progress(plan.Machine.Name, what));
        }, ct);

    private Task<T[]> OnEach<T>(IReadOnlyList<RebuildPlan> plans, Func<RebuildPlan, HostSession, Task<T>> work, CancellationToken ct) =>
        Task.WhenAll(plans.Select(async plan =>
        {
            await using var session = await open(plan.Machine, ct);
            await new BusyMachines(time, progress).Lock([session], ct);
            return await work(plan, session);
        }));
}
