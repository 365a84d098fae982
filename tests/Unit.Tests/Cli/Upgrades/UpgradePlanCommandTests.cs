using System.Text.Json.Nodes;
using Daytwo.Cli;
using Daytwo.Cli.Proof.Files;
using Daytwo.Cli.Upgrades;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Upgrades;

public sealed class UpgradePlanCommandTests
{
    [Theory]
    [InlineData("v1.36.3 --to v1.37.1", "name one release, such as 'daytwo upgrade plan v1.36.3'")]
    [InlineData("v1.36", "'v1.36' is not a Kubernetes release: write it in full, such as v1.36.3")]
    public async Task Release_that_is_unclear_is_refused_with_an_example(string words, string message)
    {
        var ran = await DaytwoProgram.Run(["upgrade", "plan", .. words.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);

        Assert.Equal(ExitCode.Usage, ran.Code);
        Assert.Contains(message, ran.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "Backup", null), InlineData(59, null, null), InlineData(61, null, "nightly")]
    public void Plan_says_how_the_upgrade_gets_its_snapshot(int? minutes, string? blocker, string? takenBy)
    {
        var taken = DateTimeOffset.UnixEpoch;
        var nightly = new EtcdBackup
        {
            Metadata = new() { Name = "nightly" },
            Spec = new() { Schedule = "@daily" },
            Status = new() { LastSuccess = new() { StartedAt = taken, VerifiedAt = taken } },
        };
        var snapshot = FreshSnapshot.For(new NodeUpgrade(), minutes is null ? [] : [nightly], taken.AddMinutes(minutes ?? 0));

        var plan = new PlanReport([], [], 0, 0).With(snapshot);

        Assert.Equal((blocker, takenBy), (plan.Blockers.SingleOrDefault()?.Name, plan.SnapshotBy));
    }

    [Fact]
    public void Plan_ends_with_a_valid_NodeUpgrade_for_the_whole_way()
    {
        var plan = new PlanReport([new UpgradeStep("c0", "kubelet", "v1.35.4", 0)], [], 0, 0)
        {
            Way = ["v1.36.3", "v1.37.1"],
            Backup = new BackupCheck(true, null, ""),
        };
        using var text = new StringWriter();

        plan.WriteManifest(text, new NodeUpgradeSpec { Version = "v1.37.1" });

        var read = KnownKinds.Api.Read((JsonObject)YamlReader.ReadAll(text.ToString().Split("END\n")[1], "the plan")[0]);
        Assert.Empty(read.Refusals.Concat(read.Unknown).Concat(KnownKinds.Api.Check(read)));
        Assert.Equal(("v1.37.1", "v1.36.3"), ($"{read.Json["spec"]!["version"]}", $"{read.Json["spec"]!["via"]![0]}"));
    }
}
