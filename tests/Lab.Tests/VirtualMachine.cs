using Daytwo.LocalCluster.Processes;

namespace Daytwo.Lab.Tests;

/// <summary>
/// A machine with a kernel of its own in the network of a lab: Debian as it comes, with systemd-networkd and a firewall. Its processor is
/// emulated, so it runs wherever a lab does, but 20 times slower.
/// </summary>
internal sealed class VirtualMachine : IAsyncDisposable
{
    /// <summary>Made once, like the base of other lab machines; its name says what is in it.</summary>
    private const string Base = "/var/cache/daytwo/lab/virtual-bookworm-2";

    private const string Packages =
        "linux-image-cloud-amd64,initramfs-tools,systemd,systemd-sysv,dbus,openssh-server,iproute2,iptables,nftables,kmod,conntrack,procps,"
        + "ca-certificates,curl,runc,containernetworking-plugins,systemd-container,debootstrap";

    private static readonly Dictionary<string, string> NoVariables = [];

    private readonly string _folder;
    private readonly ChildProcess _emulator;

    private VirtualMachine(string folder, ChildProcess emulator) => (_folder, _emulator) = (folder, emulator);

    /// <summary>Why there cannot be one; null when there can.</summary>
    public static string? Obstacle { get; } = Programs.Find("qemu-system-x86_64") is null
        ? "it needs qemu-system-x86_64 6.2 or later: apt-get install qemu-system-x86"
        : new[] { ("/usr/sbin/debootstrap", "debootstrap"), ("/usr/sbin/mke2fs", "e2fsprogs") }
            .Where(program => !File.Exists(program.Item1))
            .Select(program => $"{program.Item1} is missing: apt-get install {program.Item2}")
            .FirstOrDefault();

    /// <summary>Starts a machine that the lab's user may log in to. It needs some minutes until it answers.</summary>
    /// <param name="lab">The name of a lab that runs.</param>
    /// <param name="copies">Files and folders of this host, each with the path that its copy gets.</param>
    public static async Task<VirtualMachine> Start(string lab, string name, string address, params (string From, string To)[] copies)
    {
        await CreateBase();
        var folder = Directory.CreateTempSubdirectory("daytwo-virtual-").FullName;
        var (root, disk, tap, network) = (folder + "/root", folder + "/disk", "tap-" + name, "daytwo-" + lab);
        await Run("cp", "--archive", Base, root);
        foreach (var (path, text) in Files($"/var/lib/daytwo-lab/{lab}/", name, address))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(root + path)!);
            await File.WriteAllTextAsync(root + path, text);
        }

        foreach (var (from, to) in copies)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(root + to)!);
            await Run("cp", "--archive", from, root + to);
        }

        File.SetUnixFileMode(root + "/etc/ssh/ssh_host_ed25519_key", UnixFileMode.UserRead);
        await Run("truncate", "--size=12G", disk);
        await Run("mke2fs", "-q", "-t", "ext4", "-d", root, disk);
        File.Copy(Directory.GetFiles(root + "/boot", "vmlinuz-*").Single(), folder + "/kernel");
        File.Copy(Directory.GetFiles(root + "/boot", "initrd.img-*").Single(), folder + "/initrd");
        Directory.Delete(root, recursive: true);
        await Run("ip", "-n", network, "tuntap", "add", tap, "mode", "tap");
        await Run("ip", "-n", network, "link", "set", tap, "master", "br0", "up");
        return new VirtualMachine(folder, ChildProcess.Start(
            "/usr/bin/nsenter",
            [
                $"--net=/run/netns/{network}", "qemu-system-x86_64", "-machine", "q35", "-accel", "tcg,thread=multi", "-cpu", "max", "-smp", "2",
                "-m", "2048", "-kernel", folder + "/kernel", "-initrd", folder + "/initrd", "-append", "root=/dev/vda rw console=ttyS0 quiet no_timer_check",
                "-drive", $"file={disk},if=virtio,format=raw,cache=unsafe", "-netdev", $"tap,id=n,ifname={tap},script=no,downscript=no",
                "-device", "virtio-net-pci,netdev=n", "-display", "none", "-serial", "stdio", "-monitor", "none",
            ],
            folder + "/console.log"));
    }

    public async ValueTask DisposeAsync()
    {
        await _emulator.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    private static async Task CreateBase()
    {
        if (Directory.Exists(Base))
        {
            return;
        }

        var unfinished = Base + ".part";
        if (Directory.Exists(unfinished))
        {
            Directory.Delete(unfinished, recursive: true);
        }

        await Run("debootstrap", "--variant=minbase", "--include=" + Packages, "bookworm", unfinished);
        await Run("chroot", unfinished, "systemctl", "enable", "systemd-networkd.service", "nftables.service");
        Directory.Move(unfinished, Base);
    }

    /// <param name="lab">The folder of the lab, with its keys.</param>
    private static Dictionary<string, string> Files(string lab, string name, string address) => new()
    {
        ["/etc/hostname"] = name + "\n",
        ["/etc/hosts"] = $"127.0.0.1 localhost\n{address} {name}\n",
        // systemd writes a new one.
        ["/etc/machine-id"] = "",
        ["/etc/fstab"] = "/dev/vda / ext4 defaults 0 1\n",
        ["/etc/resolv.conf"] = "search lab.internal\nnameserver 10.240.0.5\n",
        ["/etc/systemd/network/10-lab.network"] = $"[Match]\nName=en* eth*\n[Network]\nAddress={address}/24\nGateway=10.240.0.1\n",
        ["/etc/ssh/ssh_host_ed25519_key"] = File.ReadAllText(lab + "host_key"),
        ["/root/.ssh/authorized_keys"] = File.ReadAllText(lab + "user_key.pub"),
    };

    private static async Task Run(string program, params string[] words) =>
        (await DaytwoProgram.Run(program, NoVariables, null, words)).Good();
}
