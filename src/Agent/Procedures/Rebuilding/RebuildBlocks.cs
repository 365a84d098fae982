using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi.Facts;

namespace Daytwo.Agent.Procedures.Rebuilding;

/// <summary>
/// Keeps a rebuilt machine from starting an empty cluster, even after a reboot. Kubelets that survived would end all their pods.
/// </summary>
internal sealed class RebuildBlocks(Machine machine, HostProfile profile)
{
    private const string Start = "daytwo-unfinished-";

    private string OfEtcd => $"/etc/systemd/system/{ComponentNames.BootUnit(profile.UnitOf("etcd"))}.d/{Start}rebuild.conf";

    /// <summary>Whether a drop-in is Daytwo's for the time of a rebuild or a restore.</summary>
    public static bool IsOne(string path) => Path.GetFileName(path).StartsWith(Start, StringComparison.Ordinal);

    /// <param name="dataFolder">Null when the machine has no member of etcd.</param>
    public async Task Set(string? dataFolder, CancellationToken ct)
    {
        if (dataFolder is not null)
        {
            var text = $"""
                # This machine is being rebuilt. Repeat 'daytwo cluster replace' or 'daytwo restore apply'.
                [Unit]
                AssertPathExists={dataFolder}/member

                """;
            machine.Files.Write(OfEtcd, text, MachineFiles.Public);
        }

        if (profile.Components.Any(component => component.Program == "kube-apiserver"))
        {
            await new StartBlock(machine).Set(ct);
        }
    }

    public void LiftOfEtcd()
    {
        machine.Files.Delete(OfEtcd);
        machine.Files.DeleteEmptyFolders(Path.GetDirectoryName(OfEtcd)!);
    }

    public async Task Lift(CancellationToken ct)
    {
        LiftOfEtcd();
        await new StartBlock(machine).Lift(ct);
        await machine.Services.ReadUnits(ct);
    }
}
