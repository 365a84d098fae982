namespace Daytwo.Lab.Tests;

/// <summary>Real machines get packages from a signed archive, and reboot.</summary>
[Collection(TestLab.OfTheirOwn), Trait("tier", "long")]
public sealed class SystemUpdateTests
{
    private const string Updates = "system: {updates: Security}, reboot: IfRequired, canary: {hosts: [w1]}";
    private const string Timer = "apt-config shell days APT::Periodic::Unattended-Upgrade";

    private const string HangsAtBoot =
        """
        mkdir -p /etc/systemd/system/systemd-tmpfiles-setup.service.d
        printf '[Service]\nExecStartPre=/bin/sleep infinity\n' > /etc/systemd/system/systemd-tmpfiles-setup.service.d/hang.conf
        touch /run/reboot-required
        """;

    private static readonly string[] All = ["w1", "w0", "c0", "c1", "c2", "lb"];

    [Fact]
    public async Task All_machines_are_updated_and_rebooted_and_the_next_run_changes_nothing()
    {
        await using var lab = new TestLab("apt");
        await lab.RequireUp();
        using var archive = new LabArchive(lab, All);
        await archive.Start();
        await archive.PublishKernel("2");
        var before = await Boots(lab);
        await using var load = new ClientLoad(lab.File("kubeconfig"));

        const string Weekly = $$"""{{Updates}}, repeat: true, window: {schedule: "* * * * *", duration: 1m}""";
        await Apply(lab, Weekly);
        await lab.Until("nodeupgrade/os", "{.status.blockers[*].name}", names => names == "Downtime/lb");
        await Apply(lab, $"{Weekly}, acknowledge: [Downtime/lb], maxFailedRequests: 0");
        // The load ends before the load balancer's turn.
        await Await(lab, "{.status.working[*].name}", "c0", phase: "Servers");
        await Pause(lab, "lb", true);
        var leastMembers = await LeastMembers(lab, Await(lab, "{.status.upgraded}{.status.working}", "5", phase: "Servers"));
        (await load.End()).AssertNothingFailed();
        await Pause(lab, "lb", false);
        var first = await lab.Until("nodeupgrade/os", "{.status.previousCompletedAt}", at => at != "");
        var after = await Boots(lab);
        await lab.Until("nodeupgrade/os", "{.status.previousCompletedAt}", at => at != first);

        Assert.Equal(("2 2 2 2 2 2", 2), (await archive.Versions(All), leastMembers));
        Assert.Empty(before.Intersect(after));
        Assert.Equal(after, await Boots(lab));
        var drains = await lab.Kubectl("get", "events", "--field-selector=reason=Draining", "-o", "jsonpath={.items[*].involvedObject.name}{..series}");
        Assert.Equal("w0 w1", drains.Good());
        Assert.Equal("days='0'\n", await lab.Ssh("c1", Timer));
        (await lab.Kubectl("delete", "nodeupgrade", "os")).Good();
        await TestLab.Until(() => lab.Lab("ssh", "c1", "--", Timer), days => days == "days='1'\n", TimeSpan.FromMinutes(2));
        await RebootsByCommand(lab);
        (await lab.Lab("verify")).Good();
    }

    [Fact]
    public async Task Power_cut_is_mended_and_bad_packages_stop_at_the_canary()
    {
        await using var lab = new TestLab("bad", "--controllers", "1", "--workers", "2");
        await lab.RequireUp();
        using var archive = new LabArchive(lab, "w0", "w1");
        await archive.Start();
        const string Workers = $"{Updates}, hosts: [w0, w1]";

        // The machine and its Node stay healthy.
        await archive.Publish("2", "nft 'table ip bad { chain pods { type filter hook forward priority 0; drop; }; }'");
        await Apply(lab, Workers);
        Assert.StartsWith("w1 the pod network does not work", await Failure(lab), StringComparison.Ordinal);
        Assert.Equal("2 1", await archive.Versions("w1", "w0"));
        await lab.Until("node/w1", "{.spec.unschedulable}", cordoned => cordoned == "true");

        await archive.Publish("3", "if nft delete table ip bad; then touch /cut-now; sleep 600; fi");
        await Apply(lab, $"{Workers}, rebootTimeout: 10m");
        await TestLab.Until(() => lab.Lab("ssh", "w1", "--", "ls /cut-now"), _ => true, TimeSpan.FromMinutes(3));
        (await lab.Lab("cut-power", "w1")).Good();
        (await lab.Lab("up", "--bare")).Good();
        await Await(lab, "", "", phase: "Complete");
        Assert.Equal("3 3", await archive.Versions("w1", "w0"));

        await archive.Publish("4", "systemctl disable kubelet; touch /run/reboot-required");
        await Apply(lab, $"{Workers}, rebootTimeout: 2m");
        Assert.Matches("^w1 .*must not reboot now: .*systemctl enable kubelet", await Failure(lab));
        await lab.Ssh("w1", "systemctl enable kubelet");

        await archive.Publish("5", HangsAtBoot);
        await Apply(lab, $"{Workers}, rebootTimeout: 1m");
        await lab.Until("nodeupgrade/os", "{.status.failure}", failure => failure == "");
        Assert.StartsWith("w1 it has not come back from its reboot", await Failure(lab), StringComparison.Ordinal);
        Assert.Equal("3", await archive.Versions("w0"));
        Assert.Equal(1, (await lab.Daytwo("status")).Code);
    }

