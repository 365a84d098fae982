using System.Globalization;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Routes;
using Daytwo.AgentApi.Containers;

namespace Daytwo.Agent.Machines.Containers;

/// <summary>The containers that containerd runs for kubelet on this machine.</summary>
internal sealed class Containerd : IContainers
{
    private const string Cgroups = "/sys/fs/cgroup";
    private const string Bridge = "cni0";

    /// <summary>Below these, everything that is mounted belongs to pods.</summary>
    private static readonly string[] Mounted = ["/var/lib/kubelet", "/var/lib/containerd", "/run/containerd"];

    /// <summary>Tables that only kube-proxy and Daytwo write.</summary>
    private static readonly string[] Tables = ["ip kube-proxy", "ip6 kube-proxy", "ip " + RouteFile.Table];

    public Task<string> Import(Stream archive, CancellationToken ct) =>
        Images(["import", "-"], ct, archive);

    public async Task<bool> Has(StoredImage image, CancellationToken ct) =>
        (await Images(["list", "name==" + image.Reference], ct)).Contains(image.Digest, StringComparison.Ordinal);

    public Task Pin(string reference, CancellationToken ct) =>
        Images(["label", reference, "io.cri-containerd.pinned=pinned"], ct);

    public async Task Remove(string reference, CancellationToken ct)
    {
        if ((await Images(["list", "--quiet", "name==" + reference], ct)).Trim().Length > 0)
        {
            await Images(["remove", reference], ct);
        }
    }

    public async Task PullIfMissing(string reference, CancellationToken ct)
    {
        if (!(await Images(["list", "--quiet"], ct)).Split('\n').Contains(reference))
        {
            await Images(["pull", "--hosts-dir=/etc/containerd/certs.d", "--", reference], ct);
        }
    }

    public Task<string> Deprecations(CancellationToken ct) => Ctr(["deprecations", "list", "--format=json"], ct);

    public async Task RemoveAll(CancellationToken ct)
    {
        foreach (var id in Shims().Concat(Processes()).ToArray())
        {
            Kernel.Current.Kill(id);
        }

        // Read anew each time, because one unmount may take others with it.
        while (MountsOfPods().LastOrDefault() is { } mount)
        {
            await Command.Run("umount", ["--lazy", mount], ct);
        }

        foreach (var network in Directory.Exists("/run/netns") ? Directory.GetFiles("/run/netns", "cni-*") : [])
        {
            File.Delete(network);
        }

        if (Directory.Exists("/sys/class/net/" + Bridge))
        {
            await Command.Run("ip", ["link", "delete", Bridge], ct);
        }

        var tables = (await Command.Run("nft", ["list", "tables"], ct)).Split('\n').Select(line => line.Replace("table ", "", StringComparison.Ordinal).Trim());
        foreach (var table in Tables.Intersect(tables))
        {
            await Command.Run("nft", ["delete", "table", .. table.Split(' ')], ct);
        }
    }

    private static Task<string> Images(string[] arguments, CancellationToken ct, Stream? input = null) =>
        Ctr(["--namespace=k8s.io", "images", .. arguments], ct, input);

    private static Task<string> Ctr(string[] arguments, CancellationToken ct, Stream? input = null)
    {
        var client = ContainerdClient.Find(new MachineFiles());
        return Command.Run(client.Program, ["--address=" + client.Socket, .. arguments], ct, input);
    }

    private static IEnumerable<string> MountsOfPods()
    {
        var files = new MachineFiles();
        var networks = MountTable.Below(files, "/run/netns").Where(mount => mount.Contains("/cni-", StringComparison.Ordinal));
        return Mounted.SelectMany(folder => MountTable.Below(files, folder)).Concat(networks);
    }

    /// <summary>They watch containers and outlive containerd.</summary>
    private static IEnumerable<int> Shims() => ProcessTable.Read()
        .Where(process => process.Words[0].EndsWith("/containerd-shim-runc-v2", StringComparison.Ordinal))
        .Select(process => process.Id);

    /// <summary>The processes in the cgroups of pods.</summary>
    private static int[] Processes() => [.. Directory.GetDirectories(Cgroups, "kubepods*", SearchOption.AllDirectories)
        .SelectMany(folder => Directory.GetFiles(folder, "cgroup.procs", SearchOption.AllDirectories))
        .SelectMany(file => ProcessTable.Text(file).Split('\n', StringSplitOptions.RemoveEmptyEntries))
        .Select(id => int.Parse(id, CultureInfo.InvariantCulture))
        .Distinct()];
}
