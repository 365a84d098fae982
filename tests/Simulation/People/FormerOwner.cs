using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.People;

/// <summary>Turns a machine that Daytwo has built into one that somebody has built by hand, and that Daytwo knows nothing of.</summary>
internal static class FormerOwner
{
    private const string Units = "/etc/systemd/system", Programs = "/usr/local/bin";

    public static async Task RemoveTracesOfDaytwo(Computer machine)
    {
        var disk = machine.Disk;
        foreach (var path in disk.List(Units).Where(path => Path.GetFileName(path).StartsWith("daytwo", StringComparison.Ordinal)))
        {
            await machine.Systemd.Control(Process.Current, ["disable", "--now", Path.GetFileName(path)]);
            disk.Delete(path);
        }

        // Daytwo's programs are links into its own folder.
        foreach (var (path, binary) in disk.List(Programs).Select(path => (path, disk.Read(path)!)).ToArray())
        {
            disk.Delete(path);
            disk.Install(path, binary);
        }

        disk.Delete(Programs + "/daytwo");
        disk.DeleteFolder("/var/lib/daytwo");
        await machine.Systemd.Control(Process.Current, ["daemon-reload"]);
    }
}
