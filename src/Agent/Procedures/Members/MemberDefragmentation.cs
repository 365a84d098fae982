using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Members;

namespace Daytwo.Agent.Procedures.Members;

/// <summary>Gives back to the disk what this machine's member of etcd does not use of its database, while the cluster works.</summary>
/// <remarks>
/// A member that defragments keeps its connections and answers nobody, so its clients wait instead of asking another one. Where there are
/// others, the member restarts instead, and etcd defragments before it takes connections. Guarantee: interrupted anywhere, the member
/// starts; at worst it defragments once more.
/// </remarks>
internal sealed class MemberDefragmentation(Machine machine)
{
    /// <summary>From this release on, the setting is no experiment any more. etcd refuses to start with both names.</summary>
    private static readonly Version Renamed = new(3, 6);

    private readonly ServiceHealth _health = new(machine);

    /// <param name="id">The member that this was decided for, in hexadecimal.</param>
    /// <exception cref="HostException">The cluster cannot do without the member now; or it did not start so, and runs as before.</exception>
    public async Task<DefragmentResult> Run(string id, Action<string> progress, CancellationToken ct)
    {
        var before = await Member(member => member.Describe(ct));
        if (before.Id != id)
        {
            throw new HostException($"the etcd member {id} should defragment its database, and this machine has {before.Id}");
        }

        var unit = await MemberSetup.UnitOn(machine, ct);
        var obstacles = new ObstacleList();
        var restarts = await Check(unit, before, obstacles, _health.Await, ct);
        obstacles.Refuse();
        await _health.CheckStop(unit, ct);
        if (restarts)
        {
            progress($"restart {unit}, which defragments its database first");
            await Restart(unit, Setting(before.Version), ct);
        }
        else
        {
            progress("defragment etcd's database; requests wait until it is done");
            await Member(member => member.Defragment(ct));
        }

        return new DefragmentResult(before.DatabaseBytes, (await Member(member => member.Describe(ct))).DatabaseBytes);
    }

    /// <summary>What would keep <see cref="Run"/> from beginning; nothing on a machine without a member. Changes nothing.</summary>
    public async Task<IReadOnlyList<string>> Obstacles(CancellationToken ct)
    {
        var obstacles = new ObstacleList();
        await obstacles.Try(async () =>
        {
            if (!(await ControlPlaneParts.Read(machine, ct)).HasMember)
            {
                return;
            }

            var unit = await MemberSetup.UnitOn(machine, ct);
            var health = new ServiceHealth(machine);
            obstacles.AddFault(unit, await health.Fault(unit, ct));
            if (machine.HasNetwork && obstacles.Sentences.Count == 0)
            {
                await Check(unit, await Member(member => member.Describe(ct)), obstacles, health.Fault, ct);
                obstacles.Add(await Member(member => member.ObjectionToStop(ct)));
            }
        });
        return obstacles.Sentences;
    }

    /// <summary>Defragments at once if the database is at its quota or near it; else does nothing.</summary>
    /// <exception cref="HostException">The disk has no room for that, or the database is too large even so.</exception>
    public async Task MakeRoom(Action<string> progress, CancellationToken ct)
    {
        var flags = await Flags(await MemberSetup.UnitOn(machine, ct), ct);
        await Member(member => member.MakeRoom(MemberSpace.Quota(flags), MemberSpace.FreeBytes(machine.Files, flags), progress, ct));
    }

    /// <returns>Whether the member restarts for it.</returns>
    private async Task<bool> Check(string unit, MemberFacts facts, ObstacleList obstacles, UnitFault faultOf, CancellationToken ct)
    {
        var flags = await Flags(unit, ct);
        obstacles.Add(MemberSpace.ObjectionToDefragment(facts.InUseBytes, MemberSpace.FreeBytes(machine.Files, flags)));
        obstacles.AddFault(unit, await faultOf(unit, ct));
        // Of two members, none can be missed. No drop-in reaches an etcd with a configuration file, or one in a container.
        var takesVariables = !flags.ContainsKey("config-file") && machine.Components[unit].TakesDropIns;
        if (!takesVariables || (await Member(member => member.List(ct))).Count(member => !member.IsLearner) <= 2)
        {
            return false;
        }

        obstacles.Add(StartFiles.Obstacles("etcd", flags, machine.Files));
        // One that does not run may have ended for a defragmentation that was interrupted.
        if ((await machine.ReadProcesses(ct))["kube-apiserver"] is { } server)
        {
            obstacles.AddFault(server.Unit, await faultOf(server.Unit, ct));
            obstacles.Add(StartFiles.Obstacles(server.Name, server.Flags, machine.Files));
        }

        obstacles.Add(await new RestartChecks(machine).OfStarts([unit], ct));
        return true;
    }

    private async Task<Dictionary<string, string>> Flags(string unit, CancellationToken ct) =>
        EtcdSettings.Flags(await machine.Components[unit].ReadStart(ct), machine.Files);

    private static string Setting(string version) =>
        $"ETCD_{(Version.TryParse(version, out var release) && release < Renamed ? "EXPERIMENTAL_" : "")}BOOTSTRAP_DEFRAG_THRESHOLD_MEGABYTES=1";

    private async Task Restart(string unit, string setting, CancellationToken ct)
    {
        // Systemd forgets this folder when the machine restarts.
        var extra = $"/run/systemd/system/{unit}.d/daytwo-defragment.conf";
        machine.Files.Write(extra, $"[Service]\nEnvironment={setting}\nTimeoutStartSec=15min\n", MachineFiles.Public);
        string? fault;
        try
        {
            await machine.Services.ReadUnits(ct);
            fault = await _health.TryCycle(unit, ct);
        }
        finally
        {
            machine.Files.Delete(extra);
        }

        await machine.Services.ReadUnits(ct);
        if (fault is null)
        {
            return;
        }

        throw new HostException(await _health.TryCycle(unit, ct) is { } still
            ? $"{unit} does not work after its restart: {still}"
            : $"{unit} runs as before, because it did not work when it was to defragment its database: {fault}");
    }

    private Task<T> Member<T>(Func<LocalMember, Task<T>> work) => LocalMember.Use(machine.Files, machine.Time, work);
}