    /// <summary>/boot has room for three kernels. During each run the archive moves on, and apt's daily job runs.</summary>
    [Fact]
    public async Task Machine_with_a_small_boot_gets_six_kernels_in_six_runs()
    {
        await using var lab = new TestLab("ker", "--controllers", "1", "--workers", "1");
        await lab.RequireUp();
        using var archive = new LabArchive(lab, "w0");
        await archive.Start();
        await lab.Ssh("w0", "mount -t tmpfs -o size=14m boot /boot");
        await archive.PublishKernel("2", bytes: 4 << 20);
        await Apply(lab, """system: {updates: Security}, reboot: Never, hosts: [w0], repeat: true, window: {schedule: "* * * * *", duration: 1m}""");

        for (var kernel = 2; kernel <= 7; kernel++)
        {
            await Until($"ls /var/cache/daytwo-apt/archives/base_{kernel}_* /boot/vmlinuz-1.{kernel}-test || true", found => found != "");
            if (kernel < 7)
            {
                await archive.PublishKernel($"{kernel + 1}", bytes: 4 << 20);
                await lab.Ssh("w0", "rm -f /var/lib/apt/periodic/*; systemctl start apt-daily.service");
            }

            await Until("dpkg --audit; dpkg-query -W base", has => has == $"base\t{kernel}\n");
        }

        Assert.Matches("^(vmlinuz-1.5-test\n)?vmlinuz-1.6-test\nvmlinuz-1.7-test\n$", await lab.Ssh("w0", "ls /boot"));
        Assert.Equal("", (await lab.Kubectl("get", "nodeupgrade/os", "-o", "jsonpath={.status.failure}{.status.run.obstacle}")).Good());

        Task Until(string command, Func<string, bool> isRight) =>
            TestLab.Until(() => lab.Lab("ssh", "w0", "--", command), isRight, TimeSpan.FromMinutes(5));
    }

    internal static Task Apply(TestLab lab, string spec) =>
        lab.Apply($"---\n{{apiVersion: daytwo.dev/v1alpha1, kind: NodeUpgrade, metadata: {{name: os}}, spec: {{{spec}}} }}");

    /// <summary>Ends early when the upgrade fails.</summary>
    internal static async Task Await(TestLab lab, string fields, string expected, string phase)
    {
        var found = await lab.Until(
            "nodeupgrade/os",
            $"{{.status.phase}}{fields}|{{.status.failure.message}}{{.status.run.obstacle}}",
            text => text == $"{phase}{expected}|" || !text.EndsWith('|'),
            minutes: 20);
        Assert.True(found.EndsWith('|'), found);
    }

    private static async Task RebootsByCommand(TestLab lab)
    {
        await lab.Until("hosttasks", "{.items[*].metadata.name}", tasks => tasks == "");
        var before = await Boots(lab);
        Assert.Contains("--allow-downtime", (await lab.Daytwo("reboot", "lb")).Error, StringComparison.Ordinal);
        await lab.Ssh("lb", "echo typo >> /etc/haproxy/haproxy.cfg");
        Assert.Contains("haproxy would not start", (await lab.Daytwo("reboot", "lb", "--allow-downtime")).Error, StringComparison.Ordinal);
        await lab.Ssh("lb", "sed -i /^typo/d /etc/haproxy/haproxy.cfg");
        await lab.Ssh("c1", "systemctl disable etcd");
        Assert.Contains("systemctl enable etcd", (await lab.Daytwo("reboot", "c1")).Error, StringComparison.Ordinal);
        await using var load = new ClientLoad(lab.File("kubeconfig"));
        (await lab.Daytwo("reboot", "c0")).Good();
        (await lab.Daytwo("reboot", "w0")).Good();
        (await load.End()).AssertNothingFailed();
        (await lab.Daytwo("reboot", "lb", "--allow-downtime")).Good();
        Assert.Equal(3, before.Except(await Boots(lab)).Count());
    }

    /// <summary>Counts the processes of etcd from the host.</summary>
    private static async Task<int> LeastMembers(TestLab lab, Task during)
    {
        var least = int.MaxValue;
        while (!during.IsCompleted)
        {
            least = Math.Min(least, lab.Processes("etcd").Count());
            await Task.Delay(TestLab.Breath);
        }

        await during;
        return least;
    }

    private static async Task Pause(TestLab lab, string host, bool isPaused) =>
        (await lab.Kubectl("patch", "host", host, "--type=merge", "-p", $"spec: {{paused: {isPaused}}}")).Good();

    private static Task<string> Failure(TestLab lab) =>
        lab.Until("nodeupgrade/os", "{.status.failure['host', 'message']}{.status.run.obstacle}", text => text != "", minutes: 10);

    private static Task<string[]> Boots(TestLab lab) => Task.WhenAll(All.Select(one => lab.Ssh(one, "cat /proc/sys/kernel/random/boot_id")));
}
