using Daytwo.Bench.Upgrades;
using Daytwo.LocalCluster.Processes;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Lab.Tests;

/// <summary>300 workers that only pretend, with 3,000 pods: an upgrade keeps to its limits.</summary>
public sealed class ManyWorkersTests
{
    [Fact, Trait("tier", "long")]
    public async Task Upgrade_keeps_its_window_its_order_its_limit_and_all_budgets()
    {
        TestLab.Require();
        var kwok = Programs.Require("kwok");
        await using var plane = await LocalControlPlane.Start(Programs.Catalog, 1, TimeProvider.System, CancellationToken.None);
        var environment = new Dictionary<string, string> { ["KUBECONFIG"] = plane.ApiServers[0].Kubeconfig };
        var manifest = Path.Combine(plane.Folder, "upgrade.yaml");
        await Apply((await DaytwoProgram.Run("crds")).Good());
        (await Kubectl("create", "namespace", "daytwo-system")).Good();
        (await Kubectl("wait", "--for=condition=Established", "crd", "--all")).Good();
        await using var workers = await PretendedWorkers.Start(
            kwok, environment["KUBECONFIG"], plane.Folder, 300, 3000, CancellationToken.None);
        await using var operators = ChildProcess.Start(
            DaytwoProgram.Executable, ["operator", "--kubeconfig", environment["KUBECONFIG"], "--listen=off"], Path.Combine(plane.Folder, "operator.log"));

        await Apply(Upgrade($", window: {{schedule: \"0 {(DateTime.UtcNow.Hour + 12) % 24} * * *\", duration: 1h}}"));
        await TestLab.Until(Message, text => text.StartsWith("the window opens at", StringComparison.Ordinal), TimeSpan.FromMinutes(2));
        Assert.Equal(0, workers.MostCordoned);

        await Apply(Upgrade(""));
        (await Kubectl("wait", "--for=condition=Complete", "--timeout=30m", "nodeupgrade/next")).Good();

        Assert.Equal((300, "w200"), (workers.Upgraded.Count, workers.Upgraded.First()));
        Assert.Equal((30, 0), (workers.MostCordoned, workers.Violations));

        async Task Apply(string yaml)
        {
            await File.WriteAllTextAsync(manifest, yaml);
            (await Kubectl("apply", "--server-side", "-f", manifest)).Good();
        }

        Task<ProcessResult> Kubectl(params string[] words) => DaytwoProgram.Run(Programs.Require("kubectl").Path, environment, null, words);

        Task<ProcessResult> Message() => Kubectl("get", "nodeupgrade", "next", "-o", "jsonpath={.status.conditions[?(@.type=='Ready')].message}");
    }

    private static string Upgrade(string more) =>
        $"{{apiVersion: daytwo.dev/v1alpha1, kind: NodeUpgrade, metadata: {{name: next}}, spec: {{version: {PretendedWorkers.Release}, maxUnavailable: 10%, canary: {{hosts: [w200]}}{more}}}}}";
}
