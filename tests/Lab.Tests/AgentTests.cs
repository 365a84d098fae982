using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Swapping;
using Daytwo.Pki.Issuing;

namespace Daytwo.Lab.Tests;

/// <summary>What runs on every machine, and what it may do.</summary>
[Collection(TestLab.ForAll)]
public sealed class AgentTests(TestLab lab)
{
    private static readonly string[] Agent = ["--as", "daytwo:host:w0", "--as-group", "daytwo:hosts", "--as-group", "system:authenticated"];

    [Fact]
    public async Task Every_machine_is_reported_as_ready()
    {
        await lab.RequireUp();

        await TestLab.Until(
            () => lab.Kubectl("get", "hosts", "-o", "jsonpath={range .items[*]}{.metadata.name}{.status.conditions[?(@.type=='Ready')].status} {end}"),
            ready => ready == "c0True c1True c2True lbTrue w0True w1True ",
            TimeSpan.FromMinutes(2));
    }

    /// <summary>Someone has stolen the certificate of w0.</summary>
    [Fact]
    public async Task Agent_writes_about_its_own_machine_and_reads_no_secrets()
    {
        await lab.RequireUp();

        (await Report("w0")).Good();
        Assert.Contains("the agent of a machine reports on this machine only", (await Report("w1")).Error, StringComparison.Ordinal);
        Assert.Contains("only the agent of a control plane", (await Report("w0", "keyCopy: {contents: a}")).Error, StringComparison.Ordinal);
        Assert.Contains("only the operator writes", (await Report("w0", "repair: {onHold: true}")).Error, StringComparison.Ordinal);
        foreach (var forbidden in new[] { "get secrets -A", "create namespace mine", "delete host w1", "delete hosttask w1", "get pods -A" })
        {
            Assert.Contains("orbidden", (await lab.Kubectl([.. forbidden.Split(' '), .. Agent])).Error, StringComparison.Ordinal);
        }
    }

    /// <summary>Anybody can start a process that is called like a program of the cluster.</summary>
    [Fact]
    public async Task Program_that_an_ordinary_user_started_is_neither_reported_nor_asked_for_its_version()
    {
        await lab.RequireUp();
        const string start =
            "mkdir /tmp/odd && cd /tmp/odd && printf '#!/bin/sh\\nid > /tmp/odd/ran\\n' > etcd && chmod 755 etcd && "
            + "{ setpriv --reuid=nobody --regid=nogroup --clear-groups bash -c 'exec -a /tmp/odd/etcd sleep 600' > /dev/null 2>&1 < /dev/null & echo $!; }";
        var process = (await lab.Lab("ssh", "w0", "--", start)).Good().Trim();
        try
        {
            await using var machine = await lab.Connect("w0");
            var found = await machine.Ask(Verbs.Describe, Nothing.Value, TestContext.Current.CancellationToken);

            Assert.Equal("/tmp/odd/etcd", (await lab.Lab("ssh", "w0", "--", $"tr '\\0' ' ' < /proc/{process}/cmdline")).Good().Split(' ')[0]);
            Assert.DoesNotContain("etcd", found.Programs.Select(program => program.Name));
            Assert.Equal("etcd\n", (await lab.Lab("ssh", "w0", "--", "ls", "/tmp/odd")).Good());
        }
        finally
        {
            (await lab.Lab("ssh", "w0", "--", $"kill {process}; rm -r /tmp/odd")).Good();
        }
    }

    [Fact]
    public async Task Parts_of_the_control_plane_restart_one_at_a_time()
    {
        await lab.RequireUp();

        var restarts = await Task.WhenAll(Restart("c0", "kube-scheduler"), Restart("c2", "etcd"));

        Assert.Equal(["kube-scheduler.service was restarted and works\n", "etcd.service was restarted and works\n"], restarts.Select(restart => restart.Good()));
        Assert.Contains("Daytwo does not change ssh.service", (await Restart("w0", "ssh")).Output, StringComparison.Ordinal);
        (await Restart("w9", "kubelet")).Refused(3);
    }

