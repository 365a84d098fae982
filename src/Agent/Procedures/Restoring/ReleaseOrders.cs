using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Procedures.Changing;
using Daytwo.Agent.Procedures.Programs;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Checking;
using Daytwo.AgentApi.Programs;
using Daytwo.AgentApi.Restoring;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Trials;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>Gives this machine the Kubernetes release of a backup, and its own back when the restore is undone.</summary>
internal sealed class ReleaseOrders(Machine machine, ProgramStore programs, ReleaseSource releases)
{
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
            if (await machine.Components.ObjectionToFlags(wanted[^1], ct) is { } objection)
            {
                throw new HostException($"{order.Release} does not take the flags of {service.Unit}, so change them first: {objection}");
            }
        }

        WantedProgram[] before = [.. wanted.Select(program => program with { Digest = programs.InstalledDigest(program.Name) })];
        var places = wanted.ToDictionary(program => program.Name, program => programs.PlaceOf(program.Name));
        var trial = new TrialFiles(machine.Files).Read();
        ReleaseChange.Journal.Write(machine.Files, new ReleaseJournal(order.Restore, before, [.. wanted], places, trial));
    }

    public async Task Switch(ReleaseOrder order, Action<string> progress, CancellationToken ct)
    {
        var journal = Read(order);
        if (order.Undo && journal is not { HasBegun: true })
        {
            return;
        }

        if (journal is null)
        {
            throw new HostException($"{order.Release} was not prepared on this machine");
        }

        progress(order.Undo ? "install the binaries from before" : $"install Kubernetes {order.Release}");
        var change = new ReleaseChange(machine, journal, order.Release, [.. await WorkerUnits(ct)]);
        var procedure = new ChangeProcedure(machine);
        await (order.Undo ? procedure.RollBack(change, fault: null, ct) : procedure.Make(change, ct));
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
        JobSupport.Require(StaticPodLimits.RestoredRelease, machine.Files);
        var found = await machine.ReadProcesses(ct);
        return found.Services.Concat(found.Stopped)
            .Where(service => service.Name.StartsWith("kube", StringComparison.Ordinal) && !found.Disabled.Contains(service.Unit));
    }

    private ReleaseJournal? Read(ReleaseOrder order) =>
        ReleaseChange.Journal.Read(machine.Files) is { } journal && journal.Restore == order.Restore ? journal : null;
}
