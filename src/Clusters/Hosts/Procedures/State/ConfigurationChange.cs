using System.Text.Json;
using Daytwo.Hosts.Description;
using Daytwo.Hosts.Facts;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Protocol;
using Daytwo.Hosts.Restoring;
using Daytwo.Hosts.Services;

namespace Daytwo.Hosts.State;

/// <summary>Gives running services new files, and the old ones back when they do not work with them.</summary>
/// <remarks>
/// Guarantee: a change that has not passed its checks is rolled back, without the API. After a crash the agent does that, or the next one
/// to change the machine. Only services that worked before are judged: for the others the change may be the first half of a repair.
/// </remarks>
internal sealed class ConfigurationChange(Machine machine)
{
    private const string Intent = MachineFiles.Own + "configuration.json";

    /// <summary>For a restart with its checks. systemd alone waits 90 s for a service that never says that it is ready.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(70);

    /// <summary>etcd and the apiserver read all data when they start.</summary>
    private static readonly TimeSpan LimitPerGiB = TimeSpan.FromMinutes(2);

    private readonly Dictionary<string, ServiceDuties> _working = new(StringComparer.Ordinal);
    private readonly RestartJournal _restarts = new(machine.Files);

    public bool IsOpen => machine.Files.Exists(Intent);

    /// <summary>Notes what works, and the way back.</summary>
    /// <exception cref="HostException">There would be none; nothing was changed.</exception>
    public async Task Begin(HostPlan plan, CancellationToken ct)
    {
        if (FixedSettings.Objection(plan, DatabaseBytes()) is { } objection)
        {
            throw new HostException($"{objection}. Nothing was changed on this machine");
        }

        HostChange[] edits = [.. plan.Changes.Where(change => change is { Kind: ChangeKind.WriteFile, Before: not null })];
        HostChange[] restarts = [.. plan.Changes.Where(change => change.Kind >= ChangeKind.ReloadService)];
        string[] services = [.. restarts.Select(restart => restart.Subject)];
        foreach (var service in services.Where(service => edits.Length > 0 && !service.StartsWith("daytwo-", StringComparison.Ordinal)))
        {
            if (await machine.Services.Fault(service, ct) is null)
            {
                _working[service] = await ServiceDuties.Read(machine, service, ct);
            }
        }

        if (_working.Count == 0)
        {
            return;
        }

        // What is removed does not come back, so the profile must not list it again.
        var removes = plan.Changes.Any(change => change.Kind < ChangeKind.InstallProgram);
        var former = edits.Where(edit => !removes || edit.Subject != HostProfile.Path)
            .Select(edit => new FormerFile(edit.Subject, edit.Before!, File.GetLastWriteTimeUtc(machine.Files.Locate(edit.Subject))));
        var processes = new List<FormerProcess>();
        foreach (var restart in restarts.Where(restart => _working.ContainsKey(restart.Subject)))
        {
            processes.Add(new FormerProcess(restart, await ProcessOf(restart.Subject, ct)));
        }

        Write(new ConfigurationIntent([.. former], [.. services.Except(_restarts.Read())], []) { Processes = processes });
    }

