using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Swapping;

namespace Daytwo.Lab.Tests;

/// <summary>A cluster on real machines, used as its owner would.</summary>
[Collection(TestLab.ForAll)]
public sealed partial class LabTests(TestLab lab)
{
    private static readonly string[] Everything =
    [
        "nodes are Ready", "controller-manager and scheduler have leaders", "a pod runs on every node", "pods reach pods on other nodes",
        "pods reach a Service", "pods reach a Service whose pod is on their node", "pods reach a NodePort on every node",
        "pods leave the cluster with the address of their node", "DNS knows Services", "DNS knows names outside the cluster",
        "logs can be read", "commands run in pods (exec)", "ports of pods can be forwarded", "the API reaches webhooks",
        "Secrets are encrypted in etcd",
    ];

    [Fact]
    public async Task Session_on_a_machine_ends_without_a_complaint()
    {
        await lab.RequireUp();

        var ran = await lab.Lab("ssh", "c0", "--", "hostname");

        Assert.Equal((0, "c0\n", ""), (ran.Code, ran.Output, ran.Error));
    }

    [Fact]
    public async Task Backup_is_taken_and_verified_from_inside()
    {
        await lab.RequireUp();

        (await lab.Kubectl("apply", "-f", lab.File("backup.yaml"))).Good();

        await TestLab.Until(
            () => lab.Kubectl("get", "etcdbackup", "lab", "-o", "jsonpath={.status.snapshots.verified}"),
            verified => verified is not ("" or "0"),
            TimeSpan.FromMinutes(3));

        // A controller restores it beside the cluster.
        (await lab.Kubectl("patch", "etcdbackup", "lab", "--type=merge", "-p", "{\"spec\":{\"drill\":{\"schedule\":\"0 4 * * 0\"}}}")).Good();
        var drill = await TestLab.Until(
            () => lab.Kubectl("get", "etcdbackup", "lab", "-o", "jsonpath={.status.lastDrill.result} {.status.lastDrill.message}"),
            result => result is not " ",
            TimeSpan.FromMinutes(2));
        Assert.Matches("^Succeeded .* keys at revision .*; its Secrets can be decrypted with key1 [(]secretbox[)]$", drill);
    }

    [Fact]
    public async Task Spec_that_did_not_change_changes_nothing()
    {
        await lab.RequireUp();

        var plan = (await DaytwoProgram.Run("cluster", "plan", "-f", lab.File("cluster.yaml"))).Good();
        var applied = (await DaytwoProgram.Run("cluster", "apply", "-f", lab.File("cluster.yaml"), "--kubeconfig", lab.File("again"))).Good();

        Assert.Equal("no changes: 6 machines are as the spec says\n", plan);
        Assert.EndsWith(plan, applied, StringComparison.Ordinal);
    }

    /// <summary>The API goes on behind the balancer, and the machines come back with their disks.</summary>
    [Fact]
    public async Task Controller_and_worker_that_lose_their_power_are_missed_by_nobody_and_come_back()
    {
        await lab.RequireUp();
        (await lab.Kubectl("create", "configmap", "kept", "--from-literal=a=b", "--dry-run=none")).Good();

        (await lab.Lab("cut-power", "c0", "w1")).Good();

        await TestLab.Until(() => lab.Kubectl("get", "configmap", "kept", "-o", "name"), name => name == "configmap/kept\n", TimeSpan.FromSeconds(30));
        (await lab.Lab("up")).Good();
        await Works();
    }