    /// <summary>The balancer, and with it the API, is gone while the machine finds out that a program does not work.</summary>
    [Fact, Trait("tier", "long")]
    public async Task Broken_program_is_taken_back_without_the_API_and_reported_when_it_is_back()
    {
        await lab.RequireUp();
        await OrderSwap(await Store(TestLab.BrokenProgram("sleep 5; exit 1")));
        await TestLab.Until(
            () => lab.Kubectl("get", "hosttask", "w0", "-o", "jsonpath={.status.state}"), state => state == "Running", TimeSpan.FromMinutes(1));
        Assert.Contains("wait until it has ended", (await lab.Kubectl("delete", "hosttask", "w0")).Error, StringComparison.Ordinal);

        // The agent dies in the middle, and its successor finishes.
        (await lab.Lab("ssh", "w0", "--", "systemctl", "kill", "--signal=KILL", "daytwo-agent")).Good();
        (await lab.Lab("cut-power", "lb")).Good();
        try
        {
            await TestLab.Until(() => lab.Lab("ssh", "w0", "--", "cat", "/var/lib/daytwo/task.json"), text => text.Contains("old binaries back", StringComparison.Ordinal), TimeSpan.FromMinutes(2));
        }
        finally
        {
            (await lab.Lab("up")).Good();
        }

        await TestLab.Until(
            () => lab.Kubectl("get", "hosttask", "w0", "-o", "jsonpath={.status.state} {.status.message}"),
            text => text.StartsWith("Failed kubelet.service has its old binaries back", StringComparison.Ordinal),
            TimeSpan.FromMinutes(2));
        (await lab.Kubectl("delete", "hosttask", "w0")).Good();
    }

    /// <summary>Each time w0 gets another kubelet, and the agent or the whole machine dies at another moment.</summary>
    [Theory, Trait("tier", "long")]
    [InlineData("agent")]
    [InlineData("machine")]
    public async Task Task_ends_in_the_same_way_however_often_and_whenever_its_machine_dies(string victim)
    {
        await lab.RequireUp();
        var kubelet = await File.ReadAllBytesAsync(Programs.Require("kubelet").Path);
        string[] versions = [await Store(kubelet), await Store([.. kubelet, 0])];

        foreach (var (attempt, seconds) in new[] { 0.1, 0.7, 1.5, 3, 0 }.Index())
        {
            var wanted = versions[(attempt + 1) % 2];
            await OrderSwap(wanted);
            await Task.Delay(TimeSpan.FromSeconds(seconds));
            if (victim == "agent")
            {
                (await lab.Lab("ssh", "w0", "--", "systemctl", "kill", "--signal=KILL", "daytwo-agent")).Good();
            }
            else
            {
                (await lab.Lab("cut-power", "w0")).Good();
                // The machine may be ending its task already, and refuses others until then.
                await TestLab.Until(() => lab.Lab("up"), _ => true, TimeSpan.FromMinutes(2));
            }

            await TestLab.Until(
                () => lab.Kubectl("get", "hosttask", "w0", "-o", "jsonpath={.status.state} {.status.message}"),
                status => status.StartsWith("Succeeded", StringComparison.Ordinal),
                TimeSpan.FromMinutes(2));
            Assert.EndsWith(wanted + "\n", (await lab.Lab("ssh", "w0", "--", "readlink", "/usr/local/bin/kubelet")).Good(), StringComparison.Ordinal);
            (await lab.Kubectl("delete", "hosttask", "w0")).Good();
        }

        await TestLab.Until(() => lab.Kubectl("get", "node", "w0"), node => node.Contains(" Ready ", StringComparison.Ordinal), TimeSpan.FromMinutes(1));
    }

