using Daytwo.Cluster.Tests.Objects.RoundTrips;

namespace Daytwo.Cluster.Tests.Objects.Twins;

/// <summary>Plays a scene in one cluster: its users, and the operator and hooks that it would have.</summary>
internal sealed class Stage(Scene scene, TripCluster cluster, PlayedKubelet kubelet)
{
    private const string Made = "deployments,replicasets,statefulsets,daemonsets,controllerrevisions,rc,jobs,cronjobs,pods,services,quota";

    private string Ns => scene.Name;

    private Helm Helm => Helm.Require(cluster.Kubeconfig);

    /// <summary>Installs the application, and brings its controllers to the middle of their work.</summary>
    public async Task Begin()
    {
        await Install();
        await Kubectl("rollout", "status", "deployment/web", "statefulset/db", "daemonset/logs", "--timeout=120s");
        if (scene.Rollout == "paused")
        {
            await Kubectl("rollout", "pause", "deployment/web");
        }

        await Kubectl("set", "image", "deployment/web", scene.Rollout == "stuck" ? $"c={Scene.BrokenImage}" : "c=new");
        await Kubectl("set", "image", "statefulset/db", "daemonset/logs", "c=new");
        for (var done = 1; done <= scene.Succeeded; done++)
        {
            await kubelet.Finish(Ns, "import");
            await Kubectl("wait", "job/import", $"--for=jsonpath={{.status.succeeded}}={done}", "--timeout=120s");
        }

        var address = $"{{\"ingress\": [{{\"ip\": \"192.0.2.{Ns.Split('-')[1]}\"}}]}}";
        await Patch("service/web", $"{{\"status\": {{\"loadBalancer\": {address}}}}}", "--subresource=status");
        await RunReport();
    }

    /// <summary>Returns when all is gone that goes with it.</summary>
    public async Task Suffer()
    {
        switch (scene.Accident)
        {
            case Accident.Namespace:
                await Kubectl("delete", "namespace", Ns, "--timeout=180s");
                return;
            case Accident.Owner or Accident.Definition:
                await Kubectl("delete", scene.Accident == Accident.Owner ? $"{scene.Sites}/shop" : $"crd/{scene.Sites}", "--wait=false");
                await Kubectl("wait", $"{scene.Sites}/shop", "--for=jsonpath={.metadata.deletionTimestamp}", "--timeout=120s");
                await ScaleDown();
                await Patch($"{scene.Sites}/shop", """{"metadata": {"finalizers": null}}""");
                break;
            case Accident.Manifest:
                Assert.Equal(0, (await cluster.Send("delete", scene.Manifest)).Code);
                break;
            default:
                await Uninstall();
                break;
        }

        await Eventually.Get(() => Kubectl("get", Made, "-o", "name"), left => left == "", left => $"{scene} still has {left}");
        await Eventually.True(async () => await Kubectl("get", "pvc/data", "--ignore-not-found") == "");
        await Eventually.True(async () => scene.Accident != Accident.Definition || await Kubectl("get", "crd", scene.Sites, "--ignore-not-found") == "");
    }

    private async Task Install()
    {
        if (scene.IsOfHelm)
        {
            var chart = Directory.CreateDirectory(Path.Combine(cluster.Folder, Ns, "templates")).Parent!.FullName;
            await File.WriteAllTextAsync(Path.Combine(chart, "Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
            await File.WriteAllTextAsync(Path.Combine(chart, "templates", "all.yaml"), $"{scene.Manifest}---\n{scene.Hook}\n");
            (await Helm.Run("install", Ns, chart, "-n", Ns)).Good();
            return;
        }

        await cluster.Apply(scene.Manifest);
        if (scene.IsOwned)
        {
            await cluster.Apply(scene.Site);
            await Patch($"{scene.Sites}/shop", """{"status": {"tenant": 42}}""", "--subresource=status");
            var uid = await Kubectl("get", $"{scene.Sites}/shop", "-o", "jsonpath={.metadata.uid}");
            var owners = $"ownerReferences: [{{apiVersion: {Ns}.example.com/v1, kind: Site, name: shop, uid: {uid}}}], labels:";
            var owned = scene.Objects.Where(one => one.IsNamespaced)
                .Select(one => one.Yaml.Replace($"namespace: {Ns}, labels:", $"namespace: {Ns}, {owners}", StringComparison.Ordinal));
            await cluster.Apply(string.Join("---\n", owned));
        }
    }

    /// <summary>A run that was missed starts at once, and has the same name in both clusters.</summary>
    private async Task RunReport()
    {
        await Patch("cronjob/report", """{"status": {"lastScheduleTime": "2020-01-01T00:00:00Z"}}""", "--subresource=status");
        await Kubectl("wait", "cronjob/report", "--for=jsonpath={.status.active[0].name}", "--timeout=120s");
        if (scene.IsReportRunning)
        {
            // From now on only its status keeps it from starting another.
            await Patch("cronjob/report", """{"spec": {"schedule": "* * * * *", "startingDeadlineSeconds": 50}}""");
            return;
        }

        await kubelet.Finish(Ns, "report");
        await Eventually.True(async () => await Kubectl("get", "cronjob/report", "-o", "jsonpath={.status.active}") == "");
    }

    private async Task Uninstall()
    {
        string[] options = scene.Accident == Accident.UninstallWithHistory ? ["--keep-history"] : [];
        var uninstall = Helm.Run(["uninstall", Ns, "-n", Ns, .. options]);
        await Kubectl("wait", "job/goodbye", "--for=create", "--timeout=120s");
        await ScaleDown();
        await kubelet.Finish(Ns, "goodbye");
        (await uninstall).Good();
    }

    private async Task ScaleDown()
    {
        await Kubectl("scale", "deployment/web", "statefulset/db", "--replicas=0");
        await Kubectl("wait", "pods", "-l", "app=db", "--for=delete", "--timeout=120s");
    }

    private Task<string> Patch(string name, string patch, params string[] options) => Kubectl(["patch", name, "--type=merge", "-p", patch, .. options]);

    private Task<string> Kubectl(params string[] words) => cluster.Kubectl.Succeeds([.. words, "-n", Ns]);
}
