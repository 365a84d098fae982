using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;

namespace Daytwo.Agent.Procedures.Packages;

/// <summary>The timer by which a system installs updates by itself. Daytwo overrules it with one file, and edits none.</summary>
public sealed class UpdateTimer(Machine machine)
{
    /// <summary>apt reads its files in the order of their names, and the last one counts.</summary>
    public const string Path = "/etc/apt/apt.conf.d/zz-daytwo";

    private const string Off =
        """
        // Written by daytwo while a NodeUpgrade with spec.system covers this machine, and removed afterwards.
        APT::Periodic::Unattended-Upgrade "0";

        """;

    public void Suspend()
    {
        if (machine.Packages is not null && machine.Files.Read(Path) != Off)
        {
            machine.Files.Write(Path, Off, MachineFiles.Public);
        }
    }

    public void Resume() => machine.Files.Delete(Path);

    public async Task<bool> IsOn(CancellationToken ct)
    {
        if (machine.Packages is { } apt)
        {
            return machine.Files.Exists("/usr/bin/unattended-upgrade") && await IsActive("apt-daily-upgrade.timer") && await apt.IsUnattended(ct);
        }

        if (machine.Files.Read("/etc/dnf/automatic.conf") is not { } settings)
        {
            return false;
        }

        var applies = settings.Split('\n')
            .Any(line => line.Split('=', StringSplitOptions.TrimEntries) is ["apply_updates", "yes" or "true" or "True" or "1"]);
        return await IsActive("dnf-automatic-install.timer") || (applies && await IsActive("dnf-automatic.timer", "dnf5-automatic.timer"));

        async Task<bool> IsActive(params string[] timers) => (await machine.Services.Read(timers, ct)).Values.Any(timer => timer.Active);
    }
}
