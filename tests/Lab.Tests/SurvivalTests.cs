using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.Waiting;

namespace Daytwo.Lab.Tests;

/// <summary>Workloads do not notice when one part of the control plane fails.</summary>
[Trait("tier", "long")]
public sealed class SurvivalTests(SurvivalTests.OwnLab lab) : IClassFixture<SurvivalTests.OwnLab>
{
    private const string Etcd = "etcd";
    private const string ApiServer = "kube-apiserver";
    private const string ControlPlane = "{ 10.240.0.10, 10.240.0.11, 10.240.0.12 }";
    private const int MostClients = 30;

    private static readonly TimeSpan Promised = TimeSpan.FromSeconds(15);
    private static readonly string[] Controllers = ["c0", "c1", "c2"];

    private static readonly Outage WithoutPeers = Outage.CutOff(
        $"iifname != lo ip saddr {ControlPlane}", $"oifname != lo ip daddr {ControlPlane}");

    private static readonly Dictionary<string, Outage> Outages = new()
    {
        ["etcd stopped"] = Outage.Stopped(Etcd),
        ["etcd stopped after a reload of HAProxy"] = Outage.Stopped(Etcd) with { FollowsReload = true },
        ["etcd crashing"] = Outage.Crashing(Etcd),
        ["etcd frozen"] = Outage.Frozen(Etcd),
        ["etcd cut off"] = WithoutPeers,
        ["etcd on a full disk"] = Outage.FullDisk(Etcd, "/var/lib/etcd"),
        ["leader crashing"] = Outage.Crashing(Etcd) with { HitsLeader = true },
        ["leader frozen"] = Outage.Frozen(Etcd) with { HitsLeader = true },
        ["leader cut off"] = WithoutPeers with { HitsLeader = true },
        ["leader off"] = Outage.MachineOff with { HitsLeader = true },
        ["apiserver stopped"] = Outage.Stopped(ApiServer),
        ["apiserver crashing"] = Outage.Crashing(ApiServer),
        ["apiserver frozen"] = Outage.Frozen(ApiServer),
        ["apiserver cut off from the balancer"] = Outage.CutOff("ip saddr 10.240.0.5", "ip daddr 10.240.0.5"),
        ["apiserver on a full disk"] = Outage.FullDisk(ApiServer, "/var/log/kubernetes"),
        ["machine off"] = Outage.MachineOff,
    };

    public static TheoryData<string> Names => [.. Outages.Keys];

    [Theory, MemberData(nameof(Names))]
    public async Task Nodes_stay_ready_and_clients_succeed_again_within_15_seconds(string name)
    {
        await lab.RequireUp();
        var outage = Outages[name];
        var victim = await Victim(outage);
        var nodes = await Readiness();
        var clients = new List<PatientClient>();
        TimeSpan gap;
        try
        {
            if (outage.Preparation is { } preparation)
            {
                await lab.Ssh(victim, preparation);
                await AwaitApiServers();
            }

            await ConnectOneTo(victim, clients);
            await Cause(outage, victim);
            await AwaitHeartbeats(TimeProvider.System.GetUtcNow() + Promised);
            gap = clients.Max(client => client.LongestGap);
        }
        finally
        {
            await Task.WhenAll(clients.Select(client => client.DisposeAsync().AsTask()));
            await Repair(outage, victim);
        }

        TestContext.Current.SendDiagnosticMessage($"{name} on {victim}: a client waited {gap.TotalSeconds:0.0} s");
        Assert.InRange(gap, TimeSpan.Zero, Promised);
        Assert.Equal(nodes, await Readiness());
    }

    [Fact]
    public async Task Pods_of_operator_and_DNS_are_apart_again_after_a_drain()
    {
        await lab.RequireUp();
        (await lab.Kubectl("drain", "w1", "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=3m")).Good();
        await AwaitPods("w0 w0");

        (await lab.Kubectl("uncordon", "w1")).Good();

        await AwaitPods("w0 w1");
    }

    private async Task AwaitPods(string nodes)
    {
        foreach (var selector in (string[])["k8s-app=kube-dns", "app.kubernetes.io/component=operator"])
        {
            await TestLab.Until(
                () => lab.Kubectl("get", "pods", "-A", "-l", selector, "-o", "jsonpath={.items[*].spec.nodeName}"),
                found => string.Join(' ', found.Split(' ').Order(StringComparer.Ordinal)) == nodes,
                TimeSpan.FromMinutes(3));
        }
    }

