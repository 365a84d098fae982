using Daytwo.AgentApi.Joining;
using Daytwo.Operator.MachineCopies;
using Daytwo.Status;
using Daytwo.Unit.Tests.Cli.Dashboard;

namespace Daytwo.Unit.Tests.Cli.Status;

/// <summary>What the operator finds out about the sealed copy of a machine, and what 'status' makes of it.</summary>
public sealed class KitConcernsTests
{
    private const string Sealed = "sealed: text, sealedAt: 2026-12-20T00:00:00Z, kitStore: 's3://backups/prod', kitKeyID: first";
    private const string JustSealed = "sealed: text, sealedAt: 2026-12-23T08:59:30Z";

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
        var concern = Concern(objects with { EtcdBackups = new([backup with { Status = new() { Machines = status } }]) });

        Assert.Equal(cause is null, concern is null);
        Assert.Contains(cause ?? "", concern?.Problem ?? "", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", false), InlineData(", leftOut: /opt/large.csv has more than 128 KiB", true)]
    public void Stored_copy_that_lacks_a_file_gets_a_notice(string leftOut, bool isNoticed)
    {
        var name = ReportedFiles.Of(Objects("prod", Sealed).Hosts.Items[0])!.Name;

        var report = StatusReport.Of(Objects("prod", Sealed + leftOut, $"machines: {{files: ['{name}']}}"), SampleCluster.Now);

        Assert.DoesNotContain(report.Concerns, IsOfKit);
        var notice = report.Notices?.SingleOrDefault(IsOfKit);
        Assert.Equal(isNoticed ? true : null, notice?.Problem.Contains("c0 (/opt/large.csv has more", StringComparison.Ordinal));
    }

    [Fact]
    public void Earlier_copy_in_the_store_does_not_count()
    {
        var objects = Objects("prod", Sealed, "machines: {files: [machine-files/c0/older.json]}");

        Assert.Contains("no EtcdBackup has the current files", Concern(objects)!.Problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("problem: too large", "", true)]
    [InlineData(JustSealed + ", newlyLeftOut: /etc/ca.pem has more than 128 KiB", "", true)]
    [InlineData(JustSealed, "machines: {problem: denied}", true)]
    [InlineData(JustSealed, "machines: {kitProblem: another key}", true)]
    [InlineData(JustSealed, "machines: {files: [machine-files/c0/older.json]}", false)]
    [InlineData("rebuildUnfinished: true, problem: unfinished", "", false)]
    [InlineData(null, "", false)]
    public void Kit_that_has_stopped_is_a_concern_and_one_that_is_missing_or_a_moment_behind_is_a_notice(
        string? sealedFiles, string backupStatus, bool isConcern)
    {
        var report = StatusReport.Of(Objects("prod", sealedFiles, backupStatus), SampleCluster.Now);

        Assert.Equal((isConcern, !isConcern), (report.Concerns.Any(IsOfKit), report.Notices?.Any(IsOfKit) == true));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Built_cluster_whose_keys_were_never_stored_gets_a_notice(bool isAdopted)
    {
        var objects = Objects("prod", sealedFiles: null);

        var notice = KeyCopyConcerns.Notice(objects with { Description = objects.Description! with { IsAdopted = isAdopted } });

        Assert.Equal(isAdopted ? null : "keys", notice?.Name);
    }

    [Theory]
    [InlineData(true, null, true), InlineData(false, null, true), InlineData(true, Sealed, false)]
    public void Cluster_whose_keys_no_backup_has_is_not_called_well(bool isAdopted, string? sealedFiles, bool lacksKeys)
    {
        var objects = Objects("prod", sealedFiles);

        var report = StatusReport.Of(objects with { Description = objects.Description! with { IsAdopted = isAdopted } }, SampleCluster.Now);

        var withBackup = report with { EtcdBackups = [], Operator = report.Operator with { State = OperatorPresence.Absent } };
        Assert.Equal(lacksKeys, withBackup.Reservation?.Contains("cluster's keys", StringComparison.Ordinal) == true);
    }

    [Fact]
    public void Machine_that_came_after_the_kit_is_a_concern()
    {
        var objects = Objects("prod", Sealed);
        var added = Objects("prod", sealedFiles: null).Hosts.Items[0] with { Metadata = new() { Name = "c1" } };
        var cluster = objects.Description! with { Controllers = [.. objects.Description!.Controllers, new("c1", "10.0.0.11")] };

        var concern = Concern(objects with { Description = cluster, Hosts = new([.. objects.Hosts.Items, added]) });

        Assert.Contains("units of c1.", concern!.Problem, StringComparison.Ordinal);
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

    private static bool IsOfKit(Concern concern) => concern.Reason == ConcernReasons.Kit;

    private static Concern? Concern(ClusterObjects objects) =>
        StatusReport.Of(objects, SampleCluster.Now).Concerns.SingleOrDefault(IsOfKit);

    private static ClusterObjects Objects(string prefix, string? sealedFiles, string backupStatus = "")
    {
        var copy = sealedFiles is null ? "null" : $"{{ {sealedFiles} }}";
        var machine = new RecordedMachine("c0", "10.0.0.10");
        var text = $$"""
            kind: EtcdBackup
            metadata: {name: b}
            spec: {schedule: '@daily', store: {s3: {bucket: backups, prefix: '{{prefix}}'} } }
            status: { {{backupStatus}} }
            ---
            kind: Host
            metadata: {name: c0}
            status: {role: Controller, reportedAt: 2026-12-23T08:59:30Z, sealedFiles: {{copy}} }
            """;
        return SampleCluster.Read(text).Objects with
        {
            Description = new() { Balancer = machine, Controllers = [machine], Network = new("", "", null), IsAdopted = true },
        };
    }
}
