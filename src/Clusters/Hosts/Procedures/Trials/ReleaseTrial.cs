using Daytwo.Hosts.Description;
using Daytwo.Hosts.Facts;
using Daytwo.Hosts.Programs;
using Daytwo.Hosts.Services;
using Daytwo.Hosts.State;
using Daytwo.Waiting;

namespace Daytwo.Hosts.Trials;

/// <summary>Runs the control plane's programs of the next minor release, which behave as the old one until they are committed.</summary>
/// <remarks>
/// Guarantees: until the commit, a new binary is never installed without its flag, wherever a step is interrupted. Each step can be
/// repeated, and none needs the API. The way back needs no download.
/// </remarks>
internal sealed class ReleaseTrial(Machine machine, ProgramStore programs)
{
    private const string ApiServer = TrialRecord.ApiServer;

    private readonly TrialFiles _files = new(machine.Files);
    private readonly TrialChecks _checks = new(machine, programs);
    private readonly ServiceHealth _health = new(machine);

    public async Task<TrialAnswer> Read(CancellationToken ct)
    {
        var trial = _files.Read();
        return new TrialAnswer(trial, trial?.Find(ApiServer) is { } server && await machine.Services.Fault(server.Unit, ct) is null);
    }

    /// <exception cref="HostException">It was refused; or the program did not work, and has its old binary back.</exception>
    public async Task Begin(TrialRequest order, CancellationToken ct)
    {
        var wanted = new WantedProgram(order.Program!, order.Digest!);
        await AwaitWhatItNeeds(wanted.Name, ct);
        var trial = await _checks.Admit(order, _files.Read(), ct);
        var (program, minor) = (trial.Find(wanted.Name)!, TrialChecks.MinorOf(trial.From));
        if (programs.InstalledDigest(wanted.Name) == wanted.Digest && await Unproven(program, minor, ct) is null)
        {
            return;
        }

        await Write(trial, ct);
        var fault = $"a drop-in of {program.Unit} overrides {UnitFiles.TrialDropIn}: give it a name that sorts earlier";
        if (new UnitFiles(machine.Files).CommandOf(program.Unit).Words.Contains($"--{TrialRecord.Flag}={minor}"))
        {
            programs.Install(wanted, program.Place);
            fault = await Restart(program, ct) ?? await Unproven(program, minor, ct);
        }

        if (fault is not null)
        {
            fault = $"{program.Name} did not work with {trial.To}: {fault}";
            var lasting = await Undo(order with { Fault = fault }, ct);
            throw new HostException(string.Join(". ", [fault, "It has its old binary back", .. lasting]));
        }
    }

    /// <summary>Without a program, the machine only promises not to go back by itself.</summary>
    /// <exception cref="HostException">It was refused; or the program did not work, and emulates again.</exception>
    public async Task Commit(TrialRequest order, CancellationToken ct)
    {
        if (_files.Read() is not { State: not TrialState.Undone } trial || trial.Id != order.Id)
        {
            throw new HostException($"the trial {order.Id} cannot be committed: this machine has undone it, or does not know it");
        }

        if (order.Program is null && trial.State == TrialState.Running)
        {
            Array.ForEach(trial.Programs, tried => _checks.RequireNoCopiedFlag(tried.Unit));
            await new RestartChecks(machine).RequireStarts(trial.Programs.Select(tried => tried.Unit), ct);
            _files.Write(trial with { State = TrialState.Prepared });
        }

        if (trial.Find(order.Program ?? "") is not { } program)
        {
            return;
        }

        await AwaitWhatItNeeds(program.Name, ct);
        trial = trial with { State = TrialState.Committed };
        await Write(trial.With(program with { Flags = "" }), ct);
        if ((await Restart(program, ct) ?? await Unproven(program, null, ct)) is { } fault)
        {
            await Write(trial.With(program with { Flags = _checks.FlagsOf(program.Name, trial.From) }), ct);
            var outcome = await Restart(program, ct) is { } lasting ? $"does not work with it either ({lasting})" : "has it again";
            throw new HostException($"{program.Name} did not work without --{TrialRecord.Flag}, and {outcome}: {fault}");
        }

        _files.Write(trial.Without(program.Name));
    }

