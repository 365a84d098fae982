using Daytwo.Downloads;

namespace Daytwo.Lab.Tests;

/// <summary>A cluster goes from one release of Kubernetes to the next, while clients read and write.</summary>
public sealed class UpgradeTests
{
    private static readonly string Name = TestLab.SelfBuilt;

    private static readonly Dictionary<string, string> Environment = new() { ["KUBECONFIG"] = File("kubeconfig") };

    [Fact, Trait("tier", "long")]
    public async Task Cluster_is_upgraded_twice_and_no_read_fails()
    {
        TestLab.Require();
        var missing = new[] { "v1.35.4", "v1.36.3", "v1.37.1" }.Where(release => Programs.Find("kubelet", release) is null);
        Assert.SkipWhen(missing.Any(), $"needs Kubernetes {string.Join(", ", missing)}");
        await Up();

        foreach (var release in new[] { "v1.36.3", "v1.37.1" })
        {
            await using var load = new ClientLoad(File("kubeconfig"));
            await Upgrade(release, "");
            var seen = await load.End();
            seen.AssertNothingFailed();
            Assert.InRange(seen.Requests, 1000, int.MaxValue);
            // Watches go elsewhere; one that an apiserver left hanging would only notice after minutes.
            Assert.InRange(load.LongestWatchGap, TimeSpan.Zero, TimeSpan.FromSeconds(20));
            var probe = await Kubectl("get", "nodeupgrade", release, "-o", "jsonpath={.status.probe.failed} {.status.probe.lastFault}");
            Assert.Equal("0 ", probe.Output);
            (await DaytwoProgram.Run("lab", "verify", "--name", Name)).Good();
        }

        await TestLab.Down(Name);
    }

    [Fact, Trait("tier", "long")]
    public async Task Etcd_is_upgraded_and_workers_restart_while_clients_read()
    {
        TestLab.Require();
        Programs.Require("etcd", "etcd-v3.5");
        await Up("--kubernetes", ProgramCatalog.Kubernetes, "--etcd", "v3.5.35");

        await using var load = new ClientLoad(File("kubeconfig"));
        await Upgrade(ProgramCatalog.Kubernetes, ", etcd: v3.6.16, reboot: Always");

        (await load.End()).AssertOnlyFewWritesFailed();
        await TestLab.Down(Name);
    }

    /// <summary>Whatever works at the moment: agents, the operator, whole machines.</summary>
    [Fact, Trait("tier", "long")]
    public async Task Upgrade_goes_on_however_often_its_parts_are_killed()
    {
        TestLab.Require();
        await Up();
        await Apply("v1.36.3", "");
        var random = new Random(1);
        string[] machines = ["c0", "c1", "c2", "w0", "w1"];
        var begun = TimeProvider.System.GetTimestamp();
        while ((await Kubectl("get", "nodeupgrade", "v1.36.3", "-o", "jsonpath={.status.phase}")).Output != "Complete")
        {
            Assert.True(TimeProvider.System.GetElapsedTime(begun) < TimeSpan.FromMinutes(40), (await Kubectl("get", "nodeupgrades", "-o", "yaml")).Output);
            var machine = machines[random.Next(machines.Length)];
            switch (random.Next(3))
            {
                case 0:
                    await DaytwoProgram.Run("lab", "ssh", "--name", Name, machine, "--", "systemctl", "kill", "--signal=KILL", "daytwo-agent");
                    break;
                case 1:
                    await Kubectl("-n", "daytwo-system", "delete", "pods", "--all", "--force", "--grace-period=0", "--wait=false");
                    break;
                default:
                    (await DaytwoProgram.Run("lab", "cut-power", "--name", Name, machine)).Good();
                    (await DaytwoProgram.Run("lab", "up", "--name", Name, "--bare")).Good();
                    break;
            }

            // What needs a person is said, and holds the rest: any change of the spec tries again.
            if ((await Kubectl("get", "nodeupgrade", "v1.36.3", "-o", "jsonpath={.status.failure.host}")).Output.Length > 0)
            {
                await Apply("v1.36.3", $", maxFailedRequests: {random.Next(1_000, 1_000_000)}");
            }

            await Task.Delay(TimeSpan.FromSeconds(random.Next(5, 25)));
        }

        await TestLab.Until(
            () => Kubectl("get", "nodes", "-o", "jsonpath={range .items[*]}{.status.nodeInfo.kubeletVersion}{.spec.unschedulable} {end}"),
            nodes => nodes == "v1.36.3 v1.36.3 ",
            TimeSpan.FromMinutes(2));
        await TestLab.Until(() => DaytwoProgram.Run("lab", "verify", "--name", Name), _ => true, TimeSpan.FromMinutes(4));
        await TestLab.Down(Name);
    }

