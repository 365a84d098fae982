using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Trials;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>Keeps the control plane from starting while etcd does not have data that fits it, even after a reboot.</summary>
internal sealed class StartBlock(Machine machine)
{
    private IEnumerable<string> DropIns => TrialRecord.ControlPlane
        .Select(program => ComponentNames.BootUnit(ProfileFile.UnitOf(program, machine.Files)))
        .Select(unit => $"/etc/systemd/system/{unit}.d/daytwo-unfinished-restore.conf");

    public Task Set(CancellationToken ct)
    {
        foreach (var path in DropIns)
        {
            // It names itself, so 'systemctl status' leads here, and deleting it takes effect at once.
            var text = $"""
                # A restore or a rebuild of this machine is not finished. Repeat its command, or run 'daytwo restore undo'.
                [Unit]
                AssertPathExists=!{path}

                """;
            machine.Files.Write(path, text, MachineFiles.Public);
        }

        return machine.Services.ReadUnits(ct);
    }

    public async Task Lift(CancellationToken ct)
    {
        string[] present = [.. DropIns.Where(machine.Files.Exists)];
        foreach (var path in present)
        {
            machine.Files.Delete(path);
            machine.Files.DeleteEmptyFolders(Path.GetDirectoryName(path)!);
        }

        if (present.Length > 0)
        {
            await machine.Services.ReadUnits(ct);
        }
    }
}