    /// <summary>Of the followers, the one with most connections: kubelets are likely among them.</summary>
    private async Task<string> Victim(Outage outage)
    {
        await AwaitApiServers();
        var status = await TestLab.Until(
            () => lab.Daytwo("etcd", "status", "--spec", lab.File("cluster.yaml"), "-o", "json"), _ => true, TimeSpan.FromMinutes(2));
        var leader = (string)JsonNode.Parse(status)!["members"]!.AsArray().Single(member => (string?)member!["role"] == "Leader")!["name"]!;
        var connections = await Connections();
        return outage.HitsLeader ? leader : Controllers.Except([leader]).MaxBy(connections.GetValueOrDefault)!;
    }

    /// <summary>New connections go to the apiserver with the fewest. Two of the balancer's own checks may be counted, too.</summary>
    private async Task ConnectOneTo(string victim, List<PatientClient> clients)
    {
        var before = (await Connections()).GetValueOrDefault(victim);
        while ((await Connections()).GetValueOrDefault(victim) < before + 3)
        {
            Assert.InRange(clients.Count, 0, MostClients);
            clients.Add(new PatientClient(lab.File("kubeconfig"), $"client-{clients.Count}"));
            await clients[^1].Connected.WaitAsync(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);
        }
    }

    /// <summary>From the balancer, by control plane machine.</summary>
    private async Task<Dictionary<string, int>> Connections() =>
        (await lab.Ssh("lb", "ss -Htn state established dport = :6443 | grep -oP '10.240.0.1\\K[0-2](?=:6443)'"))
        .Split('\n', StringSplitOptions.RemoveEmptyEntries)
        .CountBy(number => "c" + number)
        .ToDictionary();

    private async Task Cause(Outage outage, string victim)
    {
        if (outage.FollowsReload)
        {
            await lab.Ssh("lb", "systemctl reload haproxy");
        }

        if (outage.Cause is null)
        {
            (await lab.Lab("cut-power", victim)).Good();
            return;
        }

        var since = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        await lab.Ssh(victim, outage.Cause);
        if (outage.Symptom is { } symptom)
        {
            Assert.True(await new Poll(TimeProvider.System, TestLab.Breath, TimeSpan.FromMinutes(3)).Until(Shows, CancellationToken.None));

            // etcd notices a full disk only when its database grows.
            async Task<bool> Shows()
            {
                await File.WriteAllTextAsync(lab.File("ballast"), new string('x', 900_000));
                await lab.Kubectl(
                    "create", "configmap", $"ballast-{Guid.NewGuid()}", "--from-file=" + lab.File("ballast"), "--request-timeout=3s");
                return await lab.Ssh(victim, $"journalctl --since=@{since} | grep -c '{symptom}' || true") != "0\n";
            }
        }
    }

    private async Task Repair(Outage outage, string victim)
    {
        if (outage.Cause is null)
        {
            (await lab.Lab("up", "--bare")).Good();
        }

        await lab.Ssh(victim, outage.Repair);
        await AwaitApiServers();
    }

    /// <summary>Waits until both kubelets have reached the API after a moment.</summary>
    private Task<string> AwaitHeartbeats(DateTimeOffset after) => TestLab.Until(
        () => lab.Kubectl("-n", "kube-node-lease", "get", "leases", "--request-timeout=3s", "-o", "jsonpath={.items[*].spec.renewTime}"),
        times => times.Split(' ').Count(time => DateTimeOffset.Parse(time, CultureInfo.InvariantCulture) > after) == 2,
        TimeSpan.FromSeconds(45));

    /// <summary>Since when each Node has been Ready.</summary>
    private Task<string> Readiness() => lab.Until(
        "nodes",
        "{.items[*].status.conditions[?(@.type=='Ready')]['status', 'lastTransitionTime']}",
        text => text.Split("True").Length == 3);

    private Task AwaitApiServers() => Task.WhenAll(Controllers.Select(controller => TestLab.Until(
        () => lab.KubectlInside(
            "--kubeconfig", lab.File("kubeconfig"), $"--server=https://10.240.0.1{controller[1]}:6443", "--request-timeout=5s",
            "get", "--raw", "/readyz"),
        _ => true,
        TimeSpan.FromMinutes(4))));

    /// <summary>Its machines are switched off.</summary>
    public sealed class OwnLab() : TestLab("o");
}
