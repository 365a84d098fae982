namespace Daytwo.Lab.Tests.Kubeadm;

/// <summary>What a cluster that kubeadm has made must come back from.</summary>
internal sealed class Disasters(KubeadmLab lab, Upkeep upkeep)
{
    private readonly KitScene _scene = new(lab.Name, lab.Desk);

    public async Task MakeKit()
    {
        if (!Directory.Exists(lab.Desk.Folder + "kit"))
        {
            await _scene.MakeKit();
        }
    }

    /// <summary>Neither the agent nor the command is there to put the manifest back.</summary>
    public async Task CutPowerWhileStopped()
    {
        var machine = lab.Controllers[^1];
        var restart = lab.Desk.Run($"daytwo restart {machine} kube-apiserver");
        await lab.Ssh(
            machine,
            """
            while [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ]; do sleep 0.01; done
            systemctl kill --signal=STOP daytwo-agent
            systemctl disable daytwo-agent
            test ! -e /etc/kubernetes/manifests/kube-apiserver.yaml
            """);
        await PowerCycle(machine);

        await lab.Until($"kubectl --server https://{KubeadmLab.AddressOf(machine)}:6443 get --raw /readyz");
        await upkeep.AssertManifestsAreInPlace(machine);
        await lab.Ssh(machine, "systemctl enable --now daytwo-agent");
        await restart;
        await upkeep.AwaitMachines();
    }

    /// <summary>kubelet starts etcd again by itself, which then has no data.</summary>
    public async Task LoseData()
    {
        await lab.Until("kubectl create configmap saved --from-literal=in=time");
        await lab.Until("daytwo backup now");
        await Task.WhenAll(lab.Controllers.Select(machine => lab.Ssh(machine, "rm -r /var/lib/etcd/member; pkill -9 -x etcd")));

        await _scene.Follow("daytwo restore apply --kit .");

        Assert.Equal("time", await lab.Until("kubectl get configmap saved -o jsonpath={.data.in}"));
        foreach (var member in lab.Controllers)
        {
            Assert.Equal(lab.Controllers.Length, (await lab.Etcdctl(member, "member list")).Split('\n').Length);
            Assert.NotEmpty(await lab.Etcdctl(member, "get --keys-only /registry/configmaps/default/saved"));
        }

        await lab.Good("daytwo resume --yes");
        await upkeep.AwaitMachines();
    }

    /// <summary>The machines have restarted since, so no kubelet starts, and none of its pods.</summary>
    public async Task Expire()
    {
        var key = await lab.Ssh("c0", "cat /etc/kubernetes/pki/ca.key");
        var script = await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "testdata", "kubeadm", "expire.sh"));
        await Task.WhenAll(lab.Nodes.Select(node => lab.Ssh(node, $"echo '{key}' > /root/ca.key\n{script}")));
        await PowerCycle(lab.Nodes);
        Assert.NotEqual(0, (await lab.Desk.Run("kubectl --request-timeout=5s get nodes")).Code);

        await lab.Good("daytwo certs rescue --spec cluster.yaml");

        await lab.TakeLogin();
        foreach (var node in lab.Nodes)
        {
            // A Node is still Ready from before. Only its Lease shows that its kubelet is back.
            var renewed = $"kubectl -n kube-node-lease get lease {node} -o jsonpath={{.spec.renewTime}}";
            var first = await lab.Until(renewed);
            await lab.Until(renewed, time => time != first);
        }

        await upkeep.AwaitMachines();
    }

    public async Task LoseMachines()
    {
        await _scene.AwaitSurvival();
        if (lab.Controllers.Length > 1)
        {
            // The first machine is the one whose manifest would found a new cluster.
            await using var writes = new NumberedWrites(lab.PathOf("kubeconfig"));
            await Wipe("c0");
            await _scene.Follow("daytwo cluster replace c0 --kit .");
            await upkeep.AwaitMachines();
            await writes.AssertAllAreThere();
            await _scene.AwaitSurvival();
        }

        await _scene.BackUp();
        await Wipe(lab.Controllers);
        await _scene.BringBack();

        await lab.Good("cp kit/cluster.yaml .");
        Assert.Contains(KitScene.Flag, await lab.Ssh("c0", "pgrep -ax kube-apiserver"), StringComparison.Ordinal);
        await upkeep.AssertManifestsAreInPlace("c0");
        await upkeep.AwaitMachines();
    }

    private async Task Wipe(params string[] machines)
    {
        await _scene.Wipe(machines);
        await Task.WhenAll(machines.Select(machine => lab.Prepare(machine, KubeadmLab.NextRelease)));
    }

    private async Task PowerCycle(params string[] machines)
    {
        foreach (var machine in machines)
        {
            (await DaytwoProgram.Run("lab", "cut-power", "--name", lab.Name, machine)).Good();
        }

        (await DaytwoProgram.Run("lab", "up", "--name", lab.Name, "--bare")).Good();
    }
}
