using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;
using Daytwo.Hosts.Description;
using Daytwo.Hosts.Facts;
using Daytwo.Hosts.Keys;
using Daytwo.Hosts.Protocol;
using Daytwo.Hosts.State;

namespace Daytwo.Bootstrap.Building;

/// <summary>
/// Builds a cluster on machines that run Linux and answer ssh, or brings it up to its spec. Machines of an adopted cluster get Daytwo's
/// agent and nothing else.
/// </summary>
/// <remarks>
/// Guarantees: nothing is written unless all machines are fit. Interrupted anywhere, the next call ends in the same state. When the spec
/// did not change, nothing changes on the machines.
/// </remarks>
/// <param name="open">Connects to a machine.</param>
/// <param name="progress">Gets the machine and what happens there; called from several threads.</param>
public sealed class ClusterBuilder(
    ClusterSpec spec,
    Func<MachineSpec, CancellationToken, Task<HostSession>> open,
    IProgramSource programs,
    TimeProvider time,
    Action<string, string> progress)
{
    /// <summary>Keys that were stored outside, for machines that have none; null to make new ones.</summary>
    public RecoveredKeys? Keys { get; init; }

    /// <summary>Gets a sentence for each thing that works, but that the owner of the machines may not want.</summary>
    public Action<string> Warn { get; init; } = _ => { };

    /// <summary>What applying the spec would do; changes nothing.</summary>
    /// <exception cref="BootstrapException">The machines are not fit.</exception>
    public async Task<IReadOnlyList<HostPlan>> Plan(CancellationToken ct)
    {
        await using var machines = await Connect(ct);
        return await Plan(machines, await new SharedKeys(spec, machines, Keys).Read(ct), await Describe(machines, ct), ct);
    }

    /// <param name="needsAdministrator">
    /// Gets the certificate of the cluster's authority, and decides whether a new credential of an administrator is needed.
    /// </param>
    /// <param name="takeTurn">
    /// Called before a running controller is disturbed, with the new administrator if there is one. Until the result is disposed nobody
    /// else disturbs one; null when only the machines' own locks see to that.
    /// </param>
    /// <exception cref="BootstrapException">The machines are not fit; nothing was changed.</exception>
    public async Task<BuiltCluster> Apply(
        Func<string, bool> needsAdministrator,
        Func<Administrator?, CancellationToken, Task<IAsyncDisposable?>> takeTurn,
        CancellationToken ct)
    {
        await using var machines = await Connect(ct);
        var keys = new SharedKeys(spec, machines, Keys);
        var found = await Describe(machines, ct);
        var planned = await Plan(machines, await keys.Read(ct), found, ct);
        var digests = await new ProgramDelivery(spec, machines, programs, progress).Send(planned, ct);
        var identity = await keys.Share(progress, ct);
        var authority = identity.Authorities[Authority.Cluster];
        var administrator = needsAdministrator(authority)
            ? await Administrator.Create(machines[spec.Controllers[0].Name], authority, ct)
            : null;
        var joining = planned.Where(plan => Joins(plan, machines.Facts)).Select(plan => plan.Host).ToArray();
        var orders = await Sign(machines, States(machines.Facts).Where(state => !joining.Contains(state.Host)), ct);

        // New controllers start together, because etcd is ready only when most members are. One that runs stops only while the others run.
        var disrupted = planned.Where(plan => plan.Disrupts).Select(plan => plan.Host).ToHashSet(StringComparer.Ordinal);
        var oneByOne = spec.Controllers.Select(machine => machine.Name).Where(disrupted.Contains).ToArray();
        var workers = orders.Where(order => spec.Workers.Any(worker => worker.Name == order.State.Host)).ToArray();
        var first = orders.Where(order => !workers.Contains(order) && !oneByOne.Contains(order.State.Host));
        var done = new List<HostPlan>(await Task.WhenAll(first.Select(order => Apply(machines, order, ct))));
        // Workers follow: a kubelet that finds no API backs off, and then takes up to half a minute longer to become Ready.
        done.AddRange(await Task.WhenAll(workers.Select(order => Apply(machines, order, ct))));
        if (oneByOne.Length + joining.Length > 0)
        {
            await using var turn = await takeTurn(administrator, ct);
            foreach (var name in oneByOne)
            {
                done.Add(await Apply(machines, orders.Single(order => order.State.Host == name), ct));
            }

            var facts = machines.Facts.ToDictionary(StringComparer.Ordinal);
            foreach (var name in joining)
            {
                done.Add(await Join(machines, States(facts).Single(state => state.Host == name), ct));
                facts[name] = facts[name] with { Services = [.. facts[name].Services, EtcdMember.Service] };
            }
        }

        return new BuiltCluster(done, administrator, spec.Adopted ? PodRanges.None : PodRanges.Of(spec, machines.Facts));

        IEnumerable<HostState> States(IReadOnlyDictionary<string, HostFacts> facts) => spec.Machines.Select(machine =>
            new ClusterRendering(spec, facts, digests[machine.Name], identity.Authorities, found).Of(machine));
    }

    private async Task<ClusterMachines> Connect(CancellationToken ct)
    {
        var machines = await ClusterMachines.Connect(spec.Machines, open, time, ct);
        var problems = Preflight.Of(spec, machines.Facts, machines.Skews);
        if (problems.Count == 0)
        {
            foreach (var warning in Preflight.Warnings(spec, machines.Facts))
            {
                Warn(warning);
            }

            return machines;
        }

        await machines.DisposeAsync();
        throw new BootstrapException(string.Join('\n', problems));
    }

    /// <summary>What runs on the machines of an adopted cluster; null for others.</summary>
    private async Task<IReadOnlyDictionary<string, HostDescription>?> Describe(ClusterMachines machines, CancellationToken ct)
    {
        if (!spec.Adopted)
        {
            return null;
        }

        var found = await Task.WhenAll(spec.Machines.Select(async machine =>
            (machine.Name, Found: await machines[machine.Name].Ask(Verbs.Describe, Nothing.Value, ct))));
        return found.ToDictionary(machine => machine.Name, machine => machine.Found);
    }

    private async Task<HostPlan[]> Plan(
        ClusterMachines machines, ClusterIdentity? identity, IReadOnlyDictionary<string, HostDescription>? found, CancellationToken ct)
    {
        // Which version of a program it is does not matter yet: only missing ones are installed.
        var rendering = new ClusterRendering(spec, machines.Facts, ClusterRendering.NoDigests, identity?.Authorities, found);
        var plans = await Task.WhenAll(spec.Machines.Select(machine => machines[machine.Name].Ask(Verbs.Plan, rendering.Of(machine), ct)));
        await FormerMembers.Check(spec, machines, plans, ct);
        return plans;
    }

    /// <summary>Whether a machine becomes a controller of a cluster whose etcd works already.</summary>
    private bool Joins(HostPlan plan, IReadOnlyDictionary<string, HostFacts> facts) =>
        plan.Changes.Any(change => change.Subject == EtcdMember.First)
        && EtcdMember.Others(spec, facts, plan.Host).Any();

    /// <summary>
    /// Sets up a controller, whose etcd follows the others and gets its vote when it has caught up: nobody ever waits for it.
    /// </summary>
    private async Task<HostPlan> Join(ClusterMachines machines, HostState state, CancellationToken ct)
    {
        var peer = EtcdMember.PeerAddress(spec.Controllers.Single(machine => machine.Name == state.Host));
        var member = machines[EtcdMember.Others(spec, machines.Facts, state.Host).First().Name];
        var order = (await Sign(machines, [state], ct)).Single();
        progress(state.Host, "join etcd");
        await member.Ask(Verbs.AddMember, peer, ct);
        // Its apiserver starts only when its etcd has a vote.
        var promoted = member.Ask(Verbs.PromoteMember, peer, ct);
        var done = await Apply(machines, order, ct);
        await promoted;
        return done;
    }

    /// <summary>Lets a controller sign the certificates that machines lack.</summary>
    private async Task<List<ApplyOrder>> Sign(ClusterMachines machines, IEnumerable<HostState> states, CancellationToken ct)
    {
        var requests = await Task.WhenAll(states.Select(async state =>
        {
            var asked = await machines[state.Host].Ask(Verbs.RequestCertificates, state, ct);
            return (State: state, Certificates: MachineRequests.Check(state, asked));
        }));
        var orders = new List<ApplyOrder>();
        foreach (var (state, certificates) in requests)
        {
            orders.Add(new ApplyOrder(
                state, certificates.Length == 0 ? [] : await machines[spec.Controllers[0].Name].Ask(Verbs.Sign, certificates, ct)));
        }

        return orders;
    }

    private Task<HostPlan> Apply(ClusterMachines machines, ApplyOrder order, CancellationToken ct) =>
        machines[order.State.Host].Ask(Verbs.Apply, order, ct, what => progress(order.State.Host, what));
}

/// <summary>A cluster that matches its spec.</summary>
/// <param name="Done">What was done, by machine.</param>
/// <param name="Administrator">Null when none was needed.</param>
/// <param name="PodRanges">The addresses of each worker's pods, by name; empty when another pod network chooses them.</param>
public sealed record BuiltCluster(
    IReadOnlyList<HostPlan> Done, Administrator? Administrator, IReadOnlyDictionary<string, string> PodRanges);
