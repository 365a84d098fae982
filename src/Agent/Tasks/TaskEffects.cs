using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Kubeadm;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.Agent.Renewal;
using Daytwo.Agent.Reporting;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Packages;
using Daytwo.AgentApi.Programs;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Renewal;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Tasks;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;
using Daytwo.Waiting;

namespace Daytwo.Agent.Tasks;

/// <summary>Runs the tasks of a machine, and writes their results.</summary>
internal sealed class TaskEffects(
    KubernetesClient client,
    Machine machine,
    HostProfile profile,
    Informer<HostTask> tasks,
    TaskJournal journal,
    MachineRenewal renewal,
    HostReporter reporter)
    : IEffects<TaskSeen, HostTaskStatus, TaskOrder>
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly StatusWriter<HostTask, HostTaskStatus> _status =
        new(client, Kinds.HostTasks, CrdsJson.Default.HostTaskStatus, "daytwo-agent");

    private volatile Task _resuming = Task.CompletedTask;

    public ValueTask<TaskSeen?> Observe(ReconcileContext context, CancellationToken ct) => Observe(ct);

    public ObjectReference Regarding(TaskSeen seen) => ObjectReference.To(Kinds.HostTasks.Type, seen.Task.Metadata);

    public bool IsCurrent(TaskSeen seen, HostTaskStatus status) =>
        JsonEquality.Of(seen.Task.Status, status, CrdsJson.Default.HostTaskStatus);

    public ValueTask<StepOutcome> WriteStatus(ReconcileContext context, TaskSeen seen, HostTaskStatus status, CancellationToken ct) =>
        _status.Write(context, seen.Task, status, ct);

    public async ValueTask<StepOutcome> Act(ReconcileContext context, TaskSeen seen, TaskOrder effect, CancellationToken ct)
    {
        // Not every task locks the machine, so nothing else keeps a resumed one from running twice at once.
        await Task.WhenAny(_resuming).WaitAsync(ct);
        return journal.Read(effect.Uid) is null && await Do(effect, ct) is { } busy ? StepOutcome.Failed(busy) : StepOutcome.Ok;
    }

    /// <summary>Ends what an earlier agent began, also while the API is away: half done, a machine may be without its kubelet.</summary>
    public Task Resume(CancellationToken ct) => _resuming =
        new Poll(machine.Time, PollInterval).Until(async () => journal.Begun is not { } begun || await Do(begun, ct) is null, ct);

    private async ValueTask<TaskSeen?> Observe(CancellationToken ct)
    {
        if (tasks.Store.Get(new ObjectKey("", profile.Name)) is not { Metadata.DeletionTimestamp: null } task)
        {
            return null;
        }

        var host = (await client.Get(Kinds.Hosts, null, profile.Name, ct)).OrNull();
        var turn = task.Spec.Holder is null
            ? null
            : (await client.Get(Lease.Resource, Kinds.SecretsNamespace, Kinds.ControlPlaneLease, ct)).OrNull()?.Spec;
        await using var session = await HostSession.Here(profile.Name, machine, ct);
        // Before the result: a task that ends in between must not look as if it had never begun.
        var hasBegun = journal.HasBegun(task.Metadata.Uid);
        return new TaskSeen(task, profile, host?.Spec ?? new HostSpec(), session.Epoch, turn, journal.Read(task.Metadata.Uid))
        {
            HasChangedNothing = !hasBegun,
            MinValidity = ShortestValidity.Of(ShortestValidity.Lowered(machine.Files.Read(ShortestValidity.File))),
        };
    }

    /// <summary>Decides again with what the API says now.</summary>
    private async Task<bool> MayStillBegin(TaskOrder order, CancellationToken ct) =>
        await Observe(ct) is { } seen && TaskDecisions.Decide(seen, machine.Time.GetUtcNow()).Effect?.Uid == order.Uid;

    /// <returns>Why it cannot begin now; null when it has finished.</returns>
    private async Task<string?> Do(TaskOrder order, CancellationToken ct)
    {
        var isFirstTry = !journal.HasBegun(order.Uid);
        try
        {
            if (!isFirstTry && !TaskKind.OfAny(order.Spec).IsResumed)
            {
                await EndInterrupted(order, ct);
                return null;
            }

            await using var session = await HostSession.Here(profile.Name, machine, ct);
            var download = await Download(session, order.Spec, ct);
            // A download takes minutes, in which the Lease may be lost or the Host paused.
            if (download is not null && isFirstTry && !await MayStillBegin(order, ct))
            {
                return "the task may no longer begin; its status says why";
            }

            journal.Begin(order);
            var result = await Do(session, order, download, ct);
            if (order.Rotation is { } entry)
            {
                new RotationHistory(machine.Files).Add(entry);
            }

            journal.End(result);
        }
        catch (HostException e) when (e.Busy)
        {
            if (isFirstTry)
            {
                // The machine is unchanged, so the pause and the Lease count again at the next try.
                journal.Cancel();
            }

            return e.Message;
        }
        catch (HostException e) when (!ct.IsCancellationRequested)
        {
            journal.End(new TaskResult(order.Uid, false, e.Message, machine.Time.GetUtcNow()) { Reason = e.Blocker.Reason });
        }

        reporter.Hurry();
        return null;
    }

    private async Task EndInterrupted(TaskOrder order, CancellationToken ct)
    {
        await Sandbox.Clear(machine, ct);
        const string Message = "the run was interrupted, because the agent or its machine has restarted";
        journal.End(new TaskResult(order.Uid, false, Message, machine.Time.GetUtcNow()) { IsInterrupted = true });
    }

    /// <summary>Fetches the programs of an upgrade, which changes nothing that runs.</summary>
    /// <returns>Null for other tasks, and for an upgrade by kubeadm.</returns>
    private async Task<Downloaded?> Download(HostSession session, HostTaskSpec spec, CancellationToken ct)
    {
        var wanted = spec switch
        {
            { Upgrade: { } upgrade } when !IsKubeadms(upgrade.Unit) =>
                new ReleasedProgram(profile.ProgramOf(upgrade.Unit), upgrade.Version),
            { Trial: { Step: TrialStep.Begin } trial } => new ReleasedProgram(trial.Program ?? "", trial.Version),
            _ => null,
        };
        if (wanted is null)
        {
            return null;
        }

        var release = await ReleaseChoice.Make(session, wanted, spec.Digests, ct);
        return new Downloaded(await session.Ask(Verbs.FetchPrograms, release.Program, ct), release.Digests);
    }

    private bool IsKubeadms(string unit) => KubeadmInstall.Owns(profile.ProgramOf(unit), machine.Files);

    private async Task<TaskResult> Do(HostSession session, TaskOrder order, Downloaded? download, CancellationToken ct)
    {
        switch (order.Spec)
        {
            case { Restart: { } restart }:
                await session.Ask(Verbs.Restart, restart.Unit, ct);
                return Done($"{restart.Unit} was restarted and works");
            case { Renew: { } renew }:
                foreach (var path in renew.Certificates)
                {
                    await renewal.Renew(session, path, renew.Validity, ct);
                }

                return Done($"{string.Join(", ", renew.Certificates)} {(renew.Certificates.Count == 1 ? "was" : "were")} renewed");
            case { Authority: { } authority }:
                return Done($"{authority.Name}: {authority.Step} is done") with { Sealed = await AuthoritySteps.Do(session, authority, ct) };
            case { Key: { } key }:
                return await KeySteps.Do(session, key, Done, ct);
            case { Plugins: { } plugins }:
                var released = new ReleasedProgram(ReleasedProgram.Plugins, plugins.Version);
                var set = await ReleaseChoice.Make(session, released, order.Spec.Digests, ct);
                await session.Ask(Verbs.InstallPlugins, set.Program, ct);
                return Done($"CNI plugins upgraded to {plugins.Version}") with { Digests = set.Digests };
            case { Drill: { } drill }:
                return Done(await DrillStep.Do(session, machine, drill, ct));
            case { Rehearse: { } rehearse }:
                var found = await DrillStep.Rehearse(session, machine, rehearse, ct);
                return Done($"{rehearse.Version} was rehearsed; findings: {found.Findings?.Count ?? 0}") with { Rehearsal = found };
            case { TrySettings: { } settings } when settings.Programs.Any(program => KubeadmInstall.Owns(program, machine.Files)):
                var ofKubeadm = await SettingsStep.OfKubeadm(session, settings, ct);
                return Done($"the upgrade by kubeadm was checked; findings: {ofKubeadm.Findings.Count}") with { Settings = ofKubeadm };
            case { TrySettings: { } settings }:
                var (judged, digests) = await SettingsStep.Do(session, settings, order.Spec.Digests, ct);
                return Done($"the settings were tried; findings: {judged.Findings.Count}") with { Settings = judged, Digests = digests };
            case { Trial: { } trial }:
                var digest = download?.Programs.FirstOrDefault()?.Digest;
                return Done(await TrialSteps.Do(session, trial, digest, ct)) with { Digests = download?.Digests };
            case { MigrateFor: not null }:
                return Done($"objects written in their current version: {await session.Ask(UpgradeVerbs.MigrateStorage, Nothing.Value, ct)}");
            case { CoreDNS: { } coreDns }:
                await session.Ask(UpgradeVerbs.UpgradeCoreDns, coreDns, ct);
                return Done($"CoreDNS works with {coreDns}");
            case { Defragment: { } defragment }:
                var size = await session.Ask(Verbs.Defragment, defragment.MemberID, ct);
                return Done($"etcd's database has {size.After >> 20} MiB; it had {size.Before >> 20}");
            case { System: { } system }:
                return await new SystemSteps(session, machine.Time, Done).Do(system, ct);
            case { FindPatch: { } search }:
                var patch = await session.Ask(SystemVerbs.FindPatch, new PatchSearch(search.From, search.MinAge ?? TimeSpan.Zero), ct);
                return Done(patch.Length > 0 ? $"found {patch}" : "found no patch release") with { Release = patch };
            case { Reboot: { } reboot }:
                await session.Ask(Verbs.Reboot, reboot.BootID, ct);
                return Done("the machine has restarted");
            case { Upgrade: { } upgrade } when download is null:
                await session.Ask(UpgradeVerbs.RunKubeadm, new ReleasedProgram(profile.ProgramOf(upgrade.Unit), upgrade.Version), ct);
                return Done($"{upgrade.Unit} works with {upgrade.Version}");
            case { Upgrade: { } upgrade }:
                return await Swap(upgrade.Unit, download.Programs, upgrade.Version) with { Digests = download.Digests };
            case { Swap: { } swap }:
                return await Swap(swap.Unit, [.. swap.Programs.Select(program => new WantedProgram(program.Name, program.Sha256))], "the new binaries");
            default:
                throw new HostException("this agent has no procedure for this task; upgrade it with 'daytwo install --spec'");
        }

        async Task<TaskResult> Swap(string unit, WantedProgram[] programs, string what)
        {
            var result = await session.Ask(Verbs.Swap, new Daytwo.AgentApi.Swapping.SwapOrder(unit, programs), ct);
            return result.Stays
                ? Done($"{unit} works with {what}")
                : Done($"{unit} has its old binaries back, because it did not work with {what}: {result.Fault}") with { Succeeded = false };
        }

        TaskResult Done(string message) => new(order.Uid, true, message, machine.Time.GetUtcNow());
    }

    private sealed record Downloaded(WantedProgram[] Programs, IReadOnlyDictionary<string, string>? Digests);
}
