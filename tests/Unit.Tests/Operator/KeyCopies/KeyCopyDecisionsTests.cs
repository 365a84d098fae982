using Daytwo.AgentApi.Keys;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.KeyCopies;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Operator.KeyCopies;

public sealed class KeyCopyDecisionsTests
{
    private static readonly DateTimeOffset Now = new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly EtcdBackup Backup = new() { Metadata = new ObjectMeta { Name = "prod", Generation = 2 } };
    private static readonly HostKeyCopy Old = Copy("old", minutesAgo: 60);
    private static readonly HostKeyCopy New = Copy("new", minutesAgo: 2);

    [Fact]
    public void Copy_of_the_machine_whose_keys_changed_last_is_stored()
    {
        var decision = Decide(Seen(Old, New, Old) with { Stored = Stored(Old) });

        Assert.Equal(New.Sealed, decision.Effect?.Text);
        Assert.Equal("old", decision.Status.Contents);
    }

    [Fact]
    public void Copy_of_any_machine_with_the_same_keys_is_enough()
    {
        var decision = Decide(Seen(New, Copy("new", minutesAgo: 1)) with { Stored = Stored(New) });

        Assert.Equal(new StoredKeys { ObservedGeneration = 2, File = "a.json", SealedAt = New.SealedAt, Contents = "new" }, decision.Status);
        Assert.Null(decision.Effect);
    }

    /// <summary>It was off when the recovery key was replaced, and the old one may be lost or stolen.</summary>
    [Fact]
    public void Copy_for_an_earlier_recovery_key_is_not_stored_although_it_is_newer() => Assert.Equal(
        Old.Sealed, Decide(Seen(Old, New with { RecoveryKeySetAt = Now.AddDays(-99) })).Effect?.Text);

    [Theory]
    [InlineData("")]
    [InlineData("{}")]
    [InlineData("one byte changed")]
    public void Stored_copy_that_no_machine_has_made_is_not_believed(string text)
    {
        var changed = text == "one byte changed" ? New.Sealed!.Replace("AQ==", "Ag==", StringComparison.Ordinal) : text;

        var decision = Decide(Seen(New) with { Stored = new StoredCopy("a.json", changed) });

        Assert.Equal((New.Sealed, null), (decision.Effect?.Text, decision.Status.Contents));
    }

    [Fact]
    public void Copy_of_another_cluster_stays_the_newest()
    {
        var decision = Decide(Seen(New) with { Stored = Stored(Copy("theirs", 5, cluster: "test")) });

        Assert.Null(decision.Effect);
        Assert.Equal("a.json has the keys of the cluster 'test': give each cluster a prefix of its own", decision.Status.Problem);
    }

    /// <summary>Two clusters of one name would otherwise fill the store.</summary>
    [Theory]
    [InlineData(59, false)]
    [InlineData(61, true)]
    public void Same_copy_is_stored_at_most_once_an_hour(int minutesAgo, bool isStored)
    {
        var decision = Decide(Seen(New) with { Stored = Stored(Old), LastSave = new SavedCopy(New.Sealed!, Now.AddMinutes(-minutesAgo)) });

        Assert.Equal((isStored, isStored), (decision.Effect is not null, decision.Status.Problem is null));
    }

    [Fact]
    public void Refused_write_is_reported_and_tried_again()
    {
        var decision = Decide(Seen(New) with { LastSave = new SavedCopy(New.Sealed!, Now, "denied") });

        Assert.Equal((New.Sealed, "denied"), (decision.Effect?.Text, decision.Status.Problem));
    }

    [Theory]
    [InlineData(2, "new")]
    [InlineData(1, null)]
    public void Store_that_cannot_be_read_is_not_empty(long observed, string? contents)
    {
        var backup = Backup with { Status = new EtcdBackupStatus { Keys = new StoredKeys { ObservedGeneration = observed, Contents = "new" } } };

        var decision = Decide(Seen(New) with { Backup = backup, ReadFault = "denied" });

        Assert.Equal((null, "denied", contents), (decision.Effect, decision.Status.Problem, decision.Status.Contents));
    }

    [Fact]
    public void Copy_from_an_earlier_release_is_reported_with_its_date()
    {
        var decision = Decide(new KeyCopySeen(Backup, [new Host()]) { Stored = Stored(Old) });

        Assert.Equal((null, Old.SealedAt, null), (decision.Effect, decision.Status.SealedAt, decision.Status.Contents));
    }

    private static Decision<StoredKeys, SaveCopy> Decide(KeyCopySeen seen) => KeyCopyDecisions.Decide(seen, Now);

    private static KeyCopySeen Seen(params HostKeyCopy[] copies) =>
        new(Backup, [.. copies.Select(copy => new Host { Status = new HostStatus { KeyCopy = copy } })]);

    private static StoredCopy Stored(HostKeyCopy copy) => new("a.json", copy.Sealed!);

    private static HostKeyCopy Copy(string contents, int minutesAgo, string cluster = "prod")
    {
        var time = Now.AddMinutes(-minutesAgo);
        var backup = new KeyBackup { Cluster = cluster, CreatedAt = time, Identity = "", RecoveryKey = "", Keys = new SealedKeys([], [1], []) };
        return new HostKeyCopy { Sealed = backup.ToJson(), Contents = contents, SealedAt = time, RecoveryKeySetAt = Now.AddDays(-9) };
    }
}
