namespace Daytwo.Lab.Tests.Kubeadm;

/// <summary>Clusters that kubeadm has made go through every job, and kubeadm works afterwards.</summary>
[Trait("tier", "long")]
public sealed class KubeadmTests
{
    [Fact]
    public async Task One_control_plane_machine_follows_the_page_and_is_looked_after()
    {
        var lab = await KubeadmLab.Build(controllers: 1);
        await new Upkeep(lab).SeeWithoutAgents();
        await TutorialPage.Follow("guides/kubeadm.md", lab.Desk);
        await lab.Good("mv prod-kit kit");
        await LookAfter(lab);
    }

    [Fact]
    public async Task Three_control_plane_machines_are_looked_after()
    {
        var lab = await KubeadmLab.Build(controllers: 3);
        await lab.Good(
            $"""
            daytwo cluster adopt --ssh root@{lab.Addresses} > cluster.yaml
            echo 'mirror: /srv/releases' >> cluster.yaml
            daytwo install --spec cluster.yaml
            """);
        await LookAfter(lab);
    }

    private static async Task LookAfter(KubeadmLab lab)
    {
        var (upkeep, upgrades) = (new Upkeep(lab), new Upgrades(lab));
        var disasters = new Disasters(lab, upkeep);
        await disasters.MakeKit();
        await upkeep.RefuseWhatIsNotBuilt();
        await upkeep.Restart();
        await upkeep.Defragment();
        await upkeep.Renew();
        await upkeep.Repair();
        await upgrades.BeBlocked();
        await upgrades.Upgrade();
        await upgrades.PatchAndReboot();
        await disasters.CutPowerWhileStopped();
        await disasters.LoseData();
        await disasters.Expire();
        await disasters.LoseMachines();
        await upkeep.UseKubeadm();
        await upkeep.Uninstall();
        await TestLab.Down(lab.Name);
    }
}
