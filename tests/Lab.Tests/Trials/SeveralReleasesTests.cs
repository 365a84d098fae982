namespace Daytwo.Lab.Tests.Trials;

[Collection(TestLab.OfTheirOwn), Trait("tier", "long")]
public sealed class SeveralReleasesTests
{
    private const string Key = "/registry/servicecidrs/old";
    private const string Etcdctl = "etcdctl --endpoints=https://127.0.0.1:2379 "
        + "$(pgrep -a kube-apiserver | grep -o -- '--etcd-[a-z]*file=[^ ]*' | sed 's/etcd-cafile/cacert/; s/etcd-//; s/file=/=/')";

    [Fact]
    public async Task One_upgrade_goes_two_minor_releases_ahead_and_a_restore_goes_back()
    {
        await using var lab = new TestLab("far", "--controllers", "1", "--workers", "1", "--kubernetes", "v1.35.4");
        await lab.RequireUp();
        await lab.StartPool("max: 2");
        var poolWorker = await lab.AwaitPoolWorker();
        var store = await LabStore.Start(lab, "{}");
        var (scene, spec) = (new TrialScene(lab.Name, "v1.35.4", "v1.37.1", "c0"), lab.File("cluster.yaml"));
        var snapshot = await scene.Kubectl("get", "etcdbackup/lab", "-o", "jsonpath={.status.lastSuccess.id}");
        await scene.Kubectl("patch", "etcdbackup/lab", "--type=merge", "-p", "spec: {suspend: true}");
        var poolAddress = await scene.Kubectl("get", "nodeclaim", poolWorker, "-o", "jsonpath={.status.address}");
        foreach (var worker in new[] { "w0", poolAddress })
        {
            await lab.Ssh(worker, "ctr -n k8s.io images tag daytwo.dev/lab/coredns:1 daytwo.dev/lab/coredns:v1.15.0");
        }

        await lab.Ssh(
            "c0",
            $"{Etcdctl} put {Key}",
            """{"apiVersion":"networking.k8s.io/v1beta1","kind":"ServiceCIDR","metadata":{"name":"old","uid":"1","finalizers":["networking.k8s.io/service-cidr-finalizer"]},"spec":{"cidrs":["10.99.0.0/24"]},"status":{"conditions":[{"type":"Ready","status":"True","message":"Kubernetes Service CIDR is ready","lastTransitionTime":"2025-01-01T00:00:00Z"}]}}""");
        await lab.Ssh(
            "c0",
            $"{Etcdctl} put /registry/roles/gone/left",
            """{"apiVersion":"rbac.authorization.k8s.io/v1beta1","kind":"Role","metadata":{"name":"left","namespace":"gone","uid":"2"}}""");
        const string Way = "version: v1.37.1, via: [v1.36.3]";
        Assert.Contains(Way, (await lab.Daytwo("upgrade", "plan", "v1.37.1")).Output, StringComparison.Ordinal);
        Assert.Contains("/v1beta1", await lab.Ssh("c0", $"{Etcdctl} get {Key}"), StringComparison.Ordinal);

        await lab.Apply($"apiVersion: daytwo.dev/v1alpha1\nkind: NodeUpgrade\nmetadata: {{name: next}}\nspec: {{{Way}, coreDNS: v1.15.0}}");
        await AwaitFailure("create namespace gone");
        await scene.Kubectl("create", "namespace", "gone");
        await scene.Kubectl("patch", "nodeupgrade/next", "--type=merge", "-p", "spec: {rehearse: true}");
        await scene.Await("Complete");

        Assert.DoesNotContain("/v1beta1", await lab.Ssh("c0", $"{Etcdctl} get {Key}"), StringComparison.Ordinal);
        await AwaitCoreDns("v1.15.0");
        await scene.Kubectl("patch", "nodeupgrade/next", "--type=merge", "-p", "spec: {coreDNS: v1.99.0}");
        await AwaitCoreDns("v1.99.0");
        await scene.Kubectl("-n", "kube-system", "set", "image", "deployment/coredns", "coredns=daytwo.dev/lab/coredns:v1.15.0");
        await AwaitFailure("somebody else has changed the image");
        await AwaitCoreDns("v1.15.0");

        TrialScene.Say((await Restore()).Good());
        await AssertWorksWith("v1.35.4");
        (await lab.Daytwo("restore", "undo", "--spec", spec, "--yes")).Good();
        await AssertPoolWorkerFollowsTheApi();
        await AssertWorksWith("v1.37.1");

        await Task.WhenAll(Restore(), CutPowerBetweenBinariesAndData());
        (await lab.Lab("up", "--bare")).Good();
        Assert.Equal("inactive\n", await lab.Ssh("c0", "systemctl start kube-apiserver; systemctl show --value -p ActiveState kube-apiserver"));
        (await Restore()).Good();
        await TestLab.Until(() => lab.Daytwo("resume", "--yes"), _ => true, TimeSpan.FromMinutes(2));
        await lab.AwaitPoolWorker(other: poolWorker);
        await lab.Until("nodes", "{.items[*].status.nodeInfo.kubeletVersion}", all => all == "v1.35.4 v1.35.4");
        await AssertWorksWith("v1.35.4");

        Task AwaitFailure(string part) =>
            lab.Until("nodeupgrade/next", "{.status.failure.message}", text => text.Contains(part, StringComparison.Ordinal));

        Task AwaitCoreDns(string tag) => TestLab.Until(
            () => lab.Kubectl("-n", "kube-system", "get", "deployment/coredns", "-o", "wide"),
            text => text.Contains("coredns:" + tag, StringComparison.Ordinal),
            TimeSpan.FromMinutes(2));

        Task<ProcessResult> Restore() => store.Daytwo("restore", "apply", snapshot, "--with-versions", "--spec", spec, "--yes");

        async Task AssertPoolWorkerFollowsTheApi()
        {
            await lab.Apply(
                $"apiVersion: v1\nkind: Pod\nmetadata: {{name: after-undo}}\nspec: {{nodeName: {poolWorker}, containers: [{{name: a, image: none, imagePullPolicy: Never}}]}}");
            await lab.Until("pod/after-undo", "{.status.hostIP}", address => address == poolAddress);
        }

        async Task CutPowerBetweenBinariesAndData()
        {
            const string Block = "/etc/systemd/system/kube-apiserver.service.d/daytwo-unfinished-restore.conf";
            await lab.Ssh("c0", $"timeout 300 sh -c 'until [ -e {Block} ]; do sleep 0.05; done'");
            (await lab.Lab("cut-power", "c0")).Good();
        }

        async Task AssertWorksWith(string release)
        {
            await scene.AssertRunning(release);
            foreach (var program in new[] { "kubelet", "kube-proxy" })
            {
                var running = await scene.Ssh("w0", $"exec -a {program} /proc/$(systemctl show --value -p MainPID {program})/exe --version");
                Assert.Equal($"Kubernetes {release}\n", running.Good());
            }

            await TestLab.Until(() => lab.Lab("verify"), _ => true, TimeSpan.FromMinutes(4));
        }
    }
}
