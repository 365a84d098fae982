using Daytwo.Agent.Machines.Files;

namespace Daytwo.Agent.Procedures.Packages;

/// <summary>The last two kernels that the machine has run. apt does not remember them, and the earlier one is the way back.</summary>
internal sealed class KernelHistory(MachineFiles files)
{
    private const string Path = MachineFiles.Own + "kernels";

    /// <summary>Empty when it is unknown.</summary>
    public string Running => (files.Read("/proc/sys/kernel/osrelease") ?? "").Trim();

    /// <summary>Null when no other kernel was noted.</summary>
    public string? Previous => Noted().FirstOrDefault(release => release != Running);

    public void Note()
    {
        if (Running.Length > 0 && Noted().FirstOrDefault() != Running)
        {
            files.Write(Path, $"{Running}\n{Previous}\n", MachineFiles.Private);
        }
    }

    private string[] Noted() => (files.Read(Path) ?? "").Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
