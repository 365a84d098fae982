namespace Daytwo.Lab.Tests;

/// <summary>A patch release appears in the mirror, and nobody touches the NodeUpgrade.</summary>
[Collection(TestLab.OfTheirOwn), Trait("tier", "long")]
public sealed class PatchReleaseTests
{
    private const string Folder = "/srv/releases/dl.k8s.io/release/v1.36.4/bin/linux/amd64";

    /// <summary>The real programs, which call themselves the next release.</summary>
    private const string Publish =
        $"""
        mkdir -p {Folder}; cd {Folder}
        for program in kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy; do
          [ -e /usr/local/bin/$program ] || continue
          perl -0777 -pe 's/v1[.]36[.]3/v1.36.4/g' /usr/local/bin/$program > $program
          sha256sum $program | cut -d' ' -f1 > $program.sha256
        done
        """;

    [Fact]
    public async Task It_is_installed_once_it_is_old_enough()
    {
        await using var lab = new TestLab("patch", "--controllers", "1", "--workers", "1", "--kubernetes", "v1.36.3");
        await lab.RequireUp();
        await Task.WhenAll(lab.Ssh("c0", "sh -e", Publish), lab.Ssh("w0", "sh -e", Publish));

        await SystemUpdateTests.Apply(
            lab,
            """version: v1.36, minReleaseAge: 7d, acknowledge: [Backup], repeat: true, window: {schedule: "* * * * *", duration: 1m}""");
        await lab.Until("nodeupgrade/os", "{.status.previousCompletedAt}", at => at != "", minutes: 6);
        await AssertRuns(lab, "v1.36.3");

        await lab.Ssh("c0", $"touch --date='8 days ago' {Folder}/*");
        await lab.Until("node/w0", "{.status.nodeInfo.kubeletVersion}{.spec.unschedulable}", release => release == "v1.36.4", minutes: 10);
        await AssertRuns(lab, "v1.36.4");
        (await lab.Lab("verify")).Good();
    }

    private static async Task AssertRuns(TestLab lab, string release)
    {
        Assert.Contains($"\"{release}\"", (await lab.Kubectl("get", "--raw", "/version")).Good(), StringComparison.Ordinal);
        foreach (var (machine, unit) in new[] { ("c0", "kube-controller-manager"), ("c0", "kube-scheduler"), ("w0", "kubelet"), ("w0", "kube-proxy") })
        {
            Assert.Equal($"Kubernetes {release}\n", await lab.Ssh(machine, "bash", $"exec -a {unit} /proc/$(systemctl show -P MainPID {unit})/exe --version"));
        }
    }
}