    /// <summary>Without a program, the machine only refuses all other steps of this trial from now on.</summary>
    /// <returns>What does not work with the old release either.</returns>
    /// <exception cref="HostException">It is too late; or going back would break the API on the other machines, too.</exception>
    public async Task<string[]> Undo(TrialRequest order, CancellationToken ct)
    {
        var trial = NoteUndo(order);
        if (trial.Find(order.Program ?? "") is not { } program)
        {
            return [];
        }

        var former = new WantedProgram(program.Name, program.Former);
        if (program.Flags.Length > 0 && await machine.Services.Fault(program.Unit, ct) is null)
        {
            _checks.RequireNoCopiedFlag(program.Unit);
            await _checks.RequireStart(program.Unit, former, trial.From, ct);
            program = program with { HasWorked = true };
        }

        programs.Install(former, program.Place);
        await Write(trial.With(program with { Flags = "" }), ct);
        string[] faults = [];
        if (program.Name == ApiServer)
        {
            faults = await RestartApiServer(program, trial.From, ct);
        }
        else
        {
            // The API may be down. It is judged when its apiserver is back.
            await machine.Services.Halt(program.Unit, ct);
            await Launch(program.Unit, ct);
        }

        _files.Write(trial.Without(program.Name));
        return faults;
    }

    private TrialRecord NoteUndo(TrialRequest order)
    {
        var trial = _files.Read();
        if (trial?.Id != order.Id)
        {
            TrialChecks.RequireNoOther(trial);
            trial = new TrialRecord(order.Id, "", "", TrialState.Running, []);
        }

        if (trial.State == TrialState.Committed)
        {
            throw new HostException($"{trial.To} is committed; only 'daytwo restore apply --with-versions' leads back to {trial.From}");
        }

        if (trial.State == TrialState.Prepared && order.Fault is not null)
        {
            throw new HostException($"this machine does not go back by itself, because another one may have committed {trial.To}");
        }

        if (trial.State != TrialState.Undone)
        {
            trial = trial with { State = TrialState.Undone, Fault = order.Fault };
            _files.Write(trial);
        }

        return trial;
    }

    private async Task<string[]> RestartApiServer(TriedProgram server, string release, CancellationToken ct)
    {
        await AwaitWhatItNeeds(ApiServer, ct);
        if (await Restart(server, ct) is { } fault)
        {
            var message = $"{ApiServer} has {release} again, and does not work: {fault}";
            return server.HasWorked ? throw new HostException(message) : [message];
        }

        var faults = new List<string>();
        foreach (var unit in TrialRecord.ControlPlane.Skip(1).Select(UnitIfAny).OfType<string>())
        {
            await Launch(unit, ct);
            if (await _health.Await(unit, ct) is { } own)
            {
                faults.Add($"{unit} does not work with {release} either: {own}");
            }
        }

        return [.. faults];
    }

    /// <summary>After a power cut, a step is resumed before the other services answer.</summary>
    private async Task AwaitWhatItNeeds(string program, CancellationToken ct)
    {
        if (UnitIfAny(program == ApiServer ? "etcd" : ApiServer) is { } needed)
        {
            await _health.Await(needed, ct);
        }
    }

    private string? UnitIfAny(string program) =>
        ProfileFile.Read(machine.Files)?.Components.FirstOrDefault(one => one.Program == program)?.Unit;

    /// <param name="minor">What it should emulate; null for nothing.</param>
    /// <returns>Null when the running program shows that it does.</returns>
    private async Task<string?> Unproven(TriedProgram program, string? minor, CancellationToken ct)
    {
        var running = (await ClusterProcesses.Read(machine.Files, machine.Services, ct))[program.Name];
        if (running is null || running.Flags.GetValueOrDefault(TrialRecord.Flag) != minor)
        {
            return $"it does not run with the flags of {program.Unit}";
        }

        if (await _health.Await(program.Unit, ct) is { } fault)
        {
            return fault;
        }

        if (program.Name != ApiServer || !machine.HasNetwork)
        {
            return null;
        }

        var poll = new Poll(machine.Time, TimeSpan.FromSeconds(1)) { MostTries = 5 };
        if (await poll.Until(() => ServedVersion.Read(machine.Files, ct), answer => answer is not null, ct) is not { } served)
        {
            return "it does not answer /version";
        }

        return served.Emulated == minor ? null : $"its /version says that it emulates {served.Emulated ?? "nothing"}";
    }

    private async Task<string?> Restart(TriedProgram program, CancellationToken ct)
    {
        try
        {
            await machine.Services.ForgetFailures(program.Unit, ct);
            return await _health.Cycle(program.Unit, ct) is { } fault ? $"{fault}; 'journalctl --unit={program.Unit}' shows more" : null;
        }
        catch (HostException e)
        {
            return e.Message;
        }
    }

    private async Task Launch(string unit, CancellationToken ct)
    {
        await machine.Services.ForgetFailures(unit, ct);
        await machine.Services.Launch(unit, ct);
    }

    private Task Write(TrialRecord trial, CancellationToken ct)
    {
        _files.Write(trial);
        return machine.Services.ReadUnits(ct);
    }
}
