using Daytwo.Soak.Sequences;

namespace Daytwo.Soak.Driving;

/// <summary>
/// The disks of machines. A lab has only the host's, which must never be filled, so etcd and kubelet get small ones. The host mounts them,
/// so that they keep their data when a machine loses its power.
/// </summary>
internal sealed class Disks(Lab lab)
{
    /// <summary>A little more than <c>cluster apply</c> requires of a new control plane machine.</summary>
    private const string EtcdSize = "3200m";

    private const string KubeletSize = "1g";

    /// <summary>Restarts machines that are still empty with their small disks.</summary>
    public async Task Attach(string[] machines, CancellationToken ct)
    {
        await lab.Command("cut-power", machines, ct);
        foreach (var machine in machines)
        {
            var folder = Directory.CreateDirectory(Root(machine) + Machines.Disk(machine)).FullName;
            var size = Machines.ControlPlane.Contains(machine) ? EtcdSize : KubeletSize;
            await Run("mount", ["-t", "tmpfs", "-o", $"size={size},mode=0700", "soak", folder], ct);
        }

        await lab.Command("up", ["--bare"], ct);
    }

    /// <summary>Destroys a machine with all its data, and starts an empty one under its name.</summary>
    public async Task Lose(string machine, CancellationToken ct)
    {
        await lab.Command("cut-power", [machine], ct);
        await Run("umount", ["--recursive", Root(machine)], ct);
        Directory.Delete($"{lab.Folder}/machines/{machine}", recursive: true);
        await lab.Command("up", ["--bare"], ct);
        await Attach([machine], ct);
    }

    private static async Task Run(string program, string[] words, CancellationToken ct) =>
        (await Shell.Run(program, words, TimeSpan.FromMinutes(1), ct)).Required();

    private string Root(string machine) => $"{lab.Folder}/machines/{machine}/root";
}
