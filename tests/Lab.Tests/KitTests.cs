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
        await ProtectOnlyData(scene);

        var refused = await desk.Run($"cd kit; {scene.Steps[0]} --yes");
        Assert.Contains("only an empty machine is rebuilt", refused.Output, StringComparison.Ordinal);
        await using (var writes = new NumberedWrites(Folder + "kubeconfig"))
        {
            await scene.Wipe("c1");
            await scene.Follow(scene.Steps[0]);
            await writes.AssertAllAreThere();
        }

        Assert.Single(Directory.GetFiles(desk.Folder + "kit", "key-of-c1_*.json"));
        await scene.Good("daytwo cluster check restore --spec cluster.yaml");
        await scene.Edit("c2", () => Ssh(
            "c2",
            $"sed -i -E '/^ExecStart=/s#kube-apiserver#& {KitScene.Flag}#' $(systemctl show -P FragmentPath kube-apiserver) "
            + "&& systemctl daemon-reload && systemctl restart kube-apiserver"));
        await scene.BackUp();
        await scene.Wipe(Controllers);
        await MakeStranger(scene, desk);
        await scene.BringBack();

        var words = await Ssh("c2", "cat /proc/$(systemctl show -P MainPID kube-apiserver)/cmdline");
        Assert.Contains(KitScene.Flag, words, StringComparison.Ordinal);
        await TestLab.Down(Name);
    }

    /// <summary>Beside the other EtcdBackup, with kube-apiserver's own login.</summary>
    private static async Task ProtectOnlyData(KitScene scene)
    {
        var said = await scene.Good(
            $$"""
            for file in cafile certfile keyfile; do
              ssh root@10.240.0.10 "cat \$(pgrep -a kube-apiserver | grep -oP -- '--etcd-$file[= ]\K\S+')" > $file
            done
            {{KitScene.Setup.Replace("--spec cluster.yaml --store s3://backups/prod --kit kit", "--store s3://backups/data --kit data", StringComparison.Ordinal)}} \
              --endpoints 10.240.0.10:2379 --cacert cafile --cert certfile --key keyfile
            kubectl delete etcdbackup data
            cd data
            grep '^daytwo backup get' runbook.md | sh -e
            test -s snapshot.db
            """);

        Assert.Contains("Not protected without --spec", said, StringComparison.Ordinal);
    }

    /// <summary>A real new machine has its own host key, and none of the programs that a lab provides.</summary>
    private static async Task MakeStranger(KitScene scene, ReaderDesk desk)
    {
        const string Key = "/etc/ssh/ssh_host_ed25519_key";
        var shown = await Ssh(
            "c0",
            $"rm -f {Key}* /var/lib/daytwo/programs/*; ssh-keygen -q -t ed25519 -N '' -f {Key}; systemctl reload ssh; ssh-keygen -lf {Key}.pub");
        var fingerprint = shown.Split(' ')[1];
        // A lab knows all its machines by one line, which forgetting this machine's key would delete.
        var known = (await File.ReadAllTextAsync(Folder + "known_hosts"))[1..];
        await File.WriteAllTextAsync(Folder + "known_hosts", $"*,!10.240.0.10{known}10.240.0.10{known}");

        var refused = await desk.Run("daytwo restore apply --kit kit --yes");

        Assert.Contains($"c0 at 10.240.0.10 has the new ssh host key {fingerprint}", refused.Output, StringComparison.Ordinal);
        await scene.Good($"daytwo restore plan --kit kit --host-key {fingerprint}");
    }
}
