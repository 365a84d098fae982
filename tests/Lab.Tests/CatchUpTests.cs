using System.Text.Json.Nodes;
using static Daytwo.Lab.Tests.HandBuiltLab;

namespace Daytwo.Lab.Tests;

/// <summary>A cluster that nobody has upgraded for years.</summary>
[Collection(TestLab.OfTheirOwn), Trait("tier", "long")]
public sealed class CatchUpTests
{
    private const string First = "v1.30.3";
    private const string Last = "v1.36.3";

    private static readonly string Spec = Folder + "adopted.yaml";
    private static readonly string[] Between = ["v1.31.4", "v1.32.3", "v1.33.4", "v1.34.3", "v1.35.4"];

    /// <summary>In the order of the releases that refuse them.</summary>
    private static readonly (string Program, string Flag, string Blocker)[] OldSettings =
    [
        ("kube-controller-manager", "--volume-host-allow-local-loopback=true", "Flag/kube-controller-manager/volume-host-allow-local-loopback"),
        ("kube-apiserver", "--feature-gates=ValidatingAdmissionPolicy=true", "FeatureGate/kube-apiserver/ValidatingAdmissionPolicy"),
        ("kube-scheduler", "--feature-gates=SidecarContainers=false", "FeatureGate/kube-scheduler/SidecarContainers"),
        ("kubelet", "--register-schedulable=true", "Flag/kubelet/register-schedulable"),
        ("kubelet", "--pod-infra-container-image=daytwo.dev/lab/pause:1", "Flag/kubelet/pod-infra-container-image"),
    ];

    /// <summary>The machines of a lab have the cgroups of this one.</summary>
    private static readonly string[] Blockers =
        [.. OldSettings.Select(setting => setting.Blocker), .. File.Exists("/sys/fs/cgroup/cgroup.controllers") ? [] : new[] { "Cgroups/v1" }];

    [Fact]
    public async Task One_upgrade_goes_from_v1_30_to_v1_36_and_the_old_backup_gives_back_a_namespace()
    {
        Array.ForEach([First, .. Between], release => Programs.Require("kubelet", release));
        Programs.Require("etcd", "etcd-v3.4");
        await Adopt("http", ["c0"], new OldCluster(First, "v3.4.16", AsYearsAgo));
        (await DaytwoProgram.Run(Login, "install", "--spec", Spec)).Good();
        (await Kubectl("wait", "--for=condition=Ready", "--timeout=2m", "hosts", "--all")).Good();
        Assert.Equal(["backup", "drill", "pools", "restore", "trial"], (await RefusedJobs()).Except(["webhooks"]));
        await OpenShop();
        await TakeBackup("http");

        await AssertAllBlockersAreNamed();
        await using var writes = new NumberedWrites(Folder + "kubeconfig");
        await DropOldSettings();
        await AwaitComplete();

        await writes.AssertAllAreThere();
        Assert.Contains(Last, (await Kubectl("get", "--raw", "/version")).Good(), StringComparison.Ordinal);
        Assert.Matches($" Ready .* {Last}", (await Kubectl("get", "nodes")).Good());
        var etcd = await Ssh("c0", "bash -c 'exec -a etcd /proc/$(systemctl show --value -p MainPID etcd)/exe --version'");
        Assert.Contains("3.5.35", etcd, StringComparison.Ordinal);
        Assert.Empty((await RefusedJobs()).Intersect(["restore", "trial"]));
        await AssertShopComesBack();
        await TestLab.Down(Name);
    }

    private static string AsYearsAgo(string script) => OldSettings.Aggregate(
        script.Replace("mode: nftables", "mode: iptables", StringComparison.Ordinal).Replace("failCgroupV1: false\n", "", StringComparison.Ordinal),
        (text, old) => text.Replace($"$bin/{old.Program} ", $"$bin/{old.Program} {old.Flag} ", StringComparison.Ordinal));

    private static async Task<string[]> RefusedJobs()
    {
        var check = await DaytwoProgram.Run("cluster", "check", "--spec", Spec, "-o", "json");
        var jobs = JsonNode.Parse(check.Output)!["jobs"]!.AsArray();
        return [.. jobs.Where(job => (bool)job!["needed"]! && !(bool)job["works"]!).Select(job => (string)job!["job"]!).Order()];
    }

