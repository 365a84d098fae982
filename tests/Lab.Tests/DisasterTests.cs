namespace Daytwo.Lab.Tests;

/// <summary>The disasters of docs/guides, with the commands as they stand there.</summary>
public sealed class DisasterTests(RestoreLab lab) : IClassFixture<RestoreLab>
{
    private const string EmptyDir = "/var/lib/kubelet/pods/*/volumes/kubernetes.io~empty-dir/cached";

    private const string Cache =
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: cache}
        spec:
          nodeName: w0
          volumes: [{name: cached, emptyDir: {}}]
          containers: [{name: cache, image: "daytwo.dev/lab/pause:1", volumeMounts: [{name: cached, mountPath: /cache}]}]
        """;

    [Fact, Trait("tier", "long")]
    public async Task Commands_on_the_page_bring_back_the_cluster_after_each_disaster()
    {
        await lab.RequireUp();
        var page = RestorePage.For(lab);
        (await lab.Kubectl("create", "secret", "generic", "kept", "--from-literal=a=b")).Good();

        await lab.Lose("c1");
        await page.Follow("replace-control-plane-machine");
        await Works();

        await lab.Lose("c1", "c2");
        await page.Follow("lost-quorum");
        await Works();

        await lab.Apply(Cache);
        await lab.Until("pod/cache", "{.status.phase}", phase => phase == "Running");
        await lab.TakeBackup();
        await Task.WhenAll(new[] { "c0", "c1", "c2" }.Select(machine => lab.Ssh(machine, "systemctl stop etcd && rm -r /var/lib/etcd/*")));
        await page.Follow("restore-etcd");
        await Works();

        await page.StoreKeys();
        await page.WriteDownIdentity();
        await lab.Ssh("w0", $"cd {EmptyDir} && echo survived > file");
        await lab.Lose("lb", "c0", "c1", "c2", "w1");
        await page.Follow("lost-all-machines");
        // New workers have no images here, so nothing more than this.
        await IsKept();
        Assert.Equal("survived\n", await lab.Ssh("w0", $"cat {EmptyDir}/file"));
    }

    private async Task Works()
    {
        await IsKept();
        await TestLab.Until(() => lab.Lab("verify"), _ => true, TimeSpan.FromMinutes(4));
    }

    private async Task IsKept() => Assert.Equal(
        "Yg==", await TestLab.Until(() => lab.Kubectl("get", "secret", "kept", "-o", "jsonpath={.data.a}"), _ => true, TimeSpan.FromMinutes(1)));
}
