using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.Bench.Labs;
using Daytwo.Bench.Measuring;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Bench.Compare;

/// <summary>
/// A lab goes to the next minor release. How long each worker is cordoned, beside a script that drains it, replaces kubelet and kube-proxy
/// and restarts them; how long the control plane takes, beside its restarts; and how far <c>daytwo upgrade plan</c> was off.
/// </summary>
internal sealed class WorkerComparison : IComparison
{
    private const string Before = "v1.35.4";
    private const string Release = "v1.36.3";

    /// <summary>The seconds that the script's restarts take on the machine that the forecast was made for.</summary>
    private const double UsualRestarts = 50;

    public static string Name => "upgrade-lab";

    public static string Description => "a lab is upgraded: control plane and workers beside scripts, and the forecast beside what it took";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        if (!BenchLab.IsPossible(setting, Name))
        {
            return [];
        }

        await using var lab = new BenchLab(setting);
        await lab.Up(["--kubernetes", Before], ct);
        var kubectl = new KubectlTool(setting, BenchLab.Kubeconfig, BenchLab.Place);
        await kubectl.Run(["create", "deployment", "web", "--image=daytwo.dev/lab/pause:1", "--replicas=4"], ct);
        await kubectl.Run(["wait", "--for=condition=Available", "--timeout=2m", "deployment/web"], ct);
        await kubectl.Run(["wait", "--for=create", "--timeout=2m", "host/w1"], ct);
        await kubectl.Run(["wait", "--for=condition=Ready", "--timeout=3m", "hosts", "--all"], ct);
        // The plan finds that the lab has no backup.
        var plan = await Output.Of(
            setting.Daytwo, ["upgrade", "plan", Release, "--kubeconfig", BenchLab.Kubeconfig, "-o", "json"], "", ct, code: 1);
        var forecast = (double)JsonNode.Parse(plan)!["seconds"]!;

        setting.Say($"{Name}: upgrading to {Release}, forecast at {forecast} s …");
        var whole = 0d;
        var ours = await Cordoned(
            async () => whole = await Seconds.Of(async () =>
            {
                var spec = $"{{version: {Release}, acknowledge: [Backup]}}";
                await kubectl.Apply($"{{apiVersion: daytwo.dev/v1alpha1, kind: NodeUpgrade, metadata: {{name: next}}, spec: {spec}}}", ct);
                await kubectl.Run(["wait", "--for=condition=Complete", "--timeout=15m", "nodeupgrade/next"], ct);
            }),
            ct);
        // The way back is the same work, and a kubelet may be older than its apiserver.
        var script = await Cordoned(() => Script(kubectl, Before, ct), ct);
        setting.Say($"{Name}: it took {whole:0} s; workers {string.Join(" and ", ours.Select(one => $"{one:0.0}"))} s");
        var controlPlane = double.Parse(
            await kubectl.Run(["get", "nodeupgrade/next", "-o", """jsonpath={.status.parts[?(@.name=="ControlPlane")].seconds}"""], ct),
            CultureInfo.InvariantCulture);
        setting.Say($"{Name}: the control plane took {controlPlane:0} s; restarting its programs by a script …");
        var restarts = await Seconds.Of(() => ScriptedRestarts.Run(setting, ct));
        return
        [
            new("upgrade.control-plane", "s", [controlPlane], [restarts], 1.6) { Sides = ("ours", "restarts"), Aim = 1.2 },
            new("upgrade.worker", "s", ours, script, 1.1) { Sides = ("ours", "script") },
            Figure.OfForecast("upgrade.forecast", forecast, whole, restarts / UsualRestarts),
        ];
    }

    private static async Task Script(KubectlTool kubectl, string release, CancellationToken ct)
    {
        foreach (var worker in BenchLab.Workers)
        {
            await kubectl.Run(["drain", worker, "--ignore-daemonsets", "--delete-emptydir-data"], ct);
            // A lab's machines have every release already, so neither side downloads anything.
            await BenchLab.Ssh(
                worker,
                $"cd /srv/releases/dl.k8s.io/release/{release}/bin/linux/* && for program in kubelet kube-proxy; do "
                    + "ln -sf /var/lib/daytwo/programs/$(cat $program.sha256) /usr/local/bin/$program; done && systemctl restart kubelet kube-proxy",
                ct);
            await kubectl.Run(["wait", "--for=jsonpath={.status.nodeInfo.kubeletVersion}=" + release, "--timeout=2m", "node", worker], ct);
            await kubectl.Run(["wait", "--for=condition=Ready", "--timeout=2m", "node", worker], ct);
            await kubectl.Run(["uncordon", worker], ct);
        }
    }

    /// <returns>For how many seconds each worker was cordoned.</returns>
    private static async Task<double[]> Cordoned(Func<Task> work, CancellationToken ct)
    {
        using var transport = BareCluster.Connect(BenchLab.Kubeconfig);
        using var done = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var since = new Dictionary<string, long>(StringComparer.Ordinal);
        var seconds = new ConcurrentQueue<double>();
        var watching = new KubernetesClient(transport).Follow(Node.Resource, Note, done.Token);
        await work();
        await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, ct);
        await done.CancelAsync();
        await watching;
        return [.. seconds];

        void Note(Node node)
        {
            if (node.Spec?.Unschedulable == true)
            {
                since.TryAdd(node.Metadata.Name, TimeProvider.System.GetTimestamp());
            }
            else if (since.Remove(node.Metadata.Name, out var begun))
            {
                seconds.Enqueue(TimeProvider.System.GetElapsedTime(begun).TotalSeconds);
            }
        }
    }
}
