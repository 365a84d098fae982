using Daytwo.Objects.Layout;
using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class ClaimedVolumeTests
{
    private const string Claim = "PersistentVolumeClaim data | ", Volume = "PersistentVolume pv-1 | ";
    private const string Named = "spec: {volumeName: pv-1}";
    private const string Bound = Named + ", status: {phase: Bound}", Pending = Named + ", status: {phase: Pending}";
    private const string Reserved = Volume + "spec: {claimRef: {namespace: shop, name: data, uid: data}}";

    [Theory]
    [InlineData(Bound, Volume, true)]
    [InlineData(Pending, Volume, true)]
    [InlineData(Bound, Reserved, true)]
    [InlineData(Bound, Volume + Deleting, false)]
    [InlineData(Pending, Volume + Deleting, false)]
    [InlineData(Bound, Volume + "spec: {claimRef: {namespace: shop, name: other}}", false)]
    [InlineData(Bound, Volume + "spec: {claimRef: {namespace: blog, name: data}}", false)]
    [InlineData(Bound, "", false)]
    [InlineData(Named, "", false)]
    public void Claim_gets_its_volume_only_if_that_stays_and_is_not_of_another(string claim, string volume, bool getsIt)
    {
        var step = Step(Request(Claim + claim), volume);

        Assert.Equal(getsIt ? "pv-1" : null, step.PromisedVolume);
        AssertJson(getsIt ? "{volumeName: pv-1}" : "{}", step.Body!["spec"]);
        Assert.Equal(getsIt ? "" : "spec.volumeName", Fields(step.Announced));
        AssertNote("pv-1", step.Notes);
    }

    [Theory]
    [InlineData(Pending)]
    [InlineData(Named + ", status: {}")]
    public void Claim_that_waited_for_a_volume_goes_on_waiting(string claim)
    {
        var step = Step(Request(Claim + claim));

        Assert.Null(step.PromisedVolume);
        AssertJson("{volumeName: pv-1}", step.Body!["spec"]);
    }

    [Theory]
    [InlineData("fast", Named, "")]
    [InlineData(null, Named, null)]
    [InlineData("fast", "spec: {volumeName: pv-1, storageClassName: slow}", "slow")]
    [InlineData("fast", Named + ", metadata: {annotations: {volume.beta.kubernetes.io/storage-class: slow}}", null)]
    public void Claim_without_a_class_is_kept_from_a_default_that_came_since(string? defaultClass, string claim, string? expected)
    {
        var step = Step(Request(Claim + claim), Cluster(Volume) with { DefaultClass = defaultClass });

        Assert.Equal(expected, (string?)At(step.Body, "spec.storageClassName"));
    }

    [Theory]
    [InlineData("{dataSource: {name: seed}}", "seed")]
    [InlineData("{dataSourceRef: {name: seed}}", "seed")]
    [InlineData("{dataSource: {name: short}, dataSourceRef: {name: seed}}", "seed")]
    [InlineData("{}", null)]
    public void New_volume_is_not_filled_from_the_old_source(string spec, string? named)
    {
        var draft = Draft(Claim + "spec: " + spec);

        ClaimedVolume.DropSource(draft);

        AssertJson("{}", draft.Spec);
        AssertNote(named, draft.Notes);
        Assert.Equal(named is null ? "" : "spec.dataSource spec.dataSourceRef", Fields(draft.Announced));
    }

    [Theory]
    [InlineData("{uid: old}", null, false)]
    [InlineData("{uid: old, resourceVersion: '5'}", null, true)]
    [InlineData("{uid: old}", Claim, false)]
    [InlineData("{uid: new-data}", Claim, null)]
    [InlineData("{name: data}", Claim, null)]
    [InlineData("{name: data}", null, null)]
    public void Volume_is_released_only_from_a_deleted_claim(string reference, string? exists, bool? withVersion) => Assert.Equal(
        withVersion is { } has ? new VolumeRelease("pv-1", "old", has) : null,
        ClaimedVolume.Release(Live(Volume + $"spec: {{claimRef: {reference}}}"), exists is null ? null : Live(exists)));

    [Theory]
    [InlineData(Bound, Pending, Reserved, true)]
    [InlineData(Bound, Bound, Reserved, false)]
    [InlineData(Pending, Pending, Reserved, false)]
    [InlineData(Bound, "spec: {}, status: {phase: Pending}", Reserved, false)]
    [InlineData("spec: {}", Bound, Reserved, false)]
    [InlineData(Bound, Pending, "", false)]
    [InlineData(Bound, Pending, Volume + "spec: {claimRef: {namespace: shop, name: other}}", false)]
    public void Claim_that_exists_is_promised_only_the_volume_that_it_waits_for(string saved, string exists, string volume, bool promised)
    {
        var draft = Draft(Claim + saved);

        var found = ClaimedVolume.Continue(draft, Live(Claim + exists), 7, Cluster(volume));

        Assert.Equal(promised, found is not null);
        Assert.Empty(draft.Notes);
    }

    [Theory]
    [InlineData(Reserved, "--at 41")]
    [InlineData("", "LOST")]
    public void Claim_with_another_volume_keeps_it_and_learns_where_its_data_is(string volume, string advice)
    {
        var request = Request(Claim + Bound) with { Moments = new Dictionary<ObjectKey, long> { [Key(Claim)] = 41 }, Overwrite = true };

        var plan = RecoveryPlanner.Plan(request, Cluster(Claim + "spec: {volumeName: pv-2}, status: {phase: Pending}", volume));

        Assert.Empty(plan.Releases);
        Assert.Equal(RecoveryAction.Keep, plan.Steps[0].Action);
        AssertNote(advice, plan.Steps[0].Notes.Skip(1));
    }

    [Theory]
    [InlineData("{}", false)]
    [InlineData("{dataSource: {name: seed}}", true)]
    [InlineData("{dataSourceRef: {name: seed}}", true)]
    public void Claim_that_exists_without_a_source_gets_none(string spec, bool stays)
    {
        var draft = Draft(Claim + "spec: {dataSource: {name: seed}}");

        ClaimedVolume.Continue(draft, Live(Claim + "spec: " + spec), 7, Cluster());

        Assert.Equal(stays, draft.Spec!.ContainsKey("dataSource"));
    }

    [Fact]
    public void Claim_that_exists_keeps_the_annotations_of_its_own_binding()
    {
        var draft = Draft(Claim + "metadata: {annotations: {volume.kubernetes.io/selected-node: w1, team: a}}");
        var exists = Live(Claim + "metadata: {annotations: {pv.kubernetes.io/bind-completed: done, team: b}}");

        ClaimedVolume.Continue(draft, exists, 7, Cluster());

        AssertJson("{pv.kubernetes.io/bind-completed: done, team: a}", draft.Metadata!["annotations"]);
    }
}