    /// <summary>v1.30 stores EndpointSlices in a version that later releases do not serve.</summary>
    private static async Task OpenShop()
    {
        await Apply(
            """
            {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
            ---
            {apiVersion: v1, kind: Secret, metadata: {name: till, namespace: shop}, stringData: {tea: "3"}}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: stock, namespace: shop}, spec: {ports: [{port: 80}]}}
            ---
            apiVersion: discovery.k8s.io/v1
            kind: EndpointSlice
            metadata: {name: stock, namespace: shop, labels: {kubernetes.io/service-name: stock}}
            addressType: IPv4
            endpoints: [{addresses: [192.0.2.7]}]
            ports: [{port: 80}]
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: shop}
            spec:
              selector: {matchLabels: {app: web}}
              template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "daytwo.dev/lab/pause:1"}]}}
            """);
        (await Kubectl("-n", "shop", "rollout", "status", "--timeout=2m", "deployment/web")).Good();
    }

    /// <summary>By the plan, and by the real programs of each release.</summary>
    private static async Task AssertAllBlockersAreNamed()
    {
        var plan = await DaytwoProgram.Run(Login, "upgrade", "plan", Last, "--via", string.Join(',', Between), "-o", "json");
        var named = JsonNode.Parse(plan.Output)!["blockers"]!.AsArray().Select(blocker => (string)blocker!["name"]!);
        Assert.Equal(Blockers.Append("Backup").Order(), named.Order());

        var spec = $"version: {Last}, via: [{string.Join(", ", Between)}], etcd: v3.5.35, acknowledge: [Backup]";
        await Apply($"{{apiVersion: daytwo.dev/v1alpha1, kind: NodeUpgrade, metadata: {{name: next}}, spec: {{{spec}}}}}");
        await TestLab.Until(
            () => Kubectl("get", "nodeupgrade/next", "-o", "jsonpath={.status.settings[*].findings[*].name}"),
            found => found.Split(' ').Order().SequenceEqual(Blockers.Order()),
            TimeSpan.FromMinutes(5));
        Assert.Contains(First, (await Kubectl("get", "--raw", "/version")).Good(), StringComparison.Ordinal);
    }

    private static async Task DropOldSettings()
    {
        await Ssh("w0", "echo 'failCgroupV1: false' >> /var/lib/kubelet/config.yaml");
        foreach (var (program, flag, _) in OldSettings)
        {
            await Ssh(
                program == "kubelet" ? "w0" : "c0",
                $"sed -i 's| {flag}||' /etc/systemd/system/{program}.service && systemctl daemon-reload && systemctl restart {program}");
        }
    }

    private static async Task AwaitComplete()
    {
        const string Fields = "jsonpath={.status.phase}|{.status.failure.message}|{.status.target}|{.status.conditions[*].message}";
        var status = await TestLab.Until(
            () => Kubectl("get", "nodeupgrade/next", "-o", Fields),
            text => text.Split('|') is ["Complete", ..] or [_, not "", ..],
            TimeSpan.FromMinutes(40));
        Assert.StartsWith("Complete||", status, StringComparison.Ordinal);
    }

    private static async Task AssertShopComesBack()
    {
        (await Kubectl("delete", "namespace", "shop", "--timeout=3m")).Good();

        (await DaytwoProgram.Run(Login, "backup", "recover", "namespace/shop", "--store", $"file:{Folder}backups", "--yes")).Good();

        Assert.Equal("Mw==", (await Kubectl("-n", "shop", "get", "secret/till", "-o", "jsonpath={.data.tea}")).Good());
        Assert.Contains("192.0.2.7", (await Kubectl("-n", "shop", "get", "endpointslice/stock")).Good(), StringComparison.Ordinal);
        (await Kubectl("-n", "shop", "rollout", "status", "--timeout=2m", "deployment/web")).Good();
    }

    private static async Task Apply(string yaml) =>
        (await DaytwoProgram.Run(Programs.Require("kubectl").Path, Login, yaml, "apply", "-f", "-")).Good();
}
