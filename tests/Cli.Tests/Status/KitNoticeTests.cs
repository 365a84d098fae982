using Daytwo.Cli.Tests.Dashboard;
using Daytwo.Hosts.Joining;
using Daytwo.Operator.MachineCopies;
using Daytwo.Status;

namespace Daytwo.Cli.Tests.Status;

/// <summary>What the operator finds out about the sealed copy of a machine, and what 'status' makes of it.</summary>
public sealed class KitNoticeTests
{
    private const string Sealed = "sealed: text, sealedAt: 2026-12-20T00:00:00Z, kitStore: 's3://backups/prod', kitKeyID: first";

    [Theory]
    [InlineData("prod", "first", true, null)]
    [InlineData("/prod/", "first", true, null)]
    [InlineData("prod", "first", false, "no EtcdBackup has the current files")]
    [InlineData("moved", "first", true, "the kit is for the store s3://backups/prod")]
    [InlineData("prod", "second", true, "the kit has the backup key first, and new snapshots have second")]
    [InlineData("prod", null, true, "the kit has the backup key first, and new snapshots have none")]
    public void Kit_must_find_the_copies_and_open_the_snapshots(string prefix, string? key, bool isStored, string? cause)
    {
        var objects = Objects(prefix, Sealed);
        var (backup, copy) = (objects.EtcdBackups.Items[0], ReportedFiles.Of(objects.Hosts.Items[0])!);
        var stored = new Dictionary<string, string> { [isStored ? copy.Name : "machine-files/c0/older.json"] = copy.Text };

        var status = MachineCopyDecisions.Decide(new(backup, [copy]) { Stored = stored, KeyId = key }, SampleCluster.Now).Status;
        var notice = KitNotice.Of(objects with { EtcdBackups = new([backup with { Status = new() { Machines = status } }]) });

        Assert.Equal(cause is null, notice is null);
        Assert.Contains(cause ?? "", notice?.Problem ?? "", StringComparison.Ordinal);
    }

    [Fact]
    public void Earlier_copy_in_the_store_does_not_count()
    {
        var objects = Objects("prod", Sealed, "machines: {files: [machine-files/c0/older.json]}");

        Assert.Contains("no EtcdBackup has the current files", KitNotice.Of(objects)!.Problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, "'daytwo cluster replace c0 --kit DIR'")]
    [InlineData(false, "'daytwo cluster replace c0 -f cluster.yaml'")]
    public void Advice_for_a_silent_machine_fits_who_has_built_the_cluster(bool isAdopted, string command)
    {
        var report = StatusReport.Of(Objects("prod", Sealed) with { IsAdopted = isAdopted }, SampleCluster.Now.AddHours(1));

        Assert.Contains(report.Concerns, concern => concern.Problem.Contains(command, StringComparison.Ordinal));
    }

    [Fact]
    public void Half_rebuilt_machine_gets_the_command_that_continues()
    {
        var report = StatusReport.Of(Objects("prod", "rebuildUnfinished: true, problem: unfinished"), SampleCluster.Now);

        Assert.Equal("daytwo cluster replace c0 --kit DIR", Assert.Single(report.Concerns, concern => concern.Name == "c0").Command);
    }

    private static ClusterObjects Objects(string prefix, string sealedFiles, string backupStatus = "")
    {
        var machine = new RecordedMachine("c0", "10.0.0.10");
        var text = $$"""
            kind: EtcdBackup
            metadata: {name: b}
            spec: {schedule: '@daily', store: {s3: {bucket: backups, prefix: '{{prefix}}'} } }
            status: { {{backupStatus}} }
            ---
            kind: Host
            metadata: {name: c0}
            status: {role: Controller, reportedAt: 2026-12-23T08:59:30Z, sealedFiles: { {{sealedFiles}} } }
            """;
        return SampleCluster.Read(text).Objects with
        {
            Description = new() { Balancer = machine, Controllers = [machine], Network = new("", "", null), IsAdopted = true },
        };
    }
}
