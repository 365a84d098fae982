using static Daytwo.Lab.Tests.HandBuiltLab;

namespace Daytwo.Lab.Tests;

/// <summary>A cluster that was built by hand loses machines, and has only its kit and its store.</summary>
[Collection(TestLab.OfTheirOwn)]
public sealed class KitTests
{
    private static readonly string[] Controllers = ["c0", "c1", "c2"];

    [Fact, Trait("tier", "long")]
    public async Task Runbook_replaces_one_machine_without_losing_a_write_and_then_brings_back_all()
    {
        await Build("https", Controllers);
        var desk = new ReaderDesk(Name, await Ssh("c0", "cat pki/admin.kubeconfig"));
        var scene = new KitScene(Name, desk);
        await scene.Good("daytwo cluster adopt --ssh root@10.240.0.5,10.240.0.10,10.240.0.11,10.240.0.12,10.240.0.20 > cluster.yaml");
        await scene.Good("echo 'mirror: /srv/releases' >> cluster.yaml; daytwo install --spec cluster.yaml");
        Assert.Contains("would not survive", (await desk.Run("daytwo status")).Output, StringComparison.Ordinal);
        await scene.MakeKit();
        Assert.Contains("the kit kit is current", await scene.Good(KitScene.Setup), StringComparison.Ordinal);

        var refused = await desk.Run($"cd kit; {scene.Steps[0]} --yes");
        Assert.Contains("only an empty machine is rebuilt", refused.Output, StringComparison.Ordinal);
        await using (var writes = new NumberedWrites(Folder + "kubeconfig"))
        {
            await scene.Wipe("c1");
            await scene.Follow(scene.Steps[0]);
            await writes.AssertAllAreThere();
        }

        await scene.Good("daytwo cluster check restore --spec cluster.yaml");
        await scene.Edit("c2", () => Ssh(
            "c2",
            $"sed -i -E '/^ExecStart=/s#kube-apiserver#& {KitScene.Flag}#' $(systemctl show -P FragmentPath kube-apiserver) "
            + "&& systemctl daemon-reload && systemctl restart kube-apiserver"));
        await scene.BackUp();
        await scene.Wipe(Controllers);
        await scene.BringBack();

        var words = await Ssh("c2", "cat /proc/$(systemctl show -P MainPID kube-apiserver)/cmdline");
        Assert.Contains(KitScene.Flag, words, StringComparison.Ordinal);
        await TestLab.Down(Name);
    }
}
