using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Procedures.Changing;
using Daytwo.Agent.Procedures.Facts;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Procedures.State;

/// <summary>New files for running services, as a plan of <see cref="HostKeeper"/> has them.</summary>
/// <remarks>
/// Only services that worked before are judged: for the others the change may be the first half of a repair. An interrupted change is
/// always rolled back, because the rest of its plan is unknown.
/// </remarks>
internal sealed class SettingsChange(Machine machine, ConfigurationIntent intent, Action<string> progress) : ReversibleChange
{
    private static readonly ChangeJournal<ConfigurationIntent> Journal = new("configuration.json", HostsJson.Default.ConfigurationIntent);

    /// <summary>For a restart with its checks. systemd alone waits 90 s for a service that never says that it is ready.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(70);

    /// <summary>etcd and the apiserver read all data when they start.</summary>
    private static readonly TimeSpan LimitPerGiB = TimeSpan.FromMinutes(2);

    private readonly RestartJournal _restarts = new(machine.Files);
    private ConfigurationIntent _intent = intent;

    public override Setup Before => new() { Settings = _intent.Files };

    /// <summary>What the services did before the change.</summary>
    private Dictionary<string, ServiceDuties> Working { get; init; } = [];

    /// <summary>Null for a change that was interrupted.</summary>
    private Func<SettingsChange, Task>? CarryOut { get; init; }

    public static bool IsOpen(MachineFiles files) => Journal.Exists(files);

    /// <returns>What does not work with the old files either; null when all does, or no change was interrupted.</returns>
    public static async Task<string?> FinishInterrupted(Machine machine, Action<string> progress, CancellationToken ct) =>
        Journal.Read(machine.Files) is { } intent
            ? (await new ChangeProcedure(machine).Finish(new SettingsChange(machine, intent, progress), ct)).Lasting.FirstOrDefault()
            : null;

    /// <summary>Notes what works. It changes nothing.</summary>
    /// <param name="carryOut">Carries out the plan, and lets <see cref="Try"/> make its restarts.</param>
    /// <returns>Null when the plan touches no service that works.</returns>
    /// <exception cref="HostException">There would be no way back.</exception>
    public static async Task<SettingsChange?> Of(
        Machine machine, HostPlan plan, Func<SettingsChange, Task> carryOut, Action<string> progress, CancellationToken ct)
    {
        if (FixedSettings.Objection(plan, DatabaseBytes(machine.Files)) is { } objection)
        {
            throw new HostException($"{objection}. Nothing was changed on this machine");
        }

        HostChange[] edits = [.. plan.Changes.Where(change => change is { Kind: ChangeKind.WriteFile, Before: not null })];
        HostChange[] restarts = [.. plan.Changes.Where(change => change.Kind >= ChangeKind.ReloadService)];
        string[] services = [.. restarts.Select(restart => restart.Subject)];
        var working = new Dictionary<string, ServiceDuties>(StringComparer.Ordinal);
        foreach (var service in services.Where(service => edits.Length > 0 && !service.StartsWith("daytwo-", StringComparison.Ordinal)))
        {
            if (await machine.Components[service].Diagnose(ct) is null)
            {
                working[service] = await ServiceDuties.Read(machine, service, ct);
            }
        }

        if (working.Count == 0)
        {
            return null;
        }

        // What is removed does not come back, so the profile must not list it again.
        var removes = plan.Changes.Any(change => change.Kind < ChangeKind.InstallProgram);
        var former = edits.Where(edit => !removes || edit.Subject != HostProfile.Path)
            .Select(edit => new FormerFile(edit.Subject, edit.Before!, File.GetLastWriteTimeUtc(machine.Files.Locate(edit.Subject))));
        var processes = new List<FormerProcess>();
        foreach (var restart in restarts.Where(restart => working.ContainsKey(restart.Subject)))
        {
            processes.Add(new FormerProcess(restart, await ProcessOf(machine, restart.Subject, ct)));
        }

        var affected = services.Except(new RestartJournal(machine.Files).Read());
        var intent = new ConfigurationIntent([.. former], [.. affected], []) { Processes = processes };
        return new SettingsChange(machine, intent, progress) { Working = working, CarryOut = carryOut };
    }

    public override Task Open(CancellationToken ct)
    {
        Journal.Write(machine.Files, _intent);
        return Task.CompletedTask;
    }

    public override async Task<string?> Install(CancellationToken ct)
    {
        try
        {
            await CarryOut!(this);
            return null;
        }
        catch (Exception e) when (e is HostException or IOException)
        {
            return e.Message;
        }
    }