    /// <summary>Its kubelet works as far as the machine can tell, and reports to nobody.</summary>
    [Fact, Trait("tier", "long")]
    public async Task Worker_whose_node_does_not_become_ready_gets_its_old_release()
    {
        TestLab.Require();
        await Up("--controllers", "1", "--workers", "2");
        const string publish =
            """
            set -e
            mkdir -p /opt/real /srv/releases/dl.k8s.io/release/v1.36.9/bin/linux/amd64
            cd /srv/releases/dl.k8s.io/release/v1.36.9/bin/linux/amd64
            for program in kubelet kube-proxy; do
              cp -L /usr/local/bin/$program /opt/real/$program
              cat > $program <<END
            #!/usr/bin/perl
            if (grep { \$_ eq "--version" } @ARGV) { print "Kubernetes v1.36.9\n"; exit }
            exec { "/opt/real/$program" } "/usr/local/bin/$program", @ARGV, "--hostname-override=nobody";
            END
              sha256sum $program | cut -d' ' -f1 > $program.sha256
            done
            """;
        (await DaytwoProgram.Run("ssh", new Dictionary<string, string>(), publish, "-F", File("ssh_config"), "w0", "sh")).Good();

        await Apply("v1.36.9", ", hosts: [w0]");

        await TestLab.Until(
            () => Kubectl("get", "nodeupgrade", "v1.36.9", "-o", "jsonpath={.status.failure.message}"),
            message => message.StartsWith("its Node is not Ready on v1.36.9", StringComparison.Ordinal),
            TimeSpan.FromMinutes(10));
        await TestLab.Until(
            () => Kubectl("get", "nodes", "-o", "jsonpath={range .items[*]}{.metadata.name}{.status.nodeInfo.kubeletVersion}{.spec.unschedulable} {end}"),
            nodes => nodes == "w0v1.36.3 w1v1.36.3 ",
            TimeSpan.FromMinutes(3));
        await TestLab.Until(() => DaytwoProgram.Run("lab", "verify", "--name", Name), _ => true, TimeSpan.FromMinutes(4));
        await TestLab.Down(Name);
    }

    private static async Task Up(params string[] options)
    {
        await TestLab.Down(Name);
        (await DaytwoProgram.Run(["lab", "up", "--name", Name, .. options.Length > 0 ? options : ["--kubernetes", "v1.35.4"]])).Good();
        (await Kubectl("create", "deployment", "web", "--image=daytwo.dev/lab/pause:1", "--replicas=4")).Good();
        (await Kubectl("create", "poddisruptionbudget", "web", "--selector=app=web", "--min-available=3")).Good();
    }

    private static async Task Apply(string release, string more)
    {
        var spec = $"{{version: {release}, acknowledge: [Backup]{more}}}";
        await System.IO.File.WriteAllTextAsync(
            File("upgrade.yaml"), $"{{apiVersion: daytwo.dev/v1alpha1, kind: NodeUpgrade, metadata: {{name: {release}}}, spec: {spec}}}");
        await TestLab.Until(() => Kubectl("apply", "-f", File("upgrade.yaml")), _ => true, TimeSpan.FromMinutes(2));
    }

    private static async Task Upgrade(string release, string more)
    {
        await Apply(release, more);
        (await Kubectl("wait", "--for=condition=Complete", "--timeout=15m", "nodeupgrade", release)).Good();
        Assert.Equal(
            $"{release} {release} ",
            (await Kubectl("get", "nodes", "-o", "jsonpath={range .items[*]}{.status.nodeInfo.kubeletVersion} {end}")).Output);
    }

    private static string File(string name) => $"/var/lib/daytwo-lab/{Name}/{name}";

    private static Task<ProcessResult> Kubectl(params string[] words) =>
        DaytwoProgram.Run(Programs.Require("kubectl").Path, Environment, null, words);
}
