using System.Globalization;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Health;
using Daytwo.Etcd.Maintenance;
using Daytwo.Pki;

namespace Daytwo.Agent.Procedures.Health;

/// <summary>Looks at the services and disks of a machine. It changes nothing, and is cheap enough to repeat every few seconds.</summary>
internal sealed class CheckupReader(Machine machine)
{
    /// <summary>Services are asked side by side, each at most twice and for 5 s.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(14);

    /// <summary>By unit. Only a restart changes which files a program uses.</summary>
    private readonly Dictionary<string, Setup> _setups = new(StringComparer.Ordinal);

    /// <exception cref="HostException">The machine belongs to no cluster, or systemd does not answer.</exception>
    public async Task<Checkup> Read(CancellationToken ct)
    {
        using var over = new CancellationTokenSource(Limit, machine.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, over.Token);
        try
        {
            return await Check(either.Token);
        }
        catch (OperationCanceledException e) when (!ct.IsCancellationRequested)
        {
            throw new HostException($"the checkup took more than {Limit.TotalSeconds:0} s: systemd hangs, or the machine is overloaded", e);
        }
    }

    private async Task<Checkup> Check(CancellationToken ct)
    {
        // A restart that ends while services are asked still explains their answers.
        var wasChanging = MachineLock.IsHeld(machine.Files);
        var profile = ProfileFile.Read(machine.Files)
            ?? throw new HostException("Daytwo does not look after this machine yet: run 'daytwo install --spec', or 'daytwo cluster apply'");
        var parts = profile.Components.Where(component => component.Unit.Length > 0).DistinctBy(component => component.Unit).ToArray();
        var states = await machine.Components.Read([.. parts.Select(part => part.Unit)], ct);
        var services = (await Task.WhenAll(parts.Select(part => Service(part, states[part.Unit], ct)))).OfType<PartFault>().ToArray();
        var working = parts.ExceptBy(services.Select(fault => fault.Unit), part => part.Unit).ToArray();
        var (members, alarm) = await Member(working.FirstOrDefault(part => part.Program == "etcd"), ct);
        var servers = working.Any(part => part.Program == "haproxy") ? await HaproxyMaster.Ask(machine, HaproxyMaster.ShowServers, ct) : "";
        var damaged = await Task.WhenAll(working.Select(part => Files(part, states[part.Unit], ct)));
        // Beside another fault it would only repeat that one.
        var scheduler = working.FirstOrDefault(part => part.Program == SchedulerSync.Program);
        var isAllElseWell = services.Length == 0 && damaged.All(fault => fault is null);
        var unsynced = scheduler is not null && isAllElseWell ? await Scheduling(scheduler, states[scheduler.Unit], ct) : null;
        PartFault?[] faults = [.. Disks(parts, states), .. services, alarm, .. damaged, unsynced];
        return new Checkup(machine.Time.GetUtcNow(), [.. faults.OfType<PartFault>()])
        {
            IsChanging = wasChanging || MachineLock.IsHeld(machine.Files),
            Members = members,
            RestoreStepAt = MemberRestore.LastUnfinishedStep(machine.Files),
            Unreached = HaproxyMaster.Unreached(servers),
            Restarts = [.. parts.Select(part => new RestartCount(part.Program, part.Unit, states[part.Unit].Restarts))],
        };
    }

    private async Task<PartFault?> Service(HostComponent part, ServiceState state, CancellationToken ct)
    {
        var process = state.MainProcess ?? 0;
        var isFrozen = process > 0 && Workers(part.Program, process).Append(process).Any(IsStoppedBySignal);
        var answer = state.Active && !isFrozen ? await machine.Components[part.Unit].DiagnoseRunning(ct) : null;
        var age = process > 0 && state.Restarts > 0 ? machine.Time.GetUtcNow() - ProcessStart.Of(process, machine.Files) : null;
        if (ServiceVerdict.Of(state, isFrozen, age, answer) is not { } trouble)
        {
            return null;
        }

        if (part.Program == "etcd" && trouble == Trouble.Unhealthy && await AnswersAlone(ct))
        {
            return new PartFault(part.Program, part.Unit, Trouble.NoQuorum);
        }

        if (ServiceVerdict.IsGivenUp(state))
        {
            return new PartFault(part.Program, part.Unit, trouble, "systemd has given up, so start it again when the cause is fixed");
        }

        return answer is not null && trouble is Trouble.Unhealthy or Trouble.Starting
            ? new PartFault(part.Program, part.Unit, trouble, answer.Message) { IsCertificateExpired = answer.IsCertificateExpired }
            : new PartFault(part.Program, part.Unit, trouble);
    }

