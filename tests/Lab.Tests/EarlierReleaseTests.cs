using System.Security.Cryptography;

namespace Daytwo.Lab.Tests;

/// <summary>The last release of Daytwo builds a cluster and begins a NodeUpgrade, and this one finishes it.</summary>
[Collection(TestLab.OfTheirOwn), Trait("tier", "long")]
public sealed class EarlierReleaseTests
{
    private const string Variable = "DAYTWO_EARLIER_PROGRAM";
    private const string CountBoots = "touch /var/boots; echo 'w+! /var/boots - - - - x' > /etc/tmpfiles.d/boots.conf";

    private static readonly string[] All = ["c0", "c1", "c2", "lb", "w0", "w1"];

    private static string Earlier => Environment.GetEnvironmentVariable(Variable) ?? "";

    [Theory]
    [InlineData("c1", false)]
    [InlineData("w0", true)]
    public async Task Upgrade_is_finished(string interruptedAt, bool upgradesAgents)
    {
        await using var lab = await EarlierLab("v1.35.4");
        await SystemUpdateTests.Apply(lab, "version: v1.36.3, acknowledge: [Backup]");

        await HandOver(lab, interruptedAt, upgradesAgents);

        await SystemUpdateTests.Await(lab, "{.status.upgraded}", "5", phase: "Complete");
        const string Nodes = "{range .items[*]}{.status.nodeInfo.kubeletVersion}{.spec.unschedulable} {end}";
        await lab.Until("nodes", Nodes, nodes => nodes == "v1.36.3 v1.36.3 ");
        await AssertWell(lab, upgradesAgents);
    }

    [Theory]
    [InlineData("w0", false)]
    [InlineData("c1", true)]
    public async Task Weekly_run_is_finished_and_reboots_each_machine_once(string interruptedAt, bool upgradesAgents)
    {
        await using var lab = await EarlierLab(TestLab.Release);
        using var archive = new LabArchive(lab, All);
        await archive.Start();
        await archive.PublishKernel("2");
        await Task.WhenAll(All.Select(machine => lab.Ssh(machine, CountBoots)));
        var opened = TimeProvider.System.GetUtcNow();
        var window = $$"""{schedule: "{{opened.Minute}} {{opened.Hour}} * * {{(int)opened.DayOfWeek}}", duration: 2h}""";
        await SystemUpdateTests.Apply(
            lab, $"system: {{updates: Security}}, reboot: IfRequired, repeat: true, window: {window}, acknowledge: [Downtime/lb]");

        await HandOver(lab, interruptedAt, upgradesAgents);

        await SystemUpdateTests.Await(lab, "", "", phase: "Complete");
        Assert.Equal("2 2 2 2 2 2", await archive.Versions(All));
        Assert.All(await Task.WhenAll(All.Select(machine => lab.Ssh(machine, "cat /var/boots"))), boots => Assert.Equal("x", boots));
        await lab.Until("nodes", "{.items[*].spec.unschedulable}", cordoned => cordoned == "");
        await AssertWell(lab, upgradesAgents);
    }

    private static async Task<TestLab> EarlierLab(string kubernetes)
    {
        TestLab.Require();
        Assert.SkipWhen(Earlier == "", $"{Variable} does not name the published binary of the last release");
        var lab = new TestLab("old", "--kubernetes", kubernetes) { Builder = Earlier };
        await lab.RequireUp();
        await lab.AwaitAgents();
        (await lab.Kubectl("create", "deployment", "web", "--image=daytwo.dev/lab/pause:1", "--replicas=4")).Good();
        return lab;
    }

    /// <summary>The earlier operator is stopped first, since it could otherwise finish while the new one is installed.</summary>
    private static async Task HandOver(TestLab lab, string interruptedAt, bool upgradesAgents)
    {
        await lab.Until("nodeupgrade/os", "{.status.working[*].name}", names => names.Split(' ').Contains(interruptedAt), minutes: 15);
        await TestLab.Until(
            () => lab.Kubectl("--namespace=daytwo-system", "scale", "deployment/daytwo-operator", "--replicas=0"),
            _ => Operators(lab).Length == 0,
            TimeSpan.FromMinutes(3));
        Assert.Equal("", await lab.Until("nodeupgrade/os", "{.status.completedAt}", _ => true));

        // The machine whose turn it is may be rebooting.
        var installing = TimeSpan.FromMinutes(5);
        if (upgradesAgents)
        {
            await TestLab.Until(() => lab.Daytwo("install", "--spec", lab.File("cluster.yaml")), _ => true, installing);
            return;
        }

        (await lab.Daytwo("image", "--out", lab.File("new.tar"))).Good();
        foreach (var node in new[] { "w0", "w1" })
        {
            await TestLab.Until(() => ImportImage(lab, node), _ => true, installing);
        }

        (await lab.Daytwo("install")).Good();
    }

    private static Task<ProcessResult> ImportImage(TestLab lab, string node) => DaytwoProgram.Run(
        "sh",
        new Dictionary<string, string>(),
        null,
        "-c",
        $"ssh -F {lab.File("ssh_config")} {node} ctr -n k8s.io images import - < {lab.File("new.tar")}");

    private static async Task AssertWell(TestLab lab, bool hasNewAgents)
    {
        Assert.Equal([Digest(DaytwoProgram.Executable)], Operators(lab).Distinct());
        Assert.Equal([Digest(hasNewAgents ? DaytwoProgram.Executable : Earlier)], Running(lab, "agent").Distinct());
        await TestLab.Until(() => lab.Lab("verify"), _ => true, TimeSpan.FromMinutes(4));
    }

    private static string[] Operators(TestLab lab) => Running(lab, "operator");

    /// <summary>The digests of the binaries that run this command in the lab, as the host sees them.</summary>
    private static string[] Running(TestLab lab, string command) =>
    [
        .. lab.Processes("daytwo")
            .Where(process => process.Words.ElementAtOrDefault(1) == command)
            .Select(process => Digest($"/proc/{process.Id}/exe")),
    ];

    private static string Digest(string path)
    {
        using var file = File.OpenRead(path);
        return Convert.ToHexString(SHA256.HashData(file));
    }
}
