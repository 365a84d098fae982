using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;
using static Daytwo.Unit.Tests.Operator.EtcdBackups.Decisions.Situation;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Decisions;

/// <summary>How a snapshot is named, and what the status and its EtcdSnapshot say of it.</summary>
public sealed class SnapshotRecordTests
{
    private static readonly StoredSnapshot Copy = Of("stored=last@09:00").Store.Content!.Snapshots[0];

    [Theory, InlineData("bc", "bc"), InlineData("bcd", "bc"), InlineData("b-d", "b"), InlineData("b.d", "b"), InlineData("--d", "")]
    public void Id_has_at_most_100_characters_of_the_name_and_stays_a_valid_name(string end, string kept)
    {
        var start = new string('a', 98);

        Assert.Equal($"{start}{kept}-4a49acf8", RunId.Of(new() { Name = start + end, Uid = "uid-1" }, null, null));
    }

    [Fact]
    public void Id_has_the_time_in_UTC_and_differs_between_objects_and_generations()
    {
        var (meta, at) = (Of("").Object.Metadata, Time("09:00").ToOffset(TimeSpan.FromHours(2)));
        string[] ids = [RunId.Of(meta, "1-first", at), RunId.Of(meta, "2-a", at), RunId.Of(meta, "2-b", at)];

        Assert.All(ids, id => Assert.StartsWith("nightly-20260501-0900-", id, StringComparison.Ordinal));
        Assert.Distinct([.. ids, RunId.Of(meta with { Uid = "uid-2" }, "1-first", at)]);
        Assert.Equal(ids[0], RunId.Of(meta, null, at));
    }

    [Theory, InlineData("s3://b/etcd"), InlineData("s3://b/etcd/"), InlineData("s3://b/etcd at https://store.example")]
    public void EtcdSnapshot_shows_sizes_for_people_and_the_place_of_its_copy(string address)
    {
        var status = SnapshotStatus.Of(Copy, address, null, Time("09:10"));

        Assert.Equal(("4.00 KiB", "1.00 KiB", "s3://b/etcd/snapshots/last"), (status.DatabaseSize, status.StoredSize, status.Location));
    }

    [Fact]
    public void Corrected_EtcdSnapshot_keeps_the_time_of_its_conditions_and_invents_no_size()
    {
        var existing = Of("mirror=metadata.generation@3").Snapshots[0];

        var status = SnapshotStatus.Of(Copy with { Facts = new() }, "s3://b", existing, Time("09:10"));

        Assert.Equal((3, null, null), (status.ObservedGeneration, status.DatabaseSize, status.StoredSize));
        Assert.All(status.Conditions!, one => Assert.Equal((3, Time("09:00")), (one.ObservedGeneration, one.LastTransitionTime)));
    }

    [Theory, InlineData("Damaged", "a", true), InlineData("foreign", "nightly.a", false)]
    public void EtcdSnapshot_tells_whose_its_copy_is_and_how_healthy(string trait, string name, bool isOwn)
    {
        var seen = Of($"stored=a@09:00/{trait}");

        var read = SnapshotStatus.Read(seen.Snapshots[0]);

        Assert.Equal((name, "a", isOwn), (seen.Snapshots[0].Metadata.Name, read.Id, read.IsOwn));
        Assert.Equal(seen.Store.Content!.Snapshots[0].Health, read.Health);
    }

    [Fact]
    public void EtcdSnapshot_without_a_copy_is_deleted_only_as_it_was_seen()
    {
        var seen = Of("mirrored=last@09:00,gone@09:05 mirror=metadata.uid@u mirror=metadata.resourceVersion@v");

        Assert.Equal(new Effect.DeleteSnapshot("gone", new Precondition("u", "v")), EtcdBackupDecisions.Decide(seen, Time("09:10")).Effect);
    }

    [Fact]
    public void Last_success_has_the_facts_of_the_copy_and_ends_a_series_of_failures()
    {
        var facts = Copy.Facts with { VerifiedAt = Time("09:02"), TotalKeys = 7, Member = "m0" };
        var copy = Copy with { Facts = facts, CompletedAt = Time("09:01") };

        var status = After(new(copy, TimeSpan.FromSeconds(9)) { Sha256 = "ab" });

        var last = status.LastSuccess!;
        Assert.Equal(("run", "last", "ab", "m0"), (last.Id, last.Snapshot, last.Sha256, last.Member));
        Assert.Equal((Time("09:00"), Time("09:01"), Time("09:02")), (last.StartedAt, last.CompletedAt, last.VerifiedAt));
        Assert.Equal((1000, 7, 4096, 1024), (last.Revision, last.TotalKeys, last.DatabaseBytes, last.StoredBytes));
        Assert.Equal((Time("09:05"), Time("09:10")), (status.LastRun!.StartedAt, status.LastRun.CompletedAt));
        Assert.Equal(0, status.ConsecutiveFailures);
    }

    [Theory]
    [InlineData("full", "Ignored", "EtcdNoSpace", "full.*objectLock"), InlineData(null, "Unknown", "BackupSucceeded", "s3:GetBucket")]
    public void Good_run_has_its_worst_concern_as_reason_and_tells_of_all(string? concern, string locks, string reason, string named)
    {
        var run = After(new(Copy, default, concern) { Lock = Enum.Parse<SnapshotLock>(locks) }).LastRun!;

        Assert.Equal(reason, run.Reason);
        Assert.Matches(named, run.Message);
    }

    [Theory, InlineData("Verified", true), InlineData("Unknown", false)]
    public void Only_a_copy_that_was_read_back_is_called_verified(string health, bool isVerified) => Assert.Equal(
        isVerified,
        After(new(Of($"stored=last@09:00/{health}").Store.Content!.Snapshots[0], default))
            .LastRun!.Message!.Contains("verified", StringComparison.Ordinal));

    private static Daytwo.Crds.Backups.Status.EtcdBackupStatus After(RunOutcome.Succeeded outcome)
    {
        var seen = Of("attempt=1 running consecutiveFailures=3");
        return EtcdBackupDecisions.Decide(seen with { Run = seen.Run! with { Outcome = outcome } }, Time("09:10:00.9")).Status;
    }
}
