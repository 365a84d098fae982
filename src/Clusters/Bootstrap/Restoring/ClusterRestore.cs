using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Backup.Reading;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Etcd.Maintenance;
using Daytwo.Releases;
using Daytwo.Waiting;

namespace Daytwo.Bootstrap.Restoring;

/// <summary>Brings back the data of a cluster from a snapshot of its etcd: over ssh, since there may be no API.</summary>
/// <remarks>
/// Guarantees: nothing stops before every member has restored the snapshot beside its data, and every machine can work with it.
/// Interrupted anywhere, the next call goes on, or <see cref="Undo"/> brings back the data from before.
/// </remarks>
/// <param name="open">Connects to a machine.</param>
/// <param name="progress">Gets the machine and what happens there; called from several threads.</param>
/// <param name="without">The controllers and machines of etcd that are gone for good. The others become a cluster without them.</param>
/// <exception cref="BootstrapException">The spec has no such controllers, or no others.</exception>
public sealed class ClusterRestore(
    ClusterSpec spec,
    Func<MachineSpec, CancellationToken, Task<HostSession>> open,
    IProgramSource programs,
    TimeProvider time,
    Action<string, string> progress,
    params IReadOnlyList<string> without)
{
    private static readonly TimeSpan CompactionLimit = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly ClusterSpec _left = RestorePreflight.Left(spec, without);

    /// <summary>Null when the machines keep their release.</summary>
    public WantedRelease? Release { get; init; }

    private IEnumerable<string> Controllers => _left.Controllers.Select(machine => machine.Name);

    private IEnumerable<string> ControlPlane => ExternalEtcd.ControlPlane(_left).Select(machine => machine.Name);

    /// <summary>What a restore would do; changes nothing.</summary>
    /// <param name="choose">Gets the id of the snapshot whose restore was interrupted, or null, and chooses what to restore from.</param>
    /// <exception cref="BootstrapException">It would fail; the message says why, and what to do.</exception>
    public Task<RestorePlan> Plan(Func<string?, CancellationToken, Task<RestoreSource>> choose, CancellationToken ct) =>
        Plan((members, token) => choose(RestoreDecisions.BegunFromStore(members.Values), token), ct);

    /// <summary>What a restore of a controller's own data would do; changes nothing.</summary>
    /// <exception cref="BootstrapException">It would fail, or another controller has newer data.</exception>
    public Task<RestorePlan> PlanFrom(string host, CancellationToken ct) =>
        Plan((members, _) => Task.FromResult(RestoreFromHost.Choose(host, members, time.GetUtcNow())), ct);

    /// <param name="read">
    /// Opens the snapshot as etcd sent it, or as a <see cref="CompressedSnapshot"/>. A controller's own data needs none.
    /// </param>
    /// <exception cref="BootstrapException">It did not end; the message says whether the control plane was touched.</exception>
    public async Task Apply(RestorePlan plan, Func<CancellationToken, Task<Stream>> read, CancellationToken ct)
    {
        await using var machines = await Connect(ct);
        var members = await FindMembers(machines, ct);
        await Lock(machines, ControlPlane, plan.Progress, ct);
        await Task.WhenAll(ControlPlane.Select(name => Introduction.Run(spec, machines[name], machines.Facts[name], ct)));
        if (plan.Receivers.Count > 0)
        {
            await Prepare(machines, plan, read, ct);
        }

        var release = ReleaseOf(machines, plan.Order.Id, plan.Order.Kubernetes);
        if (!plan.Continues)
        {
            await CheckPrepared(machines, members, plan.Order, ct);
            await (release?.Prepare(ct) ?? Task.CompletedTask);
        }

        try
        {
            await Take(RestoreStep.CloseApi);
            await (release?.Switch(ct) ?? Task.CompletedTask);
            await Take(RestoreStep.ExchangeData);
            // From here on nobody acts on what the restored data only believes, until a person has looked.
            var others = Visits(machines).EnterEpoch(_left.Machines, plan.Order.Epoch, ct);
            await Take(RestoreStep.StartEtcd);
            // First, because it waits for the long compaction of a large moment.
            await Task.WhenAll(members.Select(name => machines[name].Ask(Verbs.MakeRoom, Nothing.Value, ct, what => progress(name, what))));
            await CompareData(machines, members, plan.Order, ct);
            await machines[members[0]].Ask(Verbs.AllowWrites, Nothing.Value, ct);
            await Task.WhenAll(ControlPlane.Select(name => machines[name].EnterEpoch(plan.Order.Epoch, ct)));
            await machines[members[0]].Ask(Verbs.MarkHosts, plan.Order.Epoch, ct);
            await others;
            await Take(RestoreStep.OpenApi);
            var nodes = await machines[members[0]].Ask(Verbs.StoredNodes, Nothing.Value, ct);
            // A kubelet registers its Node only when it starts.
            await Visits(machines).Restart(_left.Workers.Where(worker => !nodes.Contains(worker.Name)), ["kubelet"], ct);
            await Take(RestoreStep.Finish);
        }
        catch (HostException e)
        {
            throw new BootstrapException(
                $"{e.Message}\nThe restore is not finished: repeat 'daytwo restore apply' to continue, or run 'daytwo restore undo' to go back", e);
        }

        await (release?.AwaitWorkers(ct) ?? Task.CompletedTask);

        Task Take(RestoreStep step) => TakeStep(machines, members, new RestoreStepOrder(plan.Order.Id, step, Undo: false), ct);
    }

    /// <summary>What taking back the last restore would do; changes nothing.</summary>
    /// <exception cref="BootstrapException">It cannot be taken back.</exception>
    public async Task<UndoPlan> PlanUndo(CancellationToken ct)
    {
        await using var machines = await Connect(ct);
        var members = await Describe(machines, ct);
        return RestoreDecisions.Undo(members) with { Progress = new RestoreProgress(members) };
    }

    /// <summary>Gives etcd exactly the data that it had before.</summary>
    public async Task Undo(UndoPlan plan, CancellationToken ct)
    {
        await using var machines = await Connect(ct);
        await Lock(machines, plan.Machines.Union(WithoutMember(plan.Machines)), plan.Progress, ct);
        var release = plan.Exchanges ? ReleaseOf(machines, plan.Restore, plan.Kubernetes, undo: true) : null;
        try
        {
            if (plan.Exchanges)
            {
                await Take(RestoreStep.CloseApi);
                await (release?.Switch(ct) ?? Task.CompletedTask);
                await Take(RestoreStep.ExchangeData);
                await Take(RestoreStep.StartEtcd);
                await Take(RestoreStep.OpenApi);
                // Revisions have gone back: a client that watched from a later one would wait for it to come again.
                await Visits(machines).Restart(_left.Workers, [.. ComponentPrograms.KubernetesWorker], ct);
            }

            await Take(RestoreStep.Finish);
        }
        catch (HostException e)
        {
            throw new BootstrapException($"{e.Message}\nThe restore is not undone yet: repeat the command to continue", e);
        }

        await (release?.AwaitWorkers(ct) ?? Task.CompletedTask);

        Task Take(RestoreStep step) => TakeStep(
            machines, plan.Machines, new RestoreStepOrder(plan.Restore, step, Undo: true) { WithoutQuorum = plan.WithoutQuorum }, ct);
    }

    private async Task<RestorePlan> Plan(
        Func<IReadOnlyDictionary<string, RestorableMember>, CancellationToken, Task<RestoreSource>> choose, CancellationToken ct)
    {
        var gone = new GoneMachines(spec, open, progress).Describe(without, ct);
        await using var machines = await Connect(ct);
        var members = await Describe(machines, ct);
        if (RestorePreflight.Gone(await gone).ToList() is { Count: > 0 } present)
        {
            throw new BootstrapException(string.Join('\n', present));
        }

        var source = await choose(members, ct);
        var problems = RestorePreflight.Of(spec, source.Snapshot, members, machines.Facts, machines.Skews);
        // A restore that has stopped the control plane passed these checks before, and the API is waiting for it.
        var findings = RestoreDecisions.Begun(members.Values) is null
            ? await new RestoreInspection(spec, machines, members, source, Release).Run(readContent: problems.Count == 0, ct)
            : new RestoreFindings();
        if (problems.Count + findings.Problems.Count > 0)
        {
            throw new BootstrapException(string.Join('\n', problems.Select(problem => problem.ToString()).Concat(findings.Problems)));
        }

        var (release, restorers) = (RestorerRelease.For(members.Values.First().Version), new Dictionary<string, ProgramFile>());
        foreach (var name in members.Keys)
        {
            restorers[name] = await new PinnedPrograms(spec, programs.ForArchitecture(machines.ArchitectureOf(name))).Restorer(release, ct);
        }

        var lostMembers = RestorePreflight.LostMembers(spec, members, machines.Facts);
        source = source with { Kubernetes = RestoreDecisions.Release(members.Values, findings.Kubernetes, Release) };
        var plan = RestoreDecisions.Decide(source, members, restorers.Values.First(), time.GetUtcNow(), lostMembers);
        if (!plan.Continues && ReleaseOf(machines, plan.Order.Id, plan.Order.Kubernetes) is { } kubernetes)
        {
            findings.Warnings.AddRange(await kubernetes.Check(ct));
        }

        var order = plan.Order with { EtcdPrefix = findings.EtcdPrefix ?? plan.Order.EtcdPrefix };
        return plan with
        {
            Order = order,
            Without = without,
            IsAdopted = spec.Adopted,
            Restorers = restorers,
            Warnings = findings.Warnings,
            Progress = new RestoreProgress(members),
        };
    }

    /// <summary>A rotation keeps one machine or another busy for a quarter of an hour, and a restore must not wait for its end.</summary>
    private async Task Lock(ClusterMachines machines, IEnumerable<string> names, RestoreProgress? planned, CancellationToken ct)
    {
        try
        {
            await new BusyMachines(time, progress).Lock(names.Select(name => machines[name]), ct);
        }
        catch (HostException e) when (e.Busy)
        {
            throw new BootstrapException(
                $"{e.Message}\nIf that is a task of its agent, 'systemctl stop daytwo-agent' there interrupts it; start the agent again "
                + "after the restore",
                e);
        }

        planned?.RequireSame(await Describe(machines, ct));
    }

    private async Task CheckPrepared(ClusterMachines machines, string[] members, RestoreOrder order, CancellationToken ct)
    {
        try
        {
            var demands = await Task.WhenAll(members.Select(name => machines[name].Ask(RestoreVerbs.CheckPrepared, order.Id, ct)));
            foreach (var name in WithoutMember(members))
            {
                if ((await machines[name].Ask(RestoreVerbs.CheckData, demands[0], ct)).Unreadable() is { } problem)
                {
                    throw new HostException(name, problem);
                }
            }
        }
        catch (HostException e)
        {
            throw new BootstrapException(
                $"{e.Message}\nNothing was stopped. Repeat the command when that is repaired; "
                + "'daytwo restore undo' deletes what was prepared",
                e);
        }
    }

    private async Task<ClusterMachines> Connect(CancellationToken ct)
    {
        try
        {
            return await ClusterMachines.Connect(ExternalEtcd.ControlPlane(_left), open, time, ct);
        }
        catch (BootstrapException e)
        {
            throw new BootstrapException($"{e.Message}\nA restore needs every control plane machine: repair those that do not answer, then repeat the command. "
                + "If some are gone for good, name them with --without", e);
        }
    }

    private async Task<IReadOnlyDictionary<string, RestorableMember>> Describe(ClusterMachines machines, CancellationToken ct)
    {
        var names = await FindMembers(machines, ct);
        var members = await Task.WhenAll(names.Select(name => machines[name].Ask(Verbs.DescribeMember, Nothing.Value, ct)));
        return names.Zip(members).ToDictionary();
    }

    /// <summary>The machines with a member of etcd.</summary>
    private async Task<string[]> FindMembers(ClusterMachines machines, CancellationToken ct)
    {
        var members = new List<string>();
        foreach (var name in ControlPlane)
        {
            if (ExternalEtcd.IsListed(spec, name) || await ExternalEtcd.HasMember(machines[name], machines.Facts[name].Profile, ct))
            {
                members.Add(name);
            }
        }

        return members.Count > 0 ? [.. members] : throw new BootstrapException(RestorePreflight.NoMember);
    }

    /// <summary>The controllers whose apiservers use members on other machines.</summary>
    private string[] WithoutMember(IEnumerable<string> members) =>
        [.. Controllers.Except(members).Where(name => !ExternalEtcd.IsListed(spec, name))];

    /// <summary>The snapshot is read once, and goes to all members at the same time.</summary>
    private async Task Prepare(
        ClusterMachines machines, RestorePlan plan, Func<CancellationToken, Task<Stream>> read, CancellationToken ct)
    {
        await Task.WhenAll(plan.Receivers.Select(name => ProgramDelivery.Send(machines[name], [plan.RestorerOf(name)], progress, ct)));
        if (plan.Order.Host is not { } host)
        {
            await using var snapshot = await read(ct);
            var (plain, isPacked) = (plan.Snapshot.Plain.Size, snapshot is CompressedSnapshot);
            plan = plan with { Order = plan.Order with { UnpackedSize = isPacked ? plain : null } };
            await Send(machines, plan, plan.Receivers, snapshot, isPacked ? snapshot.Length : plain, ct);
            return;
        }

        var taken = await machines[host].Ask(Verbs.TakeSnapshot, plan.Order, ct, what => progress(host, what));
        plan = plan with { Order = plan.Order with { Digest = taken.Digest, RevisionRaise = plan.Order.Revision - taken.Revision } };
        if (plan.Receivers.Where(name => name != host).ToArray() is { Length: > 0 } others)
        {
            await using var snapshot = new HostSnapshotStream(machines[host], plan.Order.Id, taken.Size);
            await Send(machines, plan, others, snapshot, taken.Size, ct);
        }

        // Last, because it does not keep the snapshot afterwards.
        await machines[host].Ask(Verbs.PrepareRestore, plan.OrderOf(host), ct, what => progress(host, what));
    }

    private async Task Send(
        ClusterMachines machines, RestorePlan plan, IReadOnlyList<string> receivers, Stream snapshot, long size, CancellationToken ct)
    {
        var content = new SharedContent(snapshot, size, receivers.Count);
        var reading = content.Run(ct);
        var preparing = Task.WhenAll(receivers.Zip(content.Readers, async (name, part) =>
        {
            await using (part)
            {
                progress(name, $"receive the snapshot ({Math.Max(size >> 20, 1)} MiB)");
                await machines[name].Ask(Verbs.PrepareRestore, plan.OrderOf(name), ct, what => progress(name, what), part);
            }
        }));
        // What is wrong with the snapshot is the cause of all that follows.
        await reading;
        await preparing;
    }

    /// <summary>The steps of the API are for controllers, and all others for the machines with a member.</summary>
    private async Task TakeStep(ClusterMachines machines, IReadOnlyList<string> members, RestoreStepOrder order, CancellationToken ct)
    {
        if (order.Step is not (RestoreStep.CloseApi or RestoreStep.OpenApi))
        {
            await Ask(members, order);
            return;
        }

        var apart = WithoutMember(members);
        if (order.Step == RestoreStep.CloseApi && apart.Length > 0)
        {
            // Only members keep a journal, from which the next command must learn that apiservers may be stopped.
            await Ask(members, order with { Step = RestoreStep.Announce });
        }

        await Task.WhenAll(Ask(members.Intersect(Controllers), order), Ask(apart, order with { WithoutMember = true }));

        Task Ask(IEnumerable<string> names, RestoreStepOrder step) =>
            Task.WhenAll(names.Select(name => machines[name].Ask(Verbs.TakeRestoreStep, step, ct, what => progress(name, what))));
    }

    private RestoreVisits Visits(ClusterMachines machines) => new(machines, open, time, progress);

    /// <returns>Null when the machines keep their release.</returns>
    private RestoredRelease? ReleaseOf(ClusterMachines machines, string restore, string? release, bool undo = false) =>
        release is null ? null : new RestoredRelease(_left, Visits(machines), new ReleaseOrder(restore, release, undo));

    /// <summary>While the API is closed, members that were restored alike have equal data.</summary>
    private async Task CompareData(ClusterMachines machines, string[] members, RestoreOrder order, CancellationToken ct)
    {
        var revision = 0L;
        // Each member forgets by itself what was marked as compacted.
        if (await new Poll(time, PollInterval, CompactionLimit).UntilHealthy(Difference, ct) is { } difference)
        {
            throw new HostException("the etcd members have different data: " + difference);
        }

        progress(members[0], $"all members have the same data at revision {revision}");

        async Task<string?> Difference()
        {
            // Leases that end may still delete keys, so all are asked about a revision that each has.
            revision = (await Hash(0)).Min(hash => hash.Revision);
            if (!RestoreDecisions.IsRestored(order, revision))
            {
                throw new HostException(
                    $"etcd works, but not with the restored data: its revision is {revision}, and would be {order.Revision} at least. Its "
                    + "unit may use another folder than the one that was restored: 'daytwo restore undo' brings the cluster back as it was");
            }

            var hashes = await Hash(revision);
            return hashes.Distinct().Count() == 1
                ? null
                : string.Join(", ", members.Zip(hashes, (name, hash) => $"{name} {hash.Hash:x8}"));
        }

        Task<KeyValueHash[]> Hash(long at) =>
            Task.WhenAll(members.Select(name => machines[name].Ask(Verbs.HashData, at, ct)));
    }
}