    /// <summary>Restarts or reloads a service whose new files are in place, and checks it.</summary>
    /// <exception cref="HostException">It does not work with them.</exception>
    public async Task Try(HostChange change, Func<CancellationToken, Task> restart, CancellationToken ct)
    {
        var (service, intent) = (change.Subject, Read()!);
        var duties = _working.GetValueOrDefault(service);
        if (duties is not null && await new RestartChecks(machine).OfStarts([service], ct) is [var obstacle, ..])
        {
            throw new HostException(obstacle);
        }

        // Before the intent, or the rollback would restart a member that etcd cannot do without.
        await new ServiceHealth(machine).CheckStop(service, ct);
        Write(intent with { Restarted = [.. intent.Restarted, change] });
        if (duties is null || !machine.HasNetwork)
        {
            await restart(ct);
            return;
        }

        var limit = Limit + (LimitPerGiB * DatabaseBytes() / (1L << 30));
        using var late = new CancellationTokenSource(limit, machine.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, ct);
        try
        {
            await restart(either.Token);
        }
        catch (HostException e) when (e.Message.EndsWith(IServices.Ended, StringComparison.Ordinal))
        {
            // After the rollback it would be buried under the log of a good start.
            throw new HostException($"{e.Message}. The end of its log:\n{await machine.Services.EndOfLog(service, ct)}", e);
        }
        catch (OperationCanceledException e) when (!ct.IsCancellationRequested)
        {
            throw new HostException($"{service} does not work after {limit.TotalSeconds:0} s; 'journalctl --unit={service}' shows why", e);
        }

        if (await duties.Neglected(ct) is { } fault)
        {
            throw new HostException($"{service} starts, but {fault}");
        }
    }

    public void Keep() => machine.Files.Delete(Intent);

    /// <summary>Does nothing unless a change is open.</summary>
    /// <returns>What does not work with the old files either; null when all does.</returns>
    public async Task<string?> RollBack(Action<string> progress, CancellationToken ct)
    {
        if (Read() is not { } intent)
        {
            return null;
        }

        foreach (var file in intent.Files)
        {
            progress($"roll back {file.Path}");
            machine.Files.Write(file.Path, file.Content, MachineFiles.Public);
            // A service that was not restarted would seem to run with outdated settings.
            File.SetLastWriteTimeUtc(machine.Files.Locate(file.Path), file.ChangedAt);
        }

        await machine.Services.ReadUnits(ct);
        string? fault = null;
        var readers = await ReadersOfNewFiles(intent, ct);
        // This process may be the agent, which must not end here.
        foreach (var change in readers.Where(change => change.Subject != OwnNames.AgentUnit))
        {
            progress(change.ToString());
            var own = await Restart(change, ct);
            fault ??= own;
        }

        foreach (var service in intent.Affected.Except(readers.Select(change => change.Subject)))
        {
            _restarts.Done(service);
        }

        machine.Files.Delete(Intent);
        return fault;
    }

    /// <summary>The services that the change has restarted, and those that a reboot or a crash has started meanwhile.</summary>
    private async Task<List<HostChange>> ReadersOfNewFiles(ConfigurationIntent intent, CancellationToken ct)
    {
        // The one that failed comes first, because the others may need it.
        var readers = intent.Restarted.Reverse().ToList();
        foreach (var (restart, identity) in intent.Processes ?? [])
        {
            if (readers.TrueForAll(reader => reader.Subject != restart.Subject) && await ProcessOf(restart.Subject, ct) != identity)
            {
                readers.Add(restart);
            }
        }

        return readers;
    }

    private async Task<string> ProcessOf(string service, CancellationToken ct) =>
        $"{machine.Files.Read(FactsReader.BootId)?.Trim()}/{(await machine.Services.Read([service], ct))[service].MainProcess}";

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
                await new ServiceHealth(machine).Restart(service, ct);
            }

            _restarts.Done(service);
            return null;
        }
        catch (HostException e)
        {
            return $"the rollback has not brought {service} back: {e.Message}";
        }
    }

    private long DatabaseBytes() => ClusterProcesses.FlagsOf("etcd", machine.Files)?.GetValueOrDefault("data-dir") is { } folder
        ? OwnData.Size(machine.Files, folder)
        : 0;

    private ConfigurationIntent? Read() =>
        machine.Files.Read(Intent) is { } text ? JsonSerializer.Deserialize(text, HostsJson.Default.ConfigurationIntent) : null;

    private void Write(ConfigurationIntent intent) =>
        machine.Files.Write(Intent, JsonSerializer.Serialize(intent, HostsJson.Default.ConfigurationIntent), MachineFiles.Private);
}
