using Daytwo.Backup.Ownership;
using static Daytwo.Unit.Tests.Backup.Pruning.Sketch;

namespace Daytwo.Unit.Tests.Backup.Pruning;

/// <summary>Rows have the store, and what the EtcdBackup prod@here knows. It is minute 1000, and etcd is at revision 1000.</summary>
public sealed class SuccessionTests
{
    [Theory]
    [InlineData("g1, g2", "of=g1", "g1"), InlineData("g1 began=10, g2 beef, s10", "", "g1")]
    [InlineData("g1, g3 beef, g4 prod@there", "of=g1 dead", "4 after g1")]
    [InlineData("g1, s5 of=g1, s10 of=g1", "rev=9", "2 after g1")]
    [InlineData("g1, s9 of=g1, s10 of=g1 key=old, s11 of=g0, s12 of=g1 beef", "rev=9", "g1")]
    [InlineData("g1, s10 of=g1", "known=s10 rev=900000009", "g1")]
    [InlineData("g1, s10 of=g1", "known=s10 rev=900000010", "2 after g1")]
    [InlineData("g1, s10", "known=s10 rev=900000010", "g1"), InlineData("g1 epoch=2", "resumed=2 reported=3", "g1")]
    [InlineData("g1 epoch=2", "resumed=3", "2 after g1"), InlineData("g1 take=old@far", "take=old@there", "2 after g1")]
    [InlineData("g1 take=old@there, g2 of=g1", "take=old@there", "g2"), InlineData("g1 beef began=10, s10, s20 beef", "", "0 after none")]
    [InlineData("g1 beef began=9, s10 no-cluster", "", "0 after none")]
    [InlineData("g1 beef began=9, s10, s1 other@here, s2 dead", "", "2 after none")]
    [InlineData("g1 beef began=10, s10", "of=g1", "2 after g1")]
    [InlineData("g1 beef began=10, s10", "take=old@there", "2 after none")]
    public void Generation_continues_until_a_restore_or_take_over_and_never_outranks_its_clone(string store, string backup, string result)
    {
        var choice = Decide(store, backup);
        var begun = (choice as GenerationChoice.Begins)?.Record;
        Assert.Equal(result, (choice as GenerationChoice.Continues)?.Generation.Id ?? $"{begun!.Number} after {begun.Parent ?? "none"}");
    }

    [Theory]
    [InlineData("s10 beef, s20, s30 beef once@here", "", "")]
    [InlineData("s10 beef prod@object, s20 damaged, s30 once@here", "", "s10 s20 s30")]
    [InlineData("s10, s20, s21 at=20, s30, s40 beef", "beef known=s99,s20,s10", "s20 s21 s30 s40")]
    [InlineData("s1 a@here, s2, s3 a@here at=2, s4 a@there, s5 a@here of=g7, s6 a@here no-cluster", "beef known=s2", "s2 s3")]
    [InlineData("g1, s10 rev=2000, s20 rev=1000, s30", "resumed=1 known=s30", "s10 s30")]
    [InlineData("g1, s10 rev=0, s20 rev=1, s30", "resumed=1 known=s30 rev=900000000", "s10 s30")]
    [InlineData("g1, s10, s20, s30 other@there", "resumed=1 known=s30", "s20 s30")]
    [InlineData("g1 took=old@there, s5, s10, s20 old@there, s30 beef", "of=g1 beef known=s30", "s10 s20 s30")]
    [InlineData("g1, s10 a@far, s20 a@far, s30 a@far damaged, s40 b@far, s50", "take=a@far,b@far", "s20 s40")]
    public void New_generation_pins_the_ways_back(string store, string backup, string pinned) =>
        Assert.Equal(pinned, Names(Begin(store, backup).Kept));

    [Theory]
    [InlineData("g1 prod@there took=prod@object", "", "")]
    [InlineData("g1 prod@there took=prod@object, s10 beef", "", "prod@object")]
    [InlineData("g1 took=b@far", "beef take=z@far,a@far,etcd:cafe", "a@far b@far prod@object z@far")]
    [InlineData("g1 unsigned took=a@far,b@far", "beef took=b@far,c@far", "b@far prod@object")]
    [InlineData("s10 prod@a no-cluster, s9 prod@b no-cluster, s11 prod@c, s12 other@d no-cluster", "created=10", "prod@a prod@object")]
    [InlineData("s1 prod@a no-cluster key=k, s2 prod@b no-cluster beef, s3 prod@c no-cluster, g1 x@y took=prod@c", "", "prod@object")]
    public void New_generation_takes_over_only_what_is_proven_or_asked_for(string store, string backup, string owners) =>
        Assert.Equal(owners, string.Join(' ', Begin(store, backup).Record.TakenOver));

    [Theory]
    [InlineData("s10, s1500 other@here, c5-1200 other@here", "reported=2 resumed=1", 1000)]
    [InlineData("s1500, c5-1200", "reported=1 resumed=2", 1500), InlineData("c5-1200", "reported=2 take=old@there", 1200)]
    public void New_generation_begins_after_all_that_it_inherits_and_after_the_last_restore(string store, string backup, int minute) =>
        Assert.Equal((At(minute), 2), (Begin(store, backup).Record.BeganAt, Begin(store, backup).Record.RestoreEpoch));

    [Theory]
    [InlineData("s1 prod@there, s2 prod@there, s3 a@far, s4 other@here, s5", "a@far prod@there")]
    [InlineData("s1 prod@older no-cluster, s2 other@older no-cluster, s3 prod@object no-cluster", "prod@older")]
    [InlineData("g1 took=a@far, g3 x@here took=b@far, g4 x@there took=c@far, s1 a@far, s2 b@far, s3 c@far", "a@far c@far")]
    public void Store_is_shared_with_owners_that_no_backup_of_this_cluster_has(string store, string others) =>
        Assert.Equal(others, string.Join(' ', Succession.OtherClusters(Store(store), "prod@here", ClaimIn(Store(store)))));

    private static GenerationChoice.Begins Begin(string store, string backup) => (GenerationChoice.Begins)Decide(store, backup);

    private static GenerationChoice Decide(string store, string backup)
    {
        var own = new Sketch(backup);
        var claimant = new Claimant("prod@here", "prod@object", At(own.Number("created") ?? 0), own.Etcd, own.Number("rev") ?? 1000);
        claimant = claimant with { Generation = own.Text("of"), TakenOver = own.List("took"), KnownSnapshots = own.List("known") };
        claimant = claimant with { ReportedEpoch = own.Number("reported") ?? 0, ResumedEpoch = own.Number("resumed") ?? 0 };
        return Succession.Decide(Store(store), claimant with { TakeOver = own.Text("take") is { } text ? new(text) : null }, At(1000));
    }
}
