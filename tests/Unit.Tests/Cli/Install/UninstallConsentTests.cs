using Daytwo.Cli;
using Daytwo.Crds;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Install;

[Collection(RefusalSweep.Alone)]
public sealed class UninstallConsentTests
{
    private const string Uninstall = "uninstall --keep-namespace LOGIN";
    private const string Time = "'2026-05-01T11:00:00Z'";
    private const string Runs =
        $"conditions: [{{type: Reconciling, status: 'True', reason: Working, message: m, lastTransitionTime: {Time}}}]";

    [Fact]
    public Task Without_an_answer_it_shows_what_would_go_and_deletes_nothing() => Scene.Play(async cluster =>
    {
        cluster.Api.Install(Kinds.CertRotations.Type);
        cluster.Api.Apply("CertRotation", "yearly", "spec: {}");

        var ran = await cluster.Run(Uninstall);

        Assert.Equal(ExitCode.Failed, ran.Code);
        Assert.Contains("CertRotation: yearly\n", ran.Error, StringComparison.Ordinal);
        Assert.NotNull(cluster.Api.Find(Kinds.CertRotations, "yearly"));
    });

    [Theory]
    [InlineData("CertRotation", "spec: {authority: Cluster}", true)]
    [InlineData("CertRotation", "spec: {authority: Cluster}, status: {authority: {phase: Overlapping}}", true)]
    [InlineData("CertRotation", "spec: {authority: Cluster}, status: {authority: {phase: Complete}}", false)]
    [InlineData("CertRotation", $"spec: {{}}, status: {{due: 2, {Runs} }}", true)]
    [InlineData("CertRotation", "spec: {}, status: {due: 2}", false)]
    [InlineData("NodeUpgrade", $"spec: {{version: v1.37.1}}, status: {{ {Runs} }}", true)]
    [InlineData("NodeUpgrade", $"spec: {{version: v1.37.1, paused: true}}, status: {{startedAt: {Time}}}", true)]
    [InlineData("NodeUpgrade", "spec: {version: v1.37.1}", false)]
    public Task Half_done_work_needs_more_than_yes(string kind, string fields, bool isRefused) => Scene.Play(async cluster =>
    {
        cluster.Api.Install(Kinds.CertRotations.Type);
        cluster.Api.Install(Kinds.NodeUpgrades.Type);
        cluster.Api.Apply(kind, "work", fields);

        var ran = await cluster.Run(Uninstall + " --yes");

        Assert.True(ran.Code == (isRefused ? ExitCode.Failed : ExitCode.Success), ran.Error);
        Assert.Equal(isRefused, Exists());
        Assert.Equal(ExitCode.Success, (await cluster.Run(Uninstall + " --yes --ignore-operations")).Code);
        Assert.False(Exists());

        bool Exists() =>
            cluster.Api.Find(Kinds.CertRotations, "work") is not null || cluster.Api.Find(Kinds.NodeUpgrades, "work") is not null;
    });

    [Fact]
    public Task Command_that_works_on_the_control_plane_needs_more_than_yes() => Scene.Play(async cluster =>
    {
        cluster.Api.Apply($$"""
            apiVersion: coordination.k8s.io/v1
            kind: Lease
            metadata: {name: {{Kinds.ControlPlaneLease}}, namespace: {{Kinds.SecretsNamespace}} }
            spec: {holderIdentity: daytwo cluster replace by ann, renewTime: '2026-05-01T11:00:00.000000Z', leaseDurationSeconds: 7200}
            """);

        var ran = await cluster.Run(Uninstall + " --yes");

        Assert.Equal(ExitCode.Failed, ran.Code);
        Assert.Contains("'daytwo cluster replace by ann' is not finished", ran.Error, StringComparison.Ordinal);
    });

    /// <summary>An agent looks every 30 s, and needs its Host and its rights for that.</summary>
    [Theory]
    [InlineData("system: {updates: Security}", true), InlineData("version: v1.37.1", false)]
    public Task Agents_get_the_time_to_turn_system_updates_on_again(string spec, bool waits) => Scene.Play(async (cluster, run) =>
    {
        cluster.Api.Install(Kinds.NodeUpgrades.Type);
        cluster.Api.Apply("NodeUpgrade", "weekly", $"spec: {{ {spec} }}");
        run.Report("w0", "updatesItself: false");

        var uninstall = cluster.Run(Uninstall + " --yes");
        await Task.Delay(TimeSpan.FromSeconds(31), run.Clock);

        Assert.Null(cluster.Api.Find(Kinds.NodeUpgrades, "weekly"));
        Assert.Equal(waits, !uninstall.IsCompleted);
        Assert.Equal(ExitCode.Success, (await uninstall).Code);
    });
}
