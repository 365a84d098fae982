using Daytwo.Cli.Tests.Clusters.StandIns;
using Daytwo.Crds;
using Daytwo.Tests.Support.Sweeping;

namespace Daytwo.Cli.Tests.Upgrades;

/// <summary>No operator runs here.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class TrialCommandTests
{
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
            const string Trial = "id: a, from: v1.36.3, to: v1.37.1";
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
}
