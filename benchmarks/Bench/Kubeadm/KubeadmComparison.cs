using Daytwo.Bench.Compare;
using Daytwo.Bench.Measuring;
using static Daytwo.Bench.Kubeadm.KubeadmCluster;

namespace Daytwo.Bench.Kubeadm;

/// <summary>
/// Two new clusters with three control plane machines go to the next minor release while a client writes: one by a NodeUpgrade, and one by
/// the steps in kubeadm's documentation.
/// </summary>
internal sealed class KubeadmComparison : IComparison
{
    private const int WritesPerSecond = 5;

    public static string Name => "kubeadm";

    public static string Description => "an upgrade of a kubeadm cluster: a NodeUpgrade beside kubeadm's steps by script; only when named";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        if (!BenchLab.IsPossible(setting, Name))
        {
            return [];
        }

        var ours = await Measure(setting, cluster => Install(setting, cluster, ct), ByNodeUpgrade, ct);
        var script = await Measure(setting, _ => Task.CompletedTask, ByScript, ct);
        return
        [
            new($"{Name}.time", "s", [ours.Seconds], [script.Seconds], 1.5) { Sides = ("ours", "script") },

            // A ratio needs a divisor.
            new($"{Name}.failed", "", [ours.Failed + 1], [script.Failed + 1], 1) { Sides = ("ours+1", "script+1"), IsPromise = true },
        ];
    }

    private static async Task<(double Seconds, int Failed)> Measure(
        Setting setting, Func<KubeadmCluster, Task> prepare, Func<KubeadmCluster, Task> upgrade, CancellationToken ct)
    {
        var assets = Environment.GetEnvironmentVariable("DAYTWO_ASSETS")
            ?? throw new FileNotFoundException($"the comparison needs the programs of {Release} and {NextRelease} in DAYTWO_ASSETS");
        await using var lab = new BenchLab(setting);
        var cluster = new KubeadmCluster(BenchLab.Name, controllers: 3, ct);
        await cluster.Build(setting.Daytwo, assets);
        await cluster.CopyLogin();
        await prepare(cluster);

        var work = Seconds.Of(() => upgrade(cluster));
        var (sent, failed) = await CountedWrites.During(work, WritesPerSecond, line => setting.Say($"{Name}: {line}"), ct);
        await cluster.Ssh("c0", $"kubectl wait nodes --all --timeout=2m --for=jsonpath={{.status.nodeInfo.kubeletVersion}}={NextRelease}");
        setting.Say($"{Name}: {await work:0} s, and {failed} of {sent} writes failed");
        return (await work, failed);
    }

    /// <summary>ssh takes its configuration from no variable, so a script stands in for it.</summary>
    private static async Task Install(Setting setting, KubeadmCluster cluster, CancellationToken ct)
    {
        var script = $"""
            cd {BenchLab.Place}; mkdir bin
            printf '#!/bin/sh\nexec /usr/bin/ssh -F {BenchLab.Place}/ssh_config "$@"\n' > bin/ssh; chmod +x bin/ssh
            export PATH="$PWD/bin:$PATH" KUBECONFIG="$PWD/admin.conf"
            ssh c0 cat /etc/kubernetes/admin.conf > admin.conf
            "$0" cluster adopt --ssh root@{cluster.Addresses} > adopted.yaml
            echo 'mirror: /srv/releases' >> adopted.yaml
            "$0" install --spec adopted.yaml
            """;
        await BenchLab.Inside(["sh", "-ec", script, setting.Daytwo], ct);
        await cluster.Ssh("c0", "kubectl wait --for=condition=Ready hosts --all --timeout=5m");
    }

    /// <summary>The limit on failed requests is lifted and no snapshot is taken, since the script has neither.</summary>
    private static Task ByNodeUpgrade(KubeadmCluster cluster) => cluster.Ssh(
        "c0",
        $$$"""
        kubectl create -f - <<END
        {apiVersion: daytwo.dev/v1alpha1, kind: NodeUpgrade, metadata: {name: next},
         spec: {version: {{{NextRelease}}}, maxFailedRequests: 100000, acknowledge: [Backup]}}
        END
        until [ "$(kubectl get nodeupgrade next -o jsonpath={.status.phase})" = Complete ]; do
          obstacle=$(kubectl get nodeupgrade next -o jsonpath={.status.failure}{.status.blockers} || true)
          [ -z "$obstacle" ] || { echo "$obstacle"; exit 1; }
          sleep 2
        done
        """);

    private static async Task ByScript(KubeadmCluster cluster)
    {
        foreach (var node in cluster.Nodes)
        {
            var step = node == "c0" ? $"apply {NextRelease} --yes" : "node";
            await cluster.Ssh(
                node,
                $"""
                sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update
                {Installation("kubeadm")}
                kubeadm upgrade {step} {Lenient}
                """);
            await Kubectl($"drain {node} --ignore-daemonsets");
            await cluster.Ssh(node, $"{Installation("kubelet kubectl")}; systemctl daemon-reload; systemctl restart kubelet");
            await Kubectl($"uncordon {node}");
            await Kubectl($"wait --for=jsonpath={{.status.nodeInfo.kubeletVersion}}={NextRelease} node/{node}");
            await Kubectl($"wait --for=condition=Ready node/{node}");
        }

        static string Installation(string packages) => $"apt-mark unhold {packages}; apt-get install --yes {packages}; apt-mark hold {packages}";

        Task Kubectl(string words) => cluster.Ssh("c0", $"until kubectl {words}; do sleep 2; done");
    }
}
