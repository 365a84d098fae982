using System.Runtime.InteropServices;

namespace Daytwo.Releases;

/// <summary>A file of an official release, and where its published checksum is.</summary>
/// <param name="Address">The file.</param>
/// <param name="Checksums">A text with the file's SHA-256: alone, or on the line that names the file.</param>
/// <param name="Entries">The programs in an archive: each path in it by the program's name. Null when the file is the program.</param>
public sealed record OfficialRelease(Uri Address, Uri Checksums, IReadOnlyDictionary<string, string>? Entries)
{
    private static readonly string[] Kubernetes =
        [.. ComponentPrograms.OfKubernetes, "kubectl", "kubeadm"];

    private static readonly string[] Etcd = ["etcd", "etcdctl", "etcdutl"];
    private static readonly string[] Plugins =
    [
        "bandwidth", "bridge", "dhcp", "dummy", "firewall", "host-device", "host-local", "ipvlan", "loopback", "macvlan", "portmap", "ptp",
        "sbr", "static", "tap", "tuning", "vlan", "vrf",
    ];

    private static readonly string[] Containerd = ["containerd", "containerd-shim-runc-v2", "ctr"];

    public string FileName => Path.GetFileName(Address.LocalPath);

    /// <summary>The release that holds a program; null when none is known.</summary>
    /// <param name="version">Such as <c>v1.36.3</c>.</param>
    public static OfficialRelease? Of(string program, string version, Architecture architecture)
    {
        var linux = "linux-" + architecture.Name();
        if (Kubernetes.Contains(program))
        {
            var address = $"https://dl.k8s.io/release/{version}/bin/{linux.Replace('-', '/')}/{program}";
            return new OfficialRelease(new Uri(address), new Uri(address + ".sha256"), null);
        }

        if (Etcd.Contains(program))
        {
            var (root, name) = ($"https://github.com/etcd-io/etcd/releases/download/{version}", $"etcd-{version}-{linux}");
            return Archive($"{root}/{name}.tar.gz", $"{root}/SHA256SUMS", Etcd, name + "/");
        }

        if (Containerd.Contains(program))
        {
            var address = $"https://github.com/containerd/containerd/releases/download/{version}/containerd-{version[1..]}-{linux}.tar.gz";
            return Archive(address, address + ".sha256sum", Containerd, "bin/");
        }

        if (program == "cni-plugins")
        {
            var address = $"https://github.com/containernetworking/plugins/releases/download/{version}/cni-plugins-{linux}-{version}.tgz";
            return Archive(address, address + ".sha256", Plugins, "");
        }

        if (program == "coredns")
        {
            var address = $"https://github.com/coredns/coredns/releases/download/{version}/coredns_{version[1..]}_{linux.Replace('-', '_')}.tgz";
            return Archive(address, address + ".sha256", ["coredns"], "");
        }

        if (program == "versitygw")
        {
            var root = $"https://github.com/versity/versitygw/releases/download/{version}";
            var name = $"versitygw_{version}_Linux_{(architecture == Architecture.Arm64 ? "arm64" : "x86_64")}";
            return Archive($"{root}/{name}.tar.gz", $"{root}/checksums.txt", ["versitygw"], name + "/");
        }

        return null;
    }

    private static OfficialRelease Archive(string address, string checksums, string[] programs, string folder) =>
        new(new Uri(address), new Uri(checksums), programs.ToDictionary(program => program, program => folder + program));
}

/// <summary>Copies of official releases, each below the host that it comes from.</summary>
public static class Mirrors
{
    /// <param name="mirror">An address or a folder; null for the publisher itself.</param>
    /// <returns>Such as <c>https://mirror.example.com/dl.k8s.io/release/v1.36.3/bin/linux/amd64/kubelet</c>.</returns>
    public static string In(this Uri official, string? mirror) =>
        mirror is null ? official.AbsoluteUri : $"{mirror.TrimEnd('/')}/{official.Host}{official.AbsolutePath}";

    /// <summary>An address or a folder as messages may name it: without user and password.</summary>
    public static string WithoutLogin(string address) => Uri.TryCreate(address, UriKind.Absolute, out var url) && url.UserInfo.Length > 0
        ? url.GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped)
        : address;

    /// <summary>
    /// Whether files come from there over a line on which anyone could exchange them, together with their checksums: plain HTTP from
    /// another machine.
    /// </summary>
    public static bool IsOpen(string? mirror) =>
        Uri.TryCreate(mirror, UriKind.Absolute, out var address) && address.Scheme == Uri.UriSchemeHttp && !address.IsLoopback;
}