    /// <summary>Changes a flag of every apiserver, and kills the command five times on the way.</summary>
    [Fact, Trait("tier", "long")]
    public async Task Apply_that_is_killed_again_and_again_ends_as_if_it_had_not_been()
    {
        await lab.RequireUp();
        var spec = lab.File("cluster.yaml");
        var text = await File.ReadAllTextAsync(spec);
        await File.WriteAllTextAsync(spec, text.Replace("flags:\n", "flags:\n  kube-apiserver:\n    event-ttl: 2h\n", StringComparison.Ordinal));

        foreach (var seconds in new[] { 0.3, 1, 2, 4, 8 })
        {
            using var process = DaytwoProgram.Start(DaytwoProgram.Executable, new Dictionary<string, string>(), "cluster", "apply", "-f", spec, "--kubeconfig", lab.File("again"));
            await Task.Delay(TimeSpan.FromSeconds(seconds));
            process.Kill();
            await process.WaitForExitAsync();
        }

        // The machines notice a moment later that nobody listens any more.
        await TestLab.Until(
            () => DaytwoProgram.Run("cluster", "apply", "-f", spec, "--kubeconfig", lab.File("again")), _ => true, TimeSpan.FromMinutes(3));

        Assert.Equal("no changes: 6 machines are as the spec says\n", (await DaytwoProgram.Run("cluster", "plan", "-f", spec)).Good());
        foreach (var controller in new[] { "c0", "c1", "c2" })
        {
            var running = (await lab.Lab("ssh", controller, "--", "pgrep", "--full", "--count", "--", "--event-ttl=2h")).Output;
            Assert.NotEqual("0\n", running);
        }

        await Works();
    }

    /// <summary>What the adoption finds is what was built, and nothing to complain about.</summary>
    [Fact]
    public async Task Cluster_can_be_described_by_its_machines_alone()
    {
        await lab.RequireUp();

        var adopted = await DaytwoProgram.Run(
            "cluster", "adopt", "--ssh-config", lab.File("ssh_config"),
            "--ssh", "root@10.240.0.5,10.240.0.10,10.240.0.11,10.240.0.12,10.240.0.20,10.240.0.21");

        Assert.StartsWith("JOB ", adopted.Error, StringComparison.Ordinal);
        Assert.Contains("adopted: true\n", adopted.Good(), StringComparison.Ordinal);
        Assert.Contains("- name: c2\n  address: \"10.240.0.12\"\nworkers:\n- name: w0\n", adopted.Output, StringComparison.Ordinal);
    }

    /// <summary>
    /// A program that does not work is taken back by the machine itself; one that works stays, also when nobody listens any more.
    /// </summary>
    [Fact]
    public async Task Program_stays_only_if_it_works()
    {
        await lab.RequireUp();
        var kubelet = await File.ReadAllBytesAsync(Programs.Require("kubelet").Path);
        var (broken, other) = (TestLab.BrokenProgram("exit 1"), kubelet.Append((byte)0).ToArray());

        await using (var worker = await lab.Connect("w0"))
        {
            await Store(worker, broken);
            await Store(worker, other);
            var refused = await worker.Ask(Verbs.Swap, Swap(broken), CancellationToken.None);
            Assert.False(refused.Stays);
            Assert.Equal("it exited", refused.Fault);
        }

        await using (var worker = await lab.Connect("w0"))
        {
            using var impatience = new CancellationTokenSource();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(
                () => worker.Ask(Verbs.Swap, Swap(other), impatience.Token, progress: _ => impatience.Cancel()));
        }

        await TestLab.Until(
            () => lab.Lab("ssh", "w0", "--", "readlink /usr/local/bin/kubelet; ls /var/lib/daytwo/swap.json 2>&1; true"),
            text => text.Contains(Digest(other), StringComparison.Ordinal) && text.Contains("No such file", StringComparison.Ordinal),
            TimeSpan.FromMinutes(2));
        await lab.Until("node/w0", "{.status.conditions[?(@.type=='Ready')].status}", ready => ready == "True");
        Assert.Equal("ok", (await lab.Kubectl("get", "--raw", "/api/v1/nodes/w0/proxy/healthz")).Good());
    }

    private static string Digest(byte[] program) => Convert.ToHexStringLower(SHA256.HashData(program));

    private static SwapOrder Swap(byte[] program) => new("kubelet.service", [new WantedProgram("kubelet", Digest(program))]);

    private static async Task Store(HostSession worker, byte[] program)
    {
        using var content = new MemoryStream(program);
        await worker.Ask(Verbs.StoreProgram, Digest(program), CancellationToken.None, attachment: content);
    }

