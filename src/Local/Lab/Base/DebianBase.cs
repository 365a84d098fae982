using System.Security.Cryptography;
using System.Text;

namespace Daytwo.Lab.Base;

/// <summary>The Debian systems that the machines of all labs start from. Each is made once and never changed.</summary>
internal static class DebianBase
{
    /// <summary>What Debian's cloud images have beyond its base system.</summary>
    private static readonly string[] Stock =
        ["dbus", "libpam-systemd", "systemd-timesyncd", "openssh-server", "sudo", "unattended-upgrades", "ca-certificates", "curl"];

    /// <summary>What the owner of a machine would install. A lab reaches no archive, so all machines have it from the start.</summary>
    private static readonly string[] ForClusters =
        ["iptables", "nftables", "conntrack", "haproxy", "runc", "containernetworking-plugins", "dnsmasq-base"];

    /// <summary>The folder of the default release.</summary>
    public static string Folder { get; } = FolderOf(DebianRelease.Default);

    public static bool Exists => Directory.Exists(Folder);

    /// <summary>Its name changes with what is in it.</summary>
    internal static string FolderOf(DebianRelease release)
    {
        var content = string.Join(' ', [release.Suite, .. Stock, .. ForClusters, .. MachineSetup.Common.Values]);
        return $"{LabPlace.Cache}/debian-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(content)))[..8]}";
    }

    /// <summary>Makes the base of a release unless it is there.</summary>
    /// <param name="progress">Gets a line for each phase of debootstrap.</param>
    internal static async Task Create(DebianRelease release, Action<string> progress, CancellationToken ct)
    {
        var folder = FolderOf(release);
        if (Directory.Exists(folder))
        {
            return;
        }

        var unfinished = folder + ".part";
        if (Directory.Exists(unfinished))
        {
            Directory.Delete(unfinished, recursive: true);
        }

        Directory.CreateDirectory(unfinished);
        await Debootstrap.Run(["--include=" + string.Join(',', [.. Stock, .. ForClusters]), release.Suite, unfinished], progress, ct);

        // The package would start it. Only the load balancer is meant to have the package.
        File.Delete($"{unfinished}/etc/systemd/system/multi-user.target.wants/haproxy.service");
        foreach (var key in Directory.GetFiles($"{unfinished}/etc/ssh", "ssh_host_*"))
        {
            File.Delete(key);
        }

        MachineSetup.Write(unfinished, MachineSetup.Common);
        Directory.Move(unfinished, folder);
    }
}
