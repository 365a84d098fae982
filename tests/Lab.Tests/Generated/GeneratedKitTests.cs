using Daytwo.HandBuilt.Labs;
using Daytwo.HandBuilt.Layout;
using Daytwo.HandBuilt.Traits;

namespace Daytwo.Lab.Tests.Generated;

/// <summary>The named clusters of <c>tests/HandBuilt</c> lose their control plane, and come back from the kit.</summary>
[Trait("tier", "long")]
public sealed class GeneratedKitTests
{
    private BuiltLab _lab = null!;
    private Owner _owner = null!;
    private KitScene _scene = null!;

    private Blueprint Cluster => _lab.Cluster;

    [Theory]
    [InlineData("ansible")]
    [InlineData("tiered")]
    [InlineData("packaged")]
    public async Task Runbook_brings_back_the_cluster_after_a_renewal_and_an_edit(string name)
    {
        await Adopt(name);
        await _scene.MakeKit();
        await new KeyJobs(_lab, _owner).Renew();
        var edited = Cluster.Controllers[^1];
        var unit = edited["kube-apiserver"].Unit;
        await _scene.Edit(edited.Name, () => _owner.Ssh(edited, AddFlag(edited, unit)));
        if (Cluster.Members.Length == 3)
        {
            await using var writes = new NumberedWrites(_lab.PathOf("kubeconfig"));
            await Lose(Cluster.Members[1]);
            await _scene.Follow($"daytwo cluster replace {Cluster.Members[1].Name} --kit .");
            await _owner.AwaitMachines();
            await writes.AssertAllAreThere();
        }

        await _scene.BackUp();
        await Lose([.. Cluster.Controllers.Union(Cluster.Members).Union(Cluster.Balancers.Skip(1))]);
        await _scene.BringBack();

        var words = await _owner.Ssh(edited, $"cat /proc/$(systemctl show -P MainPID {unit})/cmdline");
        Assert.Contains(KitScene.Flag, words, StringComparison.Ordinal);
        await _owner.AwaitMachines();
        await _owner.AwaitControllers("afterwards");
        await TestLab.Down(_lab.Name);
    }

    /// <summary>Wherever the owner keeps the flags of that cluster.</summary>
    private static string AddFlag(Server server, string unit)
    {
        var files = server.Files.Where(file => file.Value.Text.Contains("--etcd-servers", StringComparison.Ordinal)).Select(file => file.Key);
        return $"sed -i 's/--etcd-servers/{KitScene.Flag} &/' {string.Join(' ', files)}; systemctl daemon-reload; systemctl restart {unit}";
    }

    /// <summary>A lab names its machines after the last number of their addresses.</summary>
    private static string LabName(Server server) => server.SshAddress.Split('.')[^1] is ['2', var index] ? $"w{index}" : "c0";

    private async Task Adopt(string name)
    {
        TestLab.Require();
        var assets = Environment.GetEnvironmentVariable("DAYTWO_ASSETS");
        Assert.SkipWhen(assets is null, "DAYTWO_ASSETS does not name the folder with real programs");
        _lab = new BuiltLab(name, DaytwoProgram.Executable, assets) { Name = TestLab.SelfBuilt };
        _owner = new Owner(_lab);
        await TestLab.Down(_lab.Name);
        await new Installer(_lab, Say).Run();
        var (machines, remedies) = (new MachineJobs(_lab, _owner), new Remedies(_lab, _owner, Say));
        await machines.Adopt();
        await remedies.ClearTheWayFor("agents");
        await machines.Install();
        foreach (var job in (string[])["backup", "restore", "drill", "renewal"])
        {
            await remedies.ClearTheWayFor(job);
        }

        var desk = new ReaderDesk(_lab.Name, await File.ReadAllTextAsync(_lab.PathOf("kubeconfig")));
        _scene = new KitScene(_lab.Name, desk);
        // The desk is inside the lab, where the port of this host does not exist.
        await _scene.Good(
            $"cp {_owner.Spec} cluster.yaml; kubectl config set-cluster $(kubectl config view --minify -o jsonpath={{.clusters[0].name}}) "
            + "--server=https://10.240.0.5:6443 --tls-server-name=127.0.0.1");

        static void Say(string text) => TestContext.Current.SendDiagnosticMessage(text);
    }

    /// <summary>The owner gives each new machine its network, and the one program that no publisher has.</summary>
    private async Task Lose(params Server[] servers)
    {
        await _scene.Wipe([.. servers.Select(LabName)]);
        foreach (var server in servers)
        {
            await Shell.Until(() => _lab.Ssh(server, "true"));
            await _owner.Ssh(server, SetupScripts.Network(Cluster, server));
            if (Cluster.Has(Trait.UnknownProxy))
            {
                await _owner.Ssh(server, $"install -D {Proxies.Haproxy} {Proxies.Unknown}");
            }
        }
    }
}
