using Daytwo.Agent.Machines.Files;
using Daytwo.Crds.Hosts;

namespace Daytwo.Agent.Tasks;

/// <summary>Remembers on the disk, where no restore reaches, which CertRotations have worked on a CA or a key here.</summary>
internal sealed class RotationHistory(MachineFiles files)
{
    private const string Path = MachineFiles.Own + "rotation-history";

    /// <returns>The latest last; null when there is none.</returns>
    public string[]? Read() => files.Read(Path)?.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    public void Add(string entry)
    {
        var entries = (Read() ?? []).Except([entry]).Append(entry).TakeLast(Reported.MaxShortList);
        files.Write(Path, string.Join('\n', entries) + "\n", MachineFiles.Private);
    }
}
