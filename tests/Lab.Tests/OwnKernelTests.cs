namespace Daytwo.Lab.Tests;

/// <summary>
/// Other lab machines share the kernel of this host, with whatever modules, settings and firewall it has. This worker has only what the
/// cluster sets up on it, as most real ones.
/// </summary>
public sealed class OwnKernelTests
{
    private static readonly TestLab Lab = new("vm");
    private static readonly string Name = Lab.Name;
    private static readonly string Folder = Lab.File("");

    /// <summary>A slow processor starts slowly.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);

    private static readonly Dictionary<string, string> Environment = new() { ["KUBECONFIG"] = Folder + "kubeconfig" };

    [Fact, Trait("tier", "long")]
    public async Task Pods_reach_everything_whatever_restarts()
    {
        TestLab.Require();
        Assert.SkipWhen(VirtualMachine.Obstacle is not null, VirtualMachine.Obstacle ?? "");
        await TestLab.Down(Name);
        (await DaytwoProgram.Run("lab", "up", "--name", Name, "--controllers", "1", "--workers", "1")).Good();
        await using (await VirtualMachine.Start(Name, "v0", "10.240.0.30"))
        {
            await Join();
            await Works();

            await Ssh("systemctl restart systemd-networkd");
            await Restored("the route to 10.200.");
            await Works();

            await Ssh("systemctl restart nftables; systemctl kill kubelet");
            await Restored("the address translation of pods");
            await Works();

            var boot = (await Host("{.status.bootID}")).Good();
            using var archive = new LabArchive(Lab, "v0");
            await archive.Start();
            await archive.PublishKernel("2");
            await SystemUpdateTests.Apply(Lab, "system: {updates: Security}, reboot: IfRequired, hosts: [v0]");
            await SystemUpdateTests.Await(Lab, "", "", phase: "Complete");
            Assert.NotEqual(boot, (await Lab.Ssh("v0", "cat /proc/sys/kernel/random/boot_id")).Trim());
            Assert.Equal("2", await archive.Versions("v0"));
            await Works();
        }

        await TestLab.Down(Name);
    }

    private static async Task Join()
    {
        var spec = await File.ReadAllTextAsync(Folder + "cluster.yaml");
        await File.WriteAllTextAsync(
            Folder + "cluster.yaml", spec.Replace("workers:\n", "workers:\n- name: v0\n  address: \"10.240.0.30\"\n", StringComparison.Ordinal));
        await TestLab.Until(
            () => DaytwoProgram.Run(Environment, "cluster", "apply", "-f", Folder + "cluster.yaml", "--kubeconfig", Folder + "again"),
            output => !output.Contains("skipped: v0", StringComparison.Ordinal),
            Limit);
        foreach (var image in Directory.GetFiles("/var/cache/daytwo/lab", "*.tar"))
        {
            (await DaytwoProgram.Run("lab", "import-image", "--name", Name, image)).Good();
        }
    }

    private static Task Works() => TestLab.Until(() => DaytwoProgram.Run("lab", "verify", "--name", Name), _ => true, Limit);

    /// <summary>The agent has noticed that a part was gone.</summary>
    private static Task Restored(string part) => TestLab.Until(
        () => Host("{.status.conditions[?(@.type=='PodNetwork')].message}"), message => message.Contains(part, StringComparison.Ordinal), Limit);

    private static Task<ProcessResult> Host(string path) => DaytwoProgram.Run(
        Programs.Require("kubectl").Path, Environment, null, "get", "host", "v0", "-o", "jsonpath=" + path);

    private static async Task Ssh(string command) => (await DaytwoProgram.Run("lab", "ssh", "--name", Name, "v0", "--", command)).Good();
}
