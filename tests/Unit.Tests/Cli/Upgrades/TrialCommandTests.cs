using Daytwo.Cli;
using Daytwo.Crds;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Upgrades;

/// <summary>No operator runs here.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class TrialCommandTests
{
    private const string Trial = "id: a, from: v1.36.3, to: v1.37.1";

    [Theory]
    [InlineData("upgrade undo", "Running", "Running", "undo/a", "--spec cluster.yaml' needs only ssh")]
    [InlineData("upgrade commit", "Running", "Running", "commit/a", "the commit is not finished")]
    [InlineData("upgrade undo", "Committing", "Committed", null, "--with-versions")]
    [InlineData("upgrade undo", "Committing", "Prepared", null, "still goes back")]
    [InlineData("upgrade commit", "Undoing", "Undone", null, "there is nothing to commit")]
    [InlineData("upgrade undo", null, "Running", null, "without a NodeUpgrade")]
    [InlineData("upgrade plan v1.37.1 --offline", "Running", "Running", null, "blocked by Trial")]
    [InlineData("uninstall", "Running", "Running", null, "v1.37.1 is on trial")]
    public Task What_is_not_done_is_no_success(string command, string? stage, string state, string? annotation, string message) =>
        Scene.Play(async (cluster, run) =>
        {
            cluster.Api.Install(Kinds.NodeUpgrades.Type);
            run.Report("c0", $"trial: {{{Trial}, state: {state}, programs: [kube-apiserver]}}");
            if (stage is not null)
            {
                cluster.Api.Apply("NodeUpgrade", "next", $"spec: {{version: v1.37.1}}, status: {{trial: {{{Trial}, stage: {stage}}} }}");
            }

            var ran = await cluster.Run(command + " LOGIN");

            var said = ran.Output + ran.Error;
            Assert.True(ran.Code == ExitCode.Failed && said.Contains(message, StringComparison.Ordinal), said);
            Assert.Equal(annotation, cluster.Api.Find(Kinds.NodeUpgrades, "next")?.Metadata.Annotations?.GetValueOrDefault("daytwo.dev/trial"));
        });

    [Theory]
    [InlineData("v1.37.1", true), InlineData("v1.36.9", false), InlineData("v1.35.4", false)]
    public Task Kubelet_ahead_of_the_apiservers_is_reported(string kubelet, bool isReported) => Scene.Play(async (cluster, run) =>
    {
        run.Report("c0", "programs: [{name: kube-apiserver, unit: a, version: 1.36.3}]");
        cluster.Api.Apply($"{{apiVersion: v1, kind: Node, metadata: {{name: late}}, status: {{nodeInfo: {{kubeletVersion: {kubelet}}} }} }}");

        var said = (await cluster.Run("status LOGIN")).Output;

        Assert.Equal(isReported, said.Contains("a NodeUpgrade to v1.36.3 takes it back", StringComparison.Ordinal));
    });

    [Theory]
    [InlineData("alpha: [Accepted, Added]", "Remove the alpha setting Added of kube-apiserver, or")]
    [InlineData("flags: {min-compatibility-version: '1.36'}", "Remove --min-compatibility-version of kube-apiserver, or")]
    public Task Setting_that_risks_the_way_back_is_reported(string setting, string message) => Scene.Play(async (cluster, run) =>
    {
        cluster.Api.Install(Kinds.NodeUpgrades.Type);
        run.Report("c0", $"trial: {{{Trial}, state: Running, programs: [kube-apiserver]}}, programs: [{{name: kube-apiserver, unit: a, {setting} }}]");
        cluster.Api.Apply(
            "NodeUpgrade", "next", $"spec: {{version: v1.37.1, acknowledge: [Alpha/kube-apiserver/Accepted]}}, status: {{trial: {{{Trial}, stage: Running}} }}");

        Assert.Contains(message, (await cluster.Run("status LOGIN")).Output, StringComparison.Ordinal);
    });
}