    /// <summary>The main process of HAProxy only starts the one that handles connections.</summary>
    private IEnumerable<int> Workers(string program, int process) => program != "haproxy"
        ? []
        : ProcessTable.Text(machine.Files.Locate($"/proc/{process}/task/{process}/children"))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(child => int.Parse(child, CultureInfo.InvariantCulture));

    /// <summary>The state follows the name, which may itself have parentheses.</summary>
    private bool IsStoppedBySignal(int process)
    {
        var stat = ProcessTable.Text(machine.Files.Locate($"/proc/{process}/stat"));
        return stat[(stat.LastIndexOf(')') + 1)..].StartsWith(" T", StringComparison.Ordinal);
    }

    /// <summary>Whether the member answers what needs no other member, and knows no leader.</summary>
    private async Task<bool> AnswersAlone(CancellationToken ct)
    {
        try
        {
            return !await LocalMember.Use(machine.Files, machine.Time, member => member.HasLeader(ct));
        }
        catch (HostException)
        {
            // Then it is unhealthy for a reason of its own, which the caller has.
            return false;
        }
    }

    /// <param name="etcd">Null when the machine has no member that works.</param>
    private async Task<(ListedMember[]? Members, PartFault? Alarm)> Member(HostComponent? etcd, CancellationToken ct)
    {
        if (etcd is null)
        {
            return default;
        }

        try
        {
            var (members, alarms) =
                await LocalMember.Use(machine.Files, machine.Time, async member => (await member.List(ct), await member.OwnAlarms(ct)));
            var listed = members.Select(member => new ListedMember(member.PeerUrls is [var peer, ..] ? peer : "", member.IsLearner));
            var trouble = alarms.Contains(AlarmType.Corrupt) ? Trouble.Corrupt : Trouble.NoSpace;
            return ([.. listed], alarms.Length == 0 ? null : new PartFault(etcd.Program, etcd.Unit, trouble));
        }
        catch (HostException)
        {
            // It worked a moment ago. The next checkup names the fault if it stays.
            return default;
        }
    }

    private async Task<PartFault?> Files(HostComponent part, ServiceState state, CancellationToken ct)
    {
        string? fault;
        try
        {
            fault = SetupOf(part, state).Files is { } needed ? await needed.Fault(ct) : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or HostException or PkiException)
        {
            fault = $"a file of {part.Program} cannot be read: {e.Message}";
        }

        return fault is null ? null : new PartFault(part.Program, part.Unit, Trouble.DamagedFile, fault);
    }

    private async Task<PartFault?> Scheduling(HostComponent scheduler, ServiceState state, CancellationToken ct) =>
        SetupOf(scheduler, state).Flags is { } flags ? await SchedulerSync.Check(scheduler.Unit, flags, machine.Files, ct) : null;

    private Setup SetupOf(HostComponent part, ServiceState state)
    {
        if (!_setups.TryGetValue(part.Unit, out var known) || known.Process != state.MainProcess)
        {
            var service = state.MainProcess > 0 ? ClusterProcesses.ServiceOf(part.Program, machine.Files) : null;
            var files = service is null ? null : new NeededFiles(service, machine.Files);
            var folders = ProgramDisks.FoldersOf(part.Program, machine.Files);
            _setups[part.Unit] = known = new Setup(state.MainProcess, folders, files, service?.Flags);
        }

        return known;
    }

    private PartFault[] Disks(HostComponent[] parts, IReadOnlyDictionary<string, ServiceState> states)
    {
        var faults = new List<PartFault?> { ProgramDisks.Check(PartFault.System, "", "/", machine.Files) };
        foreach (var part in parts)
        {
            var folders = SetupOf(part, states[part.Unit]).Folders;
            faults.AddRange(folders.Select(folder => ProgramDisks.Check(part.Program, part.Unit, folder, machine.Files)));
        }

        // A disk that several use is named once, and the root file system stands for all that are on it.
        return [.. faults.OfType<PartFault>().DistinctBy(fault => MountTable.Of(machine.Files, fault.Folder!))];
    }

    /// <param name="Folders">Where the program keeps its data.</param>
    private sealed record Setup(int? Process, string[] Folders, NeededFiles? Files, IReadOnlyDictionary<string, string>? Flags);
}
