namespace Daytwo.Simulation.Machines;

/// <summary>A new machine with the packages that 'daytwo cluster apply' asks for.</summary>
internal static class Debian
{
    private static readonly string[] Tools =
    [
        "/usr/sbin/runc", "/usr/sbin/nft", "/usr/sbin/iptables", "/usr/sbin/ip", "/usr/bin/apt-get", "/usr/lib/cni/bridge",
        "/usr/lib/cni/host-local", "/usr/lib/cni/portmap",
    ];

    public static void InstallOn(Computer computer)
    {
        var disk = computer.Disk;
        disk.Write("/etc/hostname", computer.Name + "\n");
        disk.Write("/etc/machine-id", $"{computer.World.Chance.NextInt64():x32}\n");
        disk.Write("/etc/os-release", "PRETTY_NAME=\"Debian GNU/Linux 13 (trixie)\"\nID=debian\nVERSION_ID=\"13\"\n");
        disk.Write("/etc/resolv.conf", "nameserver 192.0.2.1\n");
        disk.Write("/proc/sys/kernel/hostname", computer.Name + "\n");
        disk.Write("/proc/sys/kernel/osrelease", "6.12.0\n");
        disk.Write("/proc/meminfo", "MemTotal: 8388608 kB\nMemAvailable: 6291456 kB\n");
        disk.Write("/sys/fs/cgroup/cgroup.controllers", "cpu memory pids\n");
        computer.Packages.WriteDatabase();
        Array.ForEach(Tools, tool => disk.Install(tool, DownloadSite.Binary(Path.GetFileName(tool), "1.6.2")));
        Directory.CreateSymbolicLink(disk.Root + "/sbin", "usr/sbin");
        if (computer.Role == Role.Balancer)
        {
            disk.Install("/usr/sbin/haproxy", DownloadSite.Binary("haproxy", "3.0.11"));
            disk.Write(
                "/usr/lib/systemd/system/haproxy.service",
                "[Service]\nType=notify\nExecStart=/usr/sbin/haproxy -Ws -f /etc/haproxy/haproxy.cfg\nRestart=always\n");
        }
    }
}
