using Daytwo.HandBuilt.Labs;
using Daytwo.HandBuilt.Layout;

namespace Daytwo.Lab.Tests.Generated;

/// <summary>The jobs that install, restart and exchange programs.</summary>
internal sealed class MachineJobs(BuiltLab lab, Owner owner)
{
    public const string NextRelease = "v1.36.3";

    private readonly Blueprint _cluster = lab.Cluster;

    public async Task Adopt() => await File.WriteAllTextAsync(owner.Spec, await owner.Daytwo(lab.Adoption) + "mirror: /srv/releases\n");

    public async Task Install()
    {
        await owner.Daytwo("install", "--spec", owner.Spec);
        await owner.AwaitMachines();
    }

    public async Task Restart()
    {
        (Server, string)[] services =
            [(_cluster.Members[^1], "etcd"), (_cluster.Controllers[0], "kube-apiserver"), (_cluster.Worker, "kubelet")];
        foreach (var (server, program) in services)
        {
            var invocation = $"systemctl is-active {server[program].Unit}; systemctl show -p InvocationID {server[program].Unit}";
            var before = await owner.Ssh(server, invocation);

            await owner.Daytwo("restart", server.Name, program);

            Assert.NotEqual(before, await owner.Ssh(server, invocation));
            await owner.AwaitMachines();
        }
    }

    public async Task Upgrade()
    {
        const string cordons = "jsonpath={.items[?(@.spec.unschedulable)].metadata.name}";
        var cordoned = await owner.Kubectl("get", "nodes", "-o", cordons);
        var hasBackup = (await owner.Kubectl("get", "etcdbackups", "-o", "name")).Length > 0;
        if (hasBackup)
        {
            await Shell.Until(() => lab.Daytwo("upgrade", "plan", NextRelease), minutes: 2);
        }
        else
        {
            Assert.Contains("blocked by Backup", (await lab.Daytwo("upgrade", "plan", NextRelease)).Output, StringComparison.Ordinal);
        }

        Assert.Contains($"daytwo upgrade plan {NextRelease} ", (await lab.Daytwo("upgrade", "plan")).Output, StringComparison.Ordinal);
        var mistyped = await lab.Daytwo("upgrade", "plan", NextRelease + "9");
        Assert.Contains($"blocked by Release/{NextRelease}9", mistyped.Output, StringComparison.Ordinal);

        await owner.Apply("NodeUpgrade", "next", $"version: {NextRelease}{(hasBackup ? "" : ", acknowledge: [Backup]")}");
        await owner.Await("nodeupgrade/next", "{.status.phase}", "Complete", "{.status.failure.message}");

        var kubelets = await owner.Kubectl("get", "nodes", "-o", "jsonpath={.items[*].status.nodeInfo.kubeletVersion}");
        Assert.Equal(_cluster.Nodes.Select(_ => NextRelease), kubelets.Split(' '));
        Assert.Equal(cordoned, await owner.Kubectl("get", "nodes", "-o", cordons));
        foreach (var server in _cluster.Servers)
        {
            foreach (var service in server.Services.Where(service => service.Program.StartsWith("kube", StringComparison.Ordinal)))
            {
                var running = $"exec -a {service.Program} /proc/$(systemctl show --value -p MainPID {service.Unit})/exe --version";
                Assert.EndsWith(NextRelease, await owner.Ssh(server, running), StringComparison.Ordinal);
            }
        }
    }

    public async Task ServeWebhooks()
    {
        const string rule = """
            outlet: Webhook, mode: Enforce,
            match: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]},
            validations: [{expression: "object.metadata.name != 'refused'", message: this name is refused}]
            """;
        await owner.Kubectl("apply", "--server-side", "-k", Path.Combine(AppContext.BaseDirectory, "webhooks"));
        await owner.Apply("AdmissionRule", "names", rule);
        await owner.Kubectl("wait", "--for=condition=Ready", "--timeout=5m", "admissionrule/names");

        var answer = await lab.Kubectl("create", "configmap", "refused", "--dry-run=server");
        Assert.Contains("this name is refused", answer.Error, StringComparison.Ordinal);
    }

    public async Task Uninstall()
    {
        await owner.Daytwo("uninstall", "--yes", "--spec", owner.Spec, "--save-keys", lab.PathOf("saved-keys"));

        Assert.DoesNotContain("daytwo", await owner.Kubectl("get", "crds", "-o", "name"), StringComparison.Ordinal);
        await owner.Kubectl("wait", "--for=condition=Ready", "nodes", "--all");
        foreach (var server in _cluster.Servers)
        {
            Assert.Equal("", await owner.Ssh(server, "find /etc/systemd/system /usr/local/bin -maxdepth 1 -name 'daytwo*'"));
            await owner.Ssh(server, string.Join('\n', server.Services.Select(service => "systemctl is-active " + service.Unit)));
        }
    }
}
