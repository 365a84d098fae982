using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Packages;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Procedures.Facts;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;

namespace Daytwo.Agent.Procedures.Services;

/// <summary>Restarts this machine exactly once, however often it is asked to.</summary>
internal sealed class MachineReboot(Machine machine)
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    /// <param name="boot">The boot that is to end. A repeated order after the restart finds another one.</param>
    /// <exception cref="HostException">A reboot would do harm now, or the machine stays up.</exception>
    public async Task Run(string boot, CancellationToken ct)
    {
        if ((await new FactsReader(machine).Read(ct)).BootId != boot)
        {
            return;
        }

        using var packages = await PackageLock.Take(machine.Files, machine.Time, ct);
        PackageTroubles.RequireBootable(machine);
        if (UnitOf("haproxy") is { } balancer)
        {
            // Without it no agent can report that something is wrong.
            await new RestartChecks(machine).RequireStarts([balancer], ct);
        }

        var server = UnitOf("kube-apiserver");
        try
        {
            await CheckQuorum(ct);
            await HandOver(server, ct);
            await machine.Services.Reboot(ct);
            // The machine takes this process with it.
            await Task.Delay(Limit, machine.Time, ct);
            throw new HostException($"the machine was asked to restart, and is still up after {Limit.TotalMinutes:0} min");
        }
        catch (HostException) when (server is not null)
        {
            await machine.Components[server].Start(ct);
            throw;
        }
    }

    /// <exception cref="HostException">etcd cannot do without this machine now.</exception>
    public Task CheckQuorum(CancellationToken ct) =>
        UnitOf("etcd") is { } member ? new ServiceHealth(machine).CheckStop(member, ct) : Task.CompletedTask;

    /// <summary>Waits for an installation that is under way.</summary>
    /// <inheritdoc cref="PackageTroubles.RequireBootable"/>
    public async Task CheckPackages(CancellationToken ct)
    {
        using var packages = await PackageLock.Take(machine.Files, machine.Time, ct);
        PackageTroubles.RequireBootable(machine);
    }

    /// <exception cref="HostException">A service that runs now would not run after a reboot.</exception>
    public async Task CheckStarts(CancellationToken ct)
    {
        var states = await machine.Components.Read([.. Components().Select(component => component.Unit)], ct);
        string[] running = [.. states.Where(unit => unit.Value.Active).Select(unit => unit.Key)];
        // The others come back with the program that starts them.
        string[] independent = [.. running.Where(name => machine.Components[name].StartedBy is null)];
        if (await machine.Services.LeftOutAtBoot(independent, ct) is [_, ..] left)
        {
            throw new HostException($"{string.Join(", ", left)} would not start after a reboot: run 'systemctl enable {string.Join(' ', left)}'");
        }

        if (await new RestartChecks(machine).OfStarts(running, ct) is [_, ..] obstacles)
        {
            throw new HostException(string.Join("; ", obstacles));
        }
    }

    /// <summary>A shutdown may stop etcd or the network before the apiserver has sent its clients elsewhere.</summary>
    private async Task HandOver(string? server, CancellationToken ct)
    {
        if (server is not null)
        {
            await machine.Components[server].Stop(ct);
            // That took seconds, in which another member may have failed.
            await CheckQuorum(ct);
        }

        if (machine.HasNetwork && UnitOf("etcd") is { } unit && await machine.Components[unit].Diagnose(ct) is null)
        {
            await LocalMember.Use(machine.Files, machine.Time, member => member.GiveUpLeadership(ct));
        }
    }

    private IReadOnlyList<HostComponent> Components() => ProfileFile.Read(machine.Files)?.Components ?? [];

    private string? UnitOf(string program) => Components().FirstOrDefault(component => component.Program == program)?.Unit;
}
