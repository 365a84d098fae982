using Daytwo.Agent.Machines.Routes;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Building;

/// <summary>
/// Builds a cluster on machines that run Linux and answer ssh, or brings it up to its spec. Machines of an adopted cluster get Daytwo's
/// agent and nothing else.
/// </summary>
/// <remarks>
/// Guarantees: nothing is written unless all machines are fit. Interrupted anywhere, the next call ends in the same state. When the spec
/// did not change, nothing changes on the machines. A worker that is off is skipped with a warning, and keeps its place.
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

    /// <summary>What applying the spec would do, and the workers that have no plan; changes nothing.</summary>
    /// <exception cref="BootstrapException">The machines are not fit.</exception>
    public async Task<(IReadOnlyList<HostPlan> Plans, IReadOnlyList<OffWorker> Off)> PlanCluster(CancellationToken ct)
    {
        await using var machines = await ClusterMachines.ConnectCluster(spec, open, time, ct);
        var survey = await Survey(machines, replaced: null, ct);
        WarnOf(machines, survey);
        if (survey.Irreversible is { } refusal)
        {
            Warn(refusal);
        }

        return (survey.Plans, machines.Off);
    }

    /// <summary>Checks all that setting up a machine needs, as if it had been wiped, and gets its programs. Changes no machine.</summary>
    /// <exception cref="BootstrapException">It could not be set up.</exception>
    public async Task CheckSetUp(string name, CancellationToken ct)
    {
        await using var machines = await ClusterMachines.ConnectCluster(spec, open, time, ct);
        if (machines.Off.FirstOrDefault(worker => worker.Name == name) is { } off)
        {
            throw new BootstrapException(off.Failure);
        }

        machines.AssumeWiped(name);
        var survey = await Survey(machines, replaced: name, ct);
        survey.RequireReversible();
        if (survey.KeyHolder is null)
        {
            throw new BootstrapException($"no other control plane machine has the keys of '{spec.Name}'; see docs/guides/lost-all-machines.md");
        }

        await new ProgramDelivery(spec, machines, programs, progress).Find(survey.Plans, survey.Versions, ct);
        // Setting it up changes the others, too. One that is in the middle of an upgrade would refuse.
        await LockWhenFree(machines, ct);
    }

    /// <exception cref="BootstrapException">The machines are not fit; nothing was changed.</exception>
    public async Task<BuiltCluster> Apply(ApplyOptions options, CancellationToken ct)
    {
        await using var machines = await ClusterMachines.ConnectCluster(spec, open, time, ct);
        if (options.Successor is not null && spec.Controllers.All(controller => controller.Name != options.Successor))
        {
            // Only a controller is removed under the Lease. Without it, a rotation has gone on since the checks.
            await LockWhenFree(machines, ct);
        }

        var survey = await Survey(machines, replaced: null, ct);
        WarnOf(machines, survey);
        if (options.RollsBack)
        {
            survey.RequireReversible();
        }

        var facts = machines.Facts.ToDictionary(StringComparer.Ordinal);
        var joining = survey.Plans.Where(plan => Joins(plan, facts)).Select(plan => plan.Host).ToArray();
        Administrator? administrator = null;
        if (survey.KeyHolder is { } holder)
        {
            administrator = await AdministratorIfNeeded(holder.Host, holder.Identity);
            // Before a new controller gets keys, which a rotation would outdate.
            await options.BeforeChanges(new PlannedChanges(survey.Plans, joining, machines.Off, administrator), ct);
        }

        options.BeforeStep();
        var digests = await new ProgramDelivery(spec, machines, programs, progress).Send(survey.Plans, survey.Versions, ct);
        var identity = await new SharedKeys(spec, machines, Keys).Share(progress, ct);
        if (survey.KeyHolder is null)
        {
            administrator = await AdministratorIfNeeded(spec.Controllers[0].Name, identity);
        }

        var done = new List<HostPlan>();

        // etcd lacks a member until the successor has joined, so no fault of another machine may come before that.
        var successor = joining.FirstOrDefault(name => name == options.Successor);
        await using var earlyTurn = successor is null ? null : await options.TakeTurn(administrator, ct);
        if (successor is not null)
        {
            await JoinEtcd(successor);
        }

        // New controllers start together, because etcd is ready only when most members are. One that runs stops only while the others run.
        var orders = await Sign(machines, States().Where(state => !joining.Contains(state.Host)), ct);
        var disrupted = survey.Plans.Where(plan => plan.Disrupts).Select(plan => plan.Host).ToHashSet(StringComparer.Ordinal);
        var oneByOne = spec.Controllers.Select(machine => machine.Name).Where(disrupted.Contains).ToArray();
        var workers = orders.Where(order => spec.Workers.Any(worker => worker.Name == order.State.Host)).ToArray();
        await ApplyTogether(orders.Where(order => !workers.Contains(order) && !oneByOne.Contains(order.State.Host)));
        // Workers follow: a kubelet that finds no API backs off, and then takes up to half a minute longer to become Ready.
        foreach (var round in WorkerRounds.Of([.. survey.Plans.IntersectBy(workers.Select(order => order.State.Host), plan => plan.Host)]))
        {
            await ApplyTogether(workers.IntersectBy(round, order => order.State.Host));
        }

        if (oneByOne.Union(joining).Where(name => name != successor).ToArray() is [_, ..] inTurn)
        {
            await using var turn = earlyTurn is null ? await options.TakeTurn(administrator, ct) : null;
            foreach (var name in inTurn)
            {
                if (joining.Contains(name))
                {
                    await JoinEtcd(name);
                }
                else
                {
                    await ApplyTogether([orders.Single(order => order.State.Host == name)]);
                }
            }
        }

        var ranges = spec.Adopted ? PodRanges.None : PodRanges.Of(spec, facts, survey.Routes);
        return new BuiltCluster(done, administrator, ranges.Where(range => facts.ContainsKey(range.Key)).ToDictionary())
        {
            Off = machines.Off,
            AwaitsRestore = survey.AwaitsRestore,
        };

        async Task<Administrator?> AdministratorIfNeeded(string signer, ClusterIdentity cluster)
        {
            var authority = cluster.Authorities[Authority.Cluster];
            return options.NeedsAdministrator(authority) ? await Administrator.Create(machines[signer], authority, ct) : null;
        }

        IEnumerable<HostState> States() => machines.Answering(spec.Machines).Select(StateOf);

        HostState StateOf(MachineSpec machine)
        {
            var rendering = new ClusterRendering(spec, facts, digests[machine.Name], identity.Authorities, survey.Found, survey.Routes);
            return survey.AwaitsRestore ? rendering.WithApiStopped(machine) : rendering.Of(machine);
        }

        async Task JoinEtcd(string name)
        {
            options.BeforeStep();
            done.Add(await Join(machines, States().Single(state => state.Host == name), ct));
            facts[name] = facts[name] with { Services = [.. facts[name].Services, EtcdMember.Service] };
        }

        async Task ApplyTogether(IEnumerable<ApplyOrder> together)
        {
            options.BeforeStep();
            done.AddRange(await Task.WhenAll(together.Select(ApplyOne)));
        }

        async Task<HostPlan> ApplyOne(ApplyOrder order)
        {
            try
            {
                var (host, verb) = (order.State.Host, options.RollsBack ? Verbs.ApplyOrRollBack : Verbs.Apply);
                return await machines[host].Ask(verb, order, ct, what => progress(host, what));
            }
            catch (HostException e) when (!e.Busy && IsBystander(survey.Plans.Single(plan => plan.Host == order.State.Host), options))
            {
                var name = order.State.Host;
                Warn($"{e.Message}\nThe replacement of {options.Successor} continues. Repair {name}, and run 'daytwo cluster apply'");
                return new HostPlan(name, []);
            }
            catch (OperationCanceledException) when (options.RollsBack)
            {
                Warn($"{order.State.Host} may still check its change, and rolls it back unless it passes; 'daytwo cluster plan' shows the result");
                throw;
            }
        }
    }

    /// <summary>A replacement needs nothing of such a machine. A service that crashes there must not keep the successor out.</summary>
    private static bool IsBystander(HostPlan plan, ApplyOptions options) =>
        options.Successor is not null && plan.Host != options.Successor
        && plan.Changes.All(change => change.Kind == ChangeKind.StartService);

    private Task LockWhenFree(ClusterMachines machines, CancellationToken ct) =>
        new BusyMachines(time, progress).Lock(machines.Answering(spec.Machines).Select(machine => machines[machine.Name]), ct);

    /// <summary>Reads and checks the machines, and changes none.</summary>
    private async Task<BuildSurvey> Survey(ClusterMachines machines, string? replaced, CancellationToken ct)
    {
        if (Preflight.Of(spec, machines.Facts, machines.Skews) is { Count: > 0 } problems)
        {
            throw new BootstrapException(string.Join('\n', problems));
        }

        await SpecFlags.Check(spec, machines, ct);
        var holder = await new SharedKeys(spec, machines, Keys).Read(ct);
        var found = await Describe(machines, ct);
        var routes = await RoutesOfOffWorkers(machines, ct);
        // Which version of a program it is does not matter yet: only missing ones are installed.
        var rendering = new ClusterRendering(spec, machines.Facts, ClusterRendering.NoDigests, holder?.Identity.Authorities, found, routes);
        var plans = await PlanAll(rendering.Of);
        var awaitsRestore = Keys is not null && plans.Count(EnablesApi) == spec.Controllers.Count;
        if (awaitsRestore)
        {
            // Surviving kubelets trust the old keys. An empty API would make them end all pods, and delete their emptyDir volumes.
            plans = await PlanAll(rendering.WithApiStopped);
        }

        if (await UnfinishedRestore.Warning(spec, machines, ct) is { } unfinished)
        {
            Warn(unfinished);
        }

        await FormerMembers.Check(spec, machines, plans, ct);
        await NewMembers.Check(spec, machines, replaced, ct);
        return new BuildSurvey(holder, found, routes, plans, await Versions(machines, plans, ct)) { AwaitsRestore = awaitsRestore };

        Task<HostPlan[]> PlanAll(Func<MachineSpec, HostState> stateOf) =>
            Task.WhenAll(machines.Answering(spec.Machines).Select(machine => Plan(machines, stateOf(machine), ct)));

        static bool EnablesApi(HostPlan plan) =>
            plan.Changes.Any(change => change is { Kind: ChangeKind.EnableService, Subject: "kube-apiserver.service" });
    }

    private async Task<RunningVersions> Versions(ClusterMachines machines, HostPlan[] plans, CancellationToken ct)
    {
        try
        {
            return spec.Adopted ? new RunningVersions(spec.Versions) : await RunningVersions.Read(spec, machines, ct);
        }
        catch (HostException e) when (!plans.SelectMany(plan => plan.Changes).Any(change => change.Kind == ChangeKind.InstallProgram))
        {
            // No program is installed, so only the comparison is lost. That must not block a repair.
            Warn($"'versions' in the spec cannot be compared with what the machines run: {e.Message}");
            return new RunningVersions(spec.Versions);
        }
    }

    private void WarnOf(ClusterMachines machines, BuildSurvey survey)
    {
        var off = machines.Off.Select(worker => worker.Warning(spec, "daytwo cluster apply"));
        foreach (var warning in Preflight.Warnings(spec, machines.Facts).Concat(off))
        {
            Warn(warning);
        }

        if (RunningVersions.Behind(spec.Versions, survey.Versions.Releases) is { } behind)
        {
            Warn(behind);
        }
    }

    /// <summary>A worker that is off cannot say which addresses its pods have, but the control plane has routes to them.</summary>
    private async Task<IReadOnlyList<PodRoute>> RoutesOfOffWorkers(ClusterMachines machines, CancellationToken ct)
    {
        if (spec.Adopted || machines.Off.Count == 0)
        {
            return [];
        }

        // A plan to empty the file shows what it holds.
        var plans = await Task.WhenAll(spec.Controllers.Select(controller => machines[controller.Name].Ask(
            Verbs.Plan, new HostState(controller.Name) { Files = [new WantedFile(RouteFile.Path, "")] }, ct)));
        return [.. plans.SelectMany(plan => plan.Changes).SelectMany(change => RouteFile.Read(change.Before ?? "")).Distinct()];
    }

    /// <summary>What runs on the machines of an adopted cluster; null for others.</summary>
    private async Task<IReadOnlyDictionary<string, HostDescription>?> Describe(ClusterMachines machines, CancellationToken ct)
    {
        if (!spec.Adopted)
        {
            return null;
        }

        var found = await Task.WhenAll(machines.Answering(spec.Machines).Select(async machine =>
            (machine.Name, Found: await machines[machine.Name].Ask(Verbs.Describe, Nothing.Value, ct))));
        var byName = found.ToDictionary(machine => machine.Name, machine => machine.Found);
        EmptyMachines.Refuse(spec, machines, byName);
        return byName;
    }

    private static async Task<HostPlan> Plan(ClusterMachines machines, HostState state, CancellationToken ct)
    {
        var plan = await machines[state.Host].Ask(Verbs.Plan, state, ct);
        if (state.Host != machines.Wiped)
        {
            return plan;
        }

        var installs = state.Programs.Select(program => new HostChange(ChangeKind.InstallProgram, program.Name));
        var writes = state.Files.Select(file => new HostChange(ChangeKind.WriteFile, file.Path));
        return new HostPlan(state.Host, [.. installs, .. writes]);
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
        var done = await machines[state.Host].Ask(Verbs.Apply, order, ct, what => progress(state.Host, what));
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
            var issued = certificates.Length == 0
                ? []
                : await Signers.First(spec.Controllers, signer => machines[signer.Name].Ask(Verbs.Sign, certificates, ct));
            orders.Add(new ApplyOrder(state, issued));
        }

        return orders;
    }
}

/// <summary>A cluster that matches its spec.</summary>
/// <param name="Done">What was done, by machine.</param>
/// <param name="Administrator">Null when none was needed.</param>
/// <param name="PodRanges">The addresses of each worker's pods, by name; empty when another pod network chooses them.</param>
public sealed record BuiltCluster(
    IReadOnlyList<HostPlan> Done, Administrator? Administrator, IReadOnlyDictionary<string, string> PodRanges)
{
    /// <summary>The workers that were skipped.</summary>
    public IReadOnlyList<OffWorker> Off { get; init; } = [];

    /// <summary>Whether new controllers got stored keys. Their API then starts only with the restored data.</summary>
    public bool AwaitsRestore { get; init; }
}
