using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Services;
using Daytwo.Agent.Procedures.Swapping;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Trials;
using Daytwo.Releases;

namespace Daytwo.Agent.Procedures.Trials;

/// <summary>Decides whether a program may begin a trial, and with which flags. Nothing stops for that.</summary>
internal sealed class TrialChecks(Machine machine, ProgramStore programs)
{
    /// <returns>Such as <c>1.36</c>: the flag takes no patch release.</returns>
    public static string MinorOf(string release) => Version.Parse(release[1..]).ToString(2);

    public static void RequireNoOther(TrialRecord? known)
    {
        if (known is { Programs: [_, ..] })
        {
            throw new HostException($"another trial, of {known.To}, is not finished; 'daytwo upgrade undo --spec cluster.yaml' ends it");
        }
    }

    /// <returns>The trial, with this program in it.</returns>
    /// <exception cref="HostException">It may not.</exception>
    public async Task<TrialRecord> Admit(TrialRequest order, TrialRecord? known, CancellationToken ct)
    {
        var wanted = new WantedProgram(order.Program!, order.Digest!);
        if (!TrialRecord.ControlPlane.Contains(wanted.Name))
        {
            throw new HostException($"{wanted.Name} cannot emulate a release; only {string.Join(", ", TrialRecord.ControlPlane)} can");
        }

        if (known?.Id != order.Id)
        {
            RequireNoOther(known);
            if (UnitObstacles(machine.Files) is [var first, ..])
            {
                throw new HostException(first);
            }

            known = null;
        }
        else if (known.State != TrialState.Running || known.To != order.Release)
        {
            throw new HostException($"the trial {order.Id} is over on this machine, or is not of {order.Release}");
        }
        else if (known.Find(wanted.Name) is not null)
        {
            return known;
        }

        var (unit, place) = (ProfileFile.UnitOf(wanted.Name, machine.Files), programs.PlaceOf(wanted.Name));
        if ((ProgramPlace.Objection(place, machine.Files) ?? await new ServiceHealth(machine).Await(unit, ct)) is { } obstacle)
        {
            throw new HostException($"{unit} was not stopped, because it needs a repair first: {obstacle}");
        }

        // With --version the programs take any value of the flag, so the range is checked here.
        var former = wanted with { Digest = programs.InstalledDigest(wanted.Name) };
        var (from, to) = (await ReleaseOf(former), await ReleaseOf(wanted));
        if (from is null || to is null || $"v{to}" != order.Release || to.Minor != from.Minor + 1)
        {
            throw new HostException(
                $"{wanted.Name} is v{from}, and the binary of {order.Release} is v{to}: a trial needs the next minor release");
        }

        if (KubernetesReleases.ObjectionToTrial($"v{from}") is { } tooOld)
        {
            throw new HostException(tooOld);
        }

        await RequireStart(unit, wanted, order.Release, ct);
        known ??= new TrialRecord(order.Id, $"v{from}", order.Release, TrialState.Running, []);
        return known.With(new TriedProgram(wanted.Name, unit, place, former.Digest, FlagsOf(wanted.Name, known.From)));

        Task<Version?> ReleaseOf(WantedProgram program) => StoredRelease.Of(program.Name, new(unit, [program]), machine.Files, ct);
    }

    /// <exception cref="HostException">A service that works would not start with that binary.</exception>
    public async Task RequireStart(string unit, WantedProgram program, string release, CancellationToken ct)
    {
        await new RestartChecks(machine).RequireStarts([unit], ct);
        if (await machine.Components.ObjectionToFlags(program, ct) is { } objection)
        {
            throw new HostException(
                $"{unit} was not stopped, because {release} does not take its flags: {objection}. Correct the unit, and run 'systemctl daemon-reload'");
        }
    }

    /// <exception cref="HostException">The emulation would outlast the trial.</exception>
    public void RequireNoCopiedFlag(string unit)
    {
        var given = ProgramFlags.Each([.. new UnitFiles(machine.Files).OwnersCommandOf(unit).Words]);
        if (given.FirstOrDefault(flag => flag.Name is TrialRecord.Flag or TrialRecord.ForwardFlag).Name is { } copied)
        {
            throw new HostException(
                $"{unit} was not stopped, because a file besides {UnitFiles.TrialDropIn} gives it --{copied}, which would outlast the trial. "
                + $"Remove the flag there; '{ComponentCommands.Of(unit).Show}' shows the file");
        }
    }

    public string FlagsOf(string program, string from)
    {
        // The admission plugins of a new binary watch the stable version of a beta API, and refuse all writes unless that is served.
        var hasBetaApis = GivenFlags(program).Any(flag => flag.Name == "runtime-config");
        return $"--{TrialRecord.Flag}={MinorOf(from)}{(hasBetaApis ? $" --{TrialRecord.ForwardFlag}=true" : "")}";
    }

    /// <summary>What keeps this machine's units from every trial.</summary>
    public static IReadOnlyList<string> UnitObstacles(MachineFiles files)
    {
        var (obstacles, units) = (new List<string>(), new UnitFiles(files));
        var components = ProfileFile.Read(files)?.Components ?? [];
        foreach (var (program, unit, _) in components.Where(component => TrialRecord.ControlPlane.Contains(component.Program)))
        {
            var flags = ProgramFlags.Each([.. units.OwnersCommandOf(unit).Words]);
            if (units.StartWith(unit, program, "") is null)
            {
                obstacles.Add($"{unit} cannot get --{TrialRecord.Flag}: let its ExecStart= start {program} itself, without a script");
            }
            else if (flags.FirstOrDefault(flag => flag.Name is TrialRecord.Flag or "min-compatibility-version").Name is { } own)
            {
                obstacles.Add($"{unit} has --{own}, which a trial must decide: remove the flag, or upgrade without spec.trial");
            }
        }

        return obstacles;
    }

    private IEnumerable<(string Name, string Value)> GivenFlags(string program) =>
        ProgramFlags.Each([.. new UnitFiles(machine.Files).CommandOf(ProfileFile.UnitOf(program, machine.Files)).Words]);
}