    /// <summary>Its place in etcd is taken by a new machine of the same name, and nobody who reads notices.</summary>
    [Fact, Trait("tier", "long")]
    public async Task Controller_is_replaced()
    {
        await lab.RequireUp();
        using var done = new CancellationTokenSource();
        var reading = Read(done.Token);

        (await lab.Daytwo("cluster", "remove", "c1", "-f", lab.File("cluster.yaml"))).Good();
        Assert.DoesNotContain("c1", (await lab.Kubectl("get", "hosts", "-o", "name")).Good(), StringComparison.Ordinal);
        string[] description = ["get", "configmap", "cluster", "--namespace=daytwo-joining", "-o", "jsonpath={.data.cluster\\.yaml}"];
        Assert.DoesNotContain("\"c1\"", (await lab.Kubectl(description)).Good(), StringComparison.Ordinal);
        (await lab.Daytwo("cluster", "apply", "-f", lab.File("cluster.yaml"), "--kubeconfig", lab.File("again"))).Good();
        Assert.Contains("\"c1\"", (await lab.Kubectl(description)).Good(), StringComparison.Ordinal);

        await done.CancelAsync();
        Assert.Equal("", await reading);
        await TestLab.Until(
            () => lab.Kubectl("get", "host", "c1", "-o", "jsonpath={.status.etcd.role}"),
            role => role is "Follower" or "Leader",
            TimeSpan.FromMinutes(1));
        await Works();
    }

    [Fact, Trait("tier", "long")]
    public async Task Controller_is_replaced_with_a_kubeconfig_that_leads_to_it_alone()
    {
        await lab.RequireUp();
        var (kubeconfig, port) = (await File.ReadAllTextAsync(lab.File("kubeconfig")), await File.ReadAllTextAsync(lab.File("api-port")));
        // The command reaches this address through ssh.
        await File.WriteAllTextAsync(lab.File("to-c2"), kubeconfig.Replace($"127.0.0.1:{port}", "10.240.0.12:6443", StringComparison.Ordinal));

        (await DaytwoProgram.Run("cluster", "replace", "c2", "--start-anew", "-f", lab.File("cluster.yaml"), "--kubeconfig", lab.File("to-c2"))).Good();

        await TestLab.Until(
            () => lab.Kubectl("get", "host", "c2", "-o", "jsonpath={.status.etcd.role}"),
            role => role is "Follower" or "Leader",
            TimeSpan.FromMinutes(1));
    }

    /// <summary>Their disks are lost; new machines take their names and addresses.</summary>
    [Fact, Trait("tier", "long")]
    public async Task Machines_that_are_gone_for_good_are_replaced()
    {
        await lab.RequireUp();
        (await lab.Lab("cut-power", "c2", "w1")).Good();
        Assert.Contains("if c2 is gone for good, add --gone", (await lab.Daytwo("cluster", "remove", "c2", "-f", lab.File("cluster.yaml"))).Error, StringComparison.Ordinal);

        foreach (var machine in new[] { "c2", "w1" })
        {
            (await lab.Daytwo("cluster", "remove", machine, "--gone", "-f", lab.File("cluster.yaml"))).Good();
            (await DaytwoProgram.Run("umount", new Dictionary<string, string>(), null, lab.File($"machines/{machine}/root"))).Good();
            Directory.Delete(lab.File("machines/" + machine), recursive: true);
        }

        Assert.Equal("node/w0\n", (await lab.Kubectl("get", "nodes", "-o", "name")).Good());
        (await lab.Lab("up")).Good();
        await Works();
    }

    /// <summary>Reads until told to stop, and a second time where the first failed, as clients do; returns what went wrong then.</summary>
    private async Task<string> Read(CancellationToken done)
    {
        var faults = "";
        while (!done.IsCancellationRequested)
        {
            if ((await lab.Kubectl("get", "--raw", "/api/v1/namespaces/default")).Code != 0)
            {
                faults += (await lab.Kubectl("get", "--raw", "/api/v1/namespaces/default")).Error;
            }

            await Task.Delay(TestLab.Breath, CancellationToken.None);
        }

        return faults;
    }

    private async Task Works()
    {
        var output = (await lab.Lab("verify")).Good();

        Assert.Equal(Everything, Line().Matches(output).Select(line => line.Groups["check"].Value));
    }

    [GeneratedRegex("^ok +(?<check>[^:]+): .+$", RegexOptions.Multiline)]
    private static partial Regex Line();
}
