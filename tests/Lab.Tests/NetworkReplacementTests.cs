using System.Text;
using System.Text.RegularExpressions;

namespace Daytwo.Lab.Tests;

/// <summary>A network such as Cilium takes over from the bridge and kube-proxy. <c>testdata/network.sh</c> stands in for it.</summary>
public sealed partial class NetworkReplacementTests
{
    private const string Before = "v1.35.4";
    private const string After = "v1.36.3";

    private static readonly string Name = TestLab.SelfBuilt;
    private static readonly Dictionary<string, string> Environment = new() { ["KUBECONFIG"] = File("kubeconfig") };

    private readonly Dictionary<string, string> _ranges = [];

    [Fact, Trait("tier", "long")]
    public async Task Cluster_grows_and_is_upgraded_without_the_bridge_and_kube_proxy()
    {
        TestLab.Require();
        Programs.Require("kubelet", Before);
        await TestLab.Down(Name);
        (await Lab("up", "--controllers", "1", "--workers", "2", "--kubernetes", Before)).Good();

        await Describe();
        Assert.Contains("it is the only network for pods on this machine", (await Lab("up")).Error, StringComparison.Ordinal);
        await Connect("w0", "w1");
        var growing = Lab("up", "--workers", "3");
        await Connect("w0", "w1", "w2");
        (await growing).Good();

        Assert.Equal("", await Ssh("w0", "ls /etc/kubernetes/kube-proxy.kubeconfig /usr/local/bin/kube-proxy /etc/cni/net.d/10-* 2>/dev/null; true"));
        Assert.Equal("", await Ssh("w2", "nft list tables | grep kube-proxy; systemctl --quiet is-active kube-proxy && echo active; true"));
        await ExpectReadyHosts();
        (await Lab("verify")).Good();

        await Upgrade();
        await ExpectReadyHosts();
        (await Lab("verify")).Good();
        await TestLab.Down(Name);
    }

    /// <summary>Changes the spec as its owner would.</summary>
    private static async Task Describe()
    {
        var spec = await System.IO.File.ReadAllTextAsync(File("cluster.yaml"));
        spec = spec.Replace("  plugin: bridge\n", "  plugin: none\n  proxy: none\n", StringComparison.Ordinal).Replace(
            "\nflags:\n",
            "\nflags:\n  kube-controller-manager: {allocate-node-cidrs: \"true\", cluster-cidr: 10.200.0.0/16}\n",
            StringComparison.Ordinal);
        await System.IO.File.WriteAllTextAsync(File("cluster.yaml"), spec);
    }

    /// <summary>Lets the other network run on workers, as soon as these have joined and know the addresses of their pods.</summary>
    private async Task Connect(params string[] workers)
    {
        foreach (var worker in workers.Where(worker => !_ranges.ContainsKey(worker)))
        {
            _ranges[worker] = await TestLab.Until(
                () => Kubectl("get", "node", worker, "-o", "jsonpath={.spec.podCIDR}"), range => range.Length > 0, TimeSpan.FromMinutes(5));
        }

        var kubeconfig = Server().Replace(await System.IO.File.ReadAllTextAsync(File("kubeconfig")), "https://10.240.0.5:6443");
        var script = await System.IO.File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "testdata", "network.sh"));
        foreach (var worker in workers)
        {
            var routes = workers.Where(other => other != worker).SelectMany(other => new[] { _ranges[other], $"10.240.0.2{other[1..]}" });
            var input = $"kubeconfig={Convert.ToBase64String(Encoding.UTF8.GetBytes(kubeconfig))}\n{script}";
            (await DaytwoProgram.Run(
                "ssh",
                new Dictionary<string, string>(),
                input,
                ["-F", File("ssh_config"), worker, "bash", "-s", "--", Before, _ranges[worker], .. routes])).Good();
        }
    }

    private static Task<string> ExpectReadyHosts() => TestLab.Until(
        () => Kubectl("get", "hosts", "-o", "jsonpath={range .items[*]}{.metadata.name} {.status.conditions[?(@.type=='Ready')].status},{end}"),
        hosts => hosts == "c0 True,lb True,w0 True,w1 True,w2 True,",
        TimeSpan.FromMinutes(2));

    /// <summary>Only the missing backup is acknowledged: no machine lacks anything.</summary>
    private static async Task Upgrade()
    {
        await System.IO.File.WriteAllTextAsync(
            File("upgrade.yaml"),
            $"{{apiVersion: daytwo.dev/v1alpha1, kind: NodeUpgrade, metadata: {{name: next}}, "
            + $"spec: {{version: {After}, acknowledge: [Backup]}}}}");
        (await Kubectl("apply", "-f", File("upgrade.yaml"))).Good();
        (await Kubectl("wait", "--for=condition=Complete", "--timeout=15m", "nodeupgrade", "next")).Good();
        Assert.Equal(
            $"{After} {After} {After} ",
            (await Kubectl("get", "nodes", "-o", "jsonpath={range .items[*]}{.status.nodeInfo.kubeletVersion} {end}")).Output);
    }

    private static string File(string name) => $"/var/lib/daytwo-lab/{Name}/{name}";

    private static Task<ProcessResult> Lab(string command, params string[] words) => DaytwoProgram.Run(["lab", command, "--name", Name, .. words]);

    private static async Task<string> Ssh(string machine, string command) =>
        (await DaytwoProgram.Run("ssh", new Dictionary<string, string>(), null, "-F", File("ssh_config"), machine, command)).Good();

    private static Task<ProcessResult> Kubectl(params string[] words) =>
        DaytwoProgram.Run(Programs.Require("kubectl").Path, Environment, null, words);

    [GeneratedRegex("https://127[.]0[.]0[.]1:[0-9]+")]
    private static partial Regex Server();
}