    /// <summary>Each service was checked at its restart, before the next one was touched.</summary>
    public override Task<string?> Prove(CancellationToken ct) => Task.FromResult(CarryOut is null ? "it was interrupted" : null);

    /// <summary>Restarts or reloads a service whose new files are in place, and checks it.</summary>
    /// <exception cref="HostException">It does not work with them.</exception>
    public async Task Try(HostChange change, Func<CancellationToken, Task> restart, CancellationToken ct)
    {
        var service = change.Subject;
        var duties = Working.GetValueOrDefault(service);
        if (duties is not null && await new RestartChecks(machine).OfStarts([service], ct) is [var obstacle, ..])
        {
            throw new HostException(obstacle);
        }

        // Before the intent, or the rollback would restart a member that etcd cannot do without.
        await new ServiceHealth(machine).CheckStop(service, ct);
        _intent = _intent with { Restarted = [.. _intent.Restarted, change] };
        Journal.Write(machine.Files, _intent);
        if (duties is null || !machine.HasNetwork)
        {
            await restart(ct);
            return;
        }

        var limit = Limit + (LimitPerGiB * DatabaseBytes(machine.Files) / (1L << 30));
        using var late = new CancellationTokenSource(limit, machine.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, ct);
        try
        {
            await restart(either.Token);
        }
        catch (HostException e) when (e.HasServiceEnded)
        {
            // After the rollback it would be buried under the log of a good start.
            throw new HostException($"{e.Message}. The end of its log:\n{await machine.Components[service].ReadLog(ct)}", e);
        }
        catch (OperationCanceledException e) when (!ct.IsCancellationRequested)
        {
            throw new HostException($"{service} does not work after {limit.TotalSeconds:0} s; '{ComponentCommands.Of(service).Log}' shows why", e);
        }

        if (await duties.Neglected(ct) is { } fault)
        {
            throw new HostException($"{service} starts, but {fault}");
        }
    }

    public override Task<string?> BeginRollback(string? fault, CancellationToken ct)
    {
        foreach (var file in _intent.Files)
        {
            progress($"roll back {file.Path}");
        }

        return Task.FromResult<string?>(null);
    }

    public override async Task<string[]> Revive(CancellationToken ct)
    {
        await machine.Services.ReadUnits(ct);
        var faults = new List<string?>();
        var readers = await ReadersOfNewFiles(ct);
        // This process may be the agent, which must not end here.
        foreach (var change in readers.Where(change => change.Subject != OwnNames.AgentUnit))
        {
            progress(change.ToString());
            faults.Add(await Restart(change, ct));
        }

        foreach (var service in _intent.Affected.Except(readers.Select(change => change.Subject)))
        {
            _restarts.Done(service);
        }

        return [.. faults.OfType<string>()];
    }

    public override void Close(ChangeOutcome outcome) => Journal.Delete(machine.Files);

    private static async Task<string> ProcessOf(Machine machine, string service, CancellationToken ct) =>
        $"{machine.Files.Read(FactsReader.BootId)?.Trim()}/{(await machine.Components[service].ReadState(ct)).MainProcess}";

    private static long DatabaseBytes(MachineFiles files) =>
        ClusterProcesses.FlagsOf("etcd", files)?.GetValueOrDefault("data-dir") is { } folder ? OwnData.Size(files, folder) : 0;

    /// <summary>The services that the change has restarted, and those that a reboot or a crash has started meanwhile.</summary>
    private async Task<List<HostChange>> ReadersOfNewFiles(CancellationToken ct)
    {
        // The one that failed comes first, because the others may need it.
        var readers = _intent.Restarted.Reverse().ToList();
        foreach (var (restart, identity) in _intent.Processes ?? [])
        {
            var isListed = readers.Exists(reader => reader.Subject == restart.Subject);
            if (!isListed && await ProcessOf(machine, restart.Subject, ct) != identity)
            {
                readers.Add(restart);
            }
        }

        return readers;
    }

    private async Task<string?> Restart(HostChange change, CancellationToken ct)
    {
        var service = change.Subject;
        try
        {
            _restarts.Need(service);
            if (change.Kind == ChangeKind.ReloadService)
            {
                await machine.Services.Reload(service, ct);
            }
            else
            {
                await new ServiceHealth(machine).RestartRolledBack(service, ct);
            }

            _restarts.Done(service);
            return null;
        }
        catch (HostException e)
        {
            return $"the rollback has not brought {service} back: {e.Message}";
        }
    }
}
