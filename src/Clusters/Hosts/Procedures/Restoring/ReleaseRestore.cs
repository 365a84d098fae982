using System.Text.Json;
using Daytwo.Hosts.Description;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Programs;
using Daytwo.Hosts.Protocol;
using Daytwo.Hosts.Services;
using Daytwo.Hosts.State;
using Daytwo.Hosts.Trials;

namespace Daytwo.Hosts.Restoring;

/// <summary>Gives this machine the Kubernetes release of a backup, and its own back when the restore is undone.</summary>
internal sealed class ReleaseRestore(Machine machine, ProgramStore programs, ReleaseSource releases)
{
    private const string Journal = MachineFiles.Own + "restore-release.json";

    private readonly TrialFiles _trials = new(machine.Files);

    /// <summary>Changes nothing.</summary>
    public async Task Check(string release, CancellationToken ct)
    {
        foreach (var service in await Services(ct))
        {
            if (ProgramPlace.Objection(programs.PlaceOf(service.Name), machine.Files) is { } objection)
            {
                throw new HostException($"{service.Name} cannot get {release}: {objection}");
            }

            await releases.Find(new ReleasedProgram(service.Name, release), ct);
        }
    }

    /// <summary>Changes nothing that runs.</summary>
    public async Task Prepare(ReleaseOrder order, Action<string> progress, CancellationToken ct)
    {
        if (Read(order) is { HasBegun: true })
        {
            return;
        }

        var wanted = new List<WantedProgram>();
        foreach (var service in await Services(ct))
        {
            wanted.AddRange(await releases.Fetch(new ReleasedProgram(service.Name, order.Release), progress, ct));
            if (await machine.Services.ObjectionToFlags(wanted[^1], ct) is { } objection)
            {
                throw new HostException($"{order.Release} does not take the flags of {service.Unit}, so change them first: {objection}");
            }
        }

        WantedProgram[] before = [.. wanted.Select(program => program with { Digest = programs.InstalledDigest(program.Name) })];
        var places = wanted.ToDictionary(program => program.Name, program => programs.PlaceOf(program.Name));
        Write(new ReleaseJournal(order.Restore, before, [.. wanted], places, _trials.Read()));
    }

    public async Task Switch(ReleaseOrder order, Action<string> progress, CancellationToken ct)
    {
        var journal = Read(order);
        if (order.Undo && journal is not { HasBegun: true })
        {
            return;
        }

        Write((journal ?? throw new HostException($"{order.Release} was not prepared on this machine")) with { HasBegun = true });
        if (journal.Places.ContainsKey(TrialRecord.ApiServer))
        {
            await new StartBlock(machine).Set(ct);
        }

        progress(order.Undo ? "install the binaries from before" : $"install Kubernetes {order.Release}");
        if (order.Undo && journal.Trial is { } before)
        {
            _trials.Write(before);
        }
        else if (order.Undo && _trials.Read() is { } later)
        {
            // It began on the restored data, and its old release may not read the data that comes back.
            _trials.Write(later with { State = TrialState.Undone, Programs = [] });
        }

        foreach (var program in order.Undo ? journal.Before : journal.Wanted)
        {
            programs.Install(program, journal.Places[program.Name]);
        }

        // A restored NodeUpgrade must not take its trial up again, and commit it at once.
        if (!order.Undo && journal.Trial is { } trial)
        {
            _trials.Write(trial with { State = trial.To == order.Release ? TrialState.Committed : TrialState.Undone, Programs = [] });
        }

        await machine.Services.ReadUnits(ct);
        foreach (var unit in await WorkerUnits(ct))
        {
            await machine.Services.Halt(unit, ct);
            await machine.Services.Launch(unit, ct);
        }
    }

    public async Task AwaitWorker(CancellationToken ct)
    {
        foreach (var unit in await WorkerUnits(ct))
        {
            // Without the API it has backed off, or systemd has given it up.
            await machine.Services.ForgetFailures(unit, ct);
            await new ServiceHealth(machine).Restart(unit, ct);
        }
    }

    private async Task<IEnumerable<string>> WorkerUnits(CancellationToken ct) =>
        (await Services(ct)).Where(service => !TrialRecord.ControlPlane.Contains(service.Name)).Select(service => service.Unit);

    private async Task<IEnumerable<ServiceProcess>> Services(CancellationToken ct)
    {
        var found = await ClusterProcesses.Read(machine.Files, machine.Services, ct);
        return found.Services.Concat(found.Stopped)
            .Where(service => service.Name.StartsWith("kube", StringComparison.Ordinal) && !found.Disabled.Contains(service.Unit));
    }

    private ReleaseJournal? Read(ReleaseOrder order)
    {
        var journal = machine.Files.Read(Journal) is { } text ? JsonSerializer.Deserialize(text, HostsJson.Default.ReleaseJournal) : null;
        return journal?.Restore == order.Restore ? journal : null;
    }

    private void Write(ReleaseJournal journal) =>
        machine.Files.Write(Journal, JsonSerializer.Serialize(journal, HostsJson.Default.ReleaseJournal), MachineFiles.Private);
}