    [Fact]
    public async Task Agent_that_does_not_start_gets_its_old_program_back()
    {
        await lab.RequireUp();
        var broken = TestLab.BrokenProgram("exit 1");
        var digest = Convert.ToHexStringLower(SHA256.HashData(broken));

        await using var worker = await lab.Connect("w1");
        await worker.Ask(Verbs.StoreProgram, digest, CancellationToken.None, attachment: new MemoryStream(broken));
        var swapped = await worker.Ask(
            Verbs.Swap, new SwapOrder("daytwo-agent.service", [new WantedProgram("daytwo", digest)]), CancellationToken.None);

        Assert.False(swapped.Stays);
        Assert.Equal("active\n", (await lab.Lab("ssh", "w1", "--", "systemctl", "is-active", "daytwo-agent")).Output);
    }

    [Fact, Trait("tier", "long")]
    public async Task Agent_renews_its_certificate_in_time()
    {
        await lab.RequireUp();
        const string path = "/var/lib/daytwo/agent.pem";
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var profile = new CertificateProfile
        {
            CommonName = "daytwo:host:w1",
            Organizations = ["daytwo:hosts"],
            Client = true,
            Validity = TimeSpan.FromMinutes(2),
        };
        await using (var controller = await lab.Connect("c0"))
        {
            var signed = await controller.Ask(
                Verbs.Sign,
                [new SigningRequest(path, Authority.Cluster, profile.Request(key)) { Validity = profile.Validity }],
                CancellationToken.None);
            var script = $"cat > {path} && systemctl restart daytwo-agent";
            (await DaytwoProgram.Run(
                "ssh", new Dictionary<string, string>(), signed[path] + "\n" + key.ExportPkcs8PrivateKeyPem(), "-F", lab.File("ssh_config"), "w1", script)).Good();
        }

        await TestLab.Until(() => lab.Lab("ssh", "w1", "--", "cat", path), IsLong, TimeSpan.FromMinutes(1));

        static bool IsLong(string pem)
        {
            using var certificate = X509Certificate2.CreateFromPem(pem);
            return certificate.NotAfter > DateTime.Now.AddDays(300) && certificate.Subject.Contains("CN=daytwo:host:w1", StringComparison.Ordinal);
        }
    }

    /// <summary>Sends a program to w0.</summary>
    /// <returns>Its digest.</returns>
    private async Task<string> Store(byte[] program)
    {
        var digest = Convert.ToHexStringLower(SHA256.HashData(program));
        await using var worker = await lab.Connect("w0");
        await worker.Ask(Verbs.StoreProgram, digest, CancellationToken.None, attachment: new MemoryStream(program));
        return digest;
    }

    /// <summary>Lets the agent of w0 change its kubelet.</summary>
    private async Task OrderSwap(string digest)
    {
        await File.WriteAllTextAsync(
            lab.File("task.yaml"),
            $$"""
            apiVersion: daytwo.dev/v1alpha1
            kind: HostTask
            metadata: {name: w0}
            spec:
              swap:
                unit: kubelet.service
                programs:
                - {name: kubelet, sha256: {{digest}} }
            """);
        (await lab.Kubectl("create", "-f", lab.File("task.yaml"))).Good();
    }

    private Task<ProcessResult> Restart(string host, string service) => lab.Daytwo("restart", host, service);

    private async Task<ProcessResult> Report(string host, string status = "machineID: forged")
    {
        var file = lab.File($"report-{host}.yaml");
        await File.WriteAllTextAsync(file, $"apiVersion: daytwo.dev/v1alpha1\nkind: Host\nmetadata: {{name: {host}}}\nstatus: {{{status}}}\n");
        // Under the agent's field manager this would also remove its part of conditions that it shares with the operator. The schema
        // refuses what is left of those before the policy is asked.
        return await lab.Kubectl(["apply", "--server-side", "--subresource=status", "--field-manager=thief", "--force-conflicts", "-f", file, .. Agent]);
    }
}
