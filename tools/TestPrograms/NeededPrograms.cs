using Daytwo.Downloads;
using Daytwo.Releases;

namespace Daytwo.TestPrograms;

/// <summary>All real programs that tests run, apart from what every Linux has.</summary>
internal static class NeededPrograms
{
    private const string Unit = "unit";
    private const string Cluster = "cluster";
    private const string Lab = "lab";
    private const string GitHub = "https://github.com";

    private static readonly string Processor = Architectures.Own.Name();
    private static readonly string[] OtherReleases = ["v1.35.4", "v1.37.1"];
    private static readonly string[] Etcd = ["etcd", "etcdctl", "etcdutl"];
    private static readonly string[] Upgraded = ["kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy", "kubectl"];

    public static IReadOnlyList<NeededProgram> All { get; } =
    [
        OfCluster("etcd", Cluster),
        OfCluster("etcdctl", Cluster),
        OfCluster("etcdutl", Cluster) with { Oldest = new(3, 6) },
        .. Etcd.Select(name => OfRelease(name, Cluster, "v3.5.35", "etcd-v3.5")),
        OfCluster("kube-apiserver", Cluster),
        OfCluster("kube-controller-manager", Cluster),
        OfCluster("kube-scheduler", Cluster),
        OfCluster("kubectl", Cluster),
        OfRelease("kubeadm", Cluster, ProgramFamily.KubernetesVersion),
        .. OtherReleases.Select(release => OfRelease("kube-apiserver", Cluster, release)),
        OfCluster("versitygw", Cluster) with { Oldest = new(1, 8) },
        // Machines get these, so none comes from the PATH.
        OfCluster("containerd", Cluster) with { Oldest = null },
        OfCluster("ctr", Cluster) with { Oldest = null },
        OfCluster("containerd-shim-runc-v2", Lab) with { Oldest = null },
        OfCluster("kubelet", Lab) with { Oldest = null },
        OfCluster("kube-proxy", Lab) with { Oldest = null },
        OfCluster("coredns", Lab) with { Oldest = null },
        .. OtherReleases.SelectMany(release => Upgraded.Select(name => OfRelease(name, Lab, release))),

        new("promtool", Unit, new(2, 42)) { Published = Prometheus("2.53.5") },
        new("prometheus", Cluster, new(2, 42)) { Published = Prometheus("2.53.5") },
        // Helm 3 does not wait for custom resources.
        new("helm", Cluster, new(4, 0)) { Question = ["version", "--short"], Published = Helm("4.2.0") },
        new("actionlint", Cluster, new(1, 7)) { Published = GoReleased("rhysd", "actionlint", "1.7.12") },
        new("oras", Cluster, new(1, 2)) { Question = ["version"], Published = GoReleased("oras-project", "oras", "1.3.0") },
        new("docker-registry", Cluster, new(2, 8)) { Published = Registry("2.8.3") },
        new("jq", Cluster, new(1, 6)) { Published = Jq("1.7.1") },
        new("lua", Cluster, new(5, 2)) { Question = ["-v"] },
        new("groff", Cluster, new(1, 22)),
        new("chromium", Cluster, new(112, 0)) { OtherName = "google-chrome" },

        new("apt-get", null, new(2, 4)),
        new("qemu-system-x86_64", null, new(6, 2)),
        new("strace", null, new(5, 0)),
        // It needs the distribution's own Python, which has apt's module.
        new("unattended-upgrade", null, new(2, 2)) { AnsweredBy = "/usr/bin/python3", Question = ["-c", "import apt_pkg, distro_info; print(apt_pkg.VERSION)"] },
        new("dpkg", null, new(1, 21)),
        new("openssl", null, new(3, 0)) { Question = ["version"] },
        new("ssh", null, new(8, 0)) { Question = ["-V"] },
        new("bash", null, new(4, 4)),
        new("zsh", null, new(5, 8)),
        new("fish", null, new(3, 0)),
        new("moto_server", null, new(5, 0)) { AnsweredBy = "python3", Question = ["-c", "import moto; print(moto.__version__)"] },
        new("minio", null, NeededProgram.AnyVersion),
        new("garage", null, NeededProgram.AnyVersion),
        new("weed", null, new(4, 0)) { Question = ["version"] },
        new("rclone", null, new(1, 65)) { Question = ["version"] },
        new("kwok", null, null),
        new("twin", null, null),
        new("cel-v1.37", null, null),
    ];

    /// <summary>A release that the table does not list is looked for, but not fetched.</summary>
    /// <exception cref="ArgumentException">The table lacks the program.</exception>
    public static NeededProgram Named(string name, string? release) =>
        All.FirstOrDefault(program => program.Name == name && program.Release == release)
        ?? (release is not null
            ? new NeededProgram(name, null, null) { Release = release }
            : throw new ArgumentException($"add {name} to tools/TestPrograms/NeededPrograms.cs, with the oldest version that will do"));

    private static NeededProgram OfCluster(string name, string tier)
    {
        var family = ProgramFamily.Of(name)!;
        return new(name, tier, family.Oldest) { Published = Official(name, family.DefaultVersion) };
    }

    private static NeededProgram OfRelease(string name, string tier, string version, string? folder = null) =>
        new(name, tier, null) { Release = folder ?? version, Published = Official(name, version) };

    private static PublishedProgram Official(string name, string version) =>
        new(ProgramFamily.Of(name)!.FolderOf(version), OfficialRelease.Of(name, version, Architectures.Own)!);

    private static PublishedProgram Prometheus(string version)
    {
        var (root, name) = ($"{GitHub}/prometheus/prometheus/releases/download/v{version}", $"prometheus-{version}.linux-{Processor}");
        var entries = new Dictionary<string, string> { ["prometheus"] = name + "/prometheus", ["promtool"] = name + "/promtool" };
        return Tool("prometheus", version, $"{root}/{name}.tar.gz", $"{root}/sha256sums.txt", entries);
    }

    private static PublishedProgram Helm(string version)
    {
        var archive = $"https://get.helm.sh/helm-v{version}-linux-{Processor}.tar.gz";
        return Tool("helm", version, archive, archive + ".sha256sum", new() { ["helm"] = $"linux-{Processor}/helm" });
    }

    private static PublishedProgram GoReleased(string owner, string name, string version)
    {
        var start = $"{GitHub}/{owner}/{name}/releases/download/v{version}/{name}_{version}";
        return Tool(name, version, $"{start}_linux_{Processor}.tar.gz", $"{start}_checksums.txt", new() { [name] = name });
    }

    private static PublishedProgram Registry(string version)
    {
        var archive = $"{GitHub}/distribution/distribution/releases/download/v{version}/registry_{version}_linux_{Processor}.tar.gz";
        return Tool("registry", version, archive, archive + ".sha256", new() { ["docker-registry"] = "registry" });
    }

    private static PublishedProgram Jq(string version)
    {
        var root = $"{GitHub}/jqlang/jq/releases/download/jq-{version}";
        return Tool("jq", version, $"{root}/jq-linux-{Processor}", $"{root}/sha256sum.txt", null);
    }

    private static PublishedProgram Tool(string name, string version, string file, string checksums, Dictionary<string, string>? entries) =>
        new($"{name}-v{version}", new OfficialRelease(new Uri(file), new Uri(checksums), entries));
}
