using System.Text.Json.Nodes;
using Daytwo.Objects.Comparison;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class ExistingObjectTests
{
    private const string Labelled = " | metadata: {labels: {a: b}}";
    private const string Account = "ServiceAccount default";
    private const string Record = "Secret sh.helm.release.v1.web.v1 | metadata: {uid: same, labels: {status: ";

    [Theory]
    [InlineData("Secret a", "Secret a", null, true)]
    [InlineData("Secret a", "Secret copy/a", "copy", true)]
    [InlineData("ClusterRole a", "ClusterRole a", null, true)]
    [InlineData("ClusterRole a", "ClusterRole a", "copy", false)]
    [InlineData("Namespace shop", "Namespace shop", null, false)]
    public void Overwriting_spares_namespaces_and_for_a_copy_all_that_is_of_the_cluster(string saved, string live, string? into, bool may)
    {
        var request = Request(saved + Labelled) with { Into = into };

        var (kept, asked) = (Step(request, live), Step(request with { Overwrite = true }, live));

        Assert.Equal((RecoveryAction.Keep, may ? RecoveryAction.Replace : RecoveryAction.Keep), (kept.Action, asked.Action));
        Assert.False(asked.ReplacesNew);
        Assert.Equal(may, kept.Notes[0].Contains("--overwrite", StringComparison.Ordinal));
        Assert.Equal(may && into is not null, kept.Notes[0].Contains("shop", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Object_that_differs_only_as_planned_is_kept_without_advice(bool overwrite)
    {
        var step = Step(Request("Pod a | spec: {nodeName: w1}") with { Overwrite = overwrite }, "Pod a | spec: {nodeName: w2}");

        Assert.Equal(RecoveryAction.Keep, step.Action);
        Assert.EndsWith("spec.nodeName", Assert.Single(step.Notes), StringComparison.Ordinal);
        Assert.True(Assert.Single(step.Announced).Covers(new FieldChange("any.field", null, null)));
    }

    [Theory]
    [InlineData("{}", "{}", 1)]
    [InlineData("{volumeName: pv-1}", "{volumeName: pv-2}", 2)]
    public void Claim_that_is_kept_has_a_note_on_its_volume_only_if_that_differs(string saved, string live, int notes)
    {
        var step = Step(Request($"PersistentVolumeClaim a{Labelled}, spec: {saved}"), "PersistentVolumeClaim a | spec: " + live);

        Assert.Equal((RecoveryAction.Keep, notes), (step.Action, step.Notes.Count));
    }

    [Theory]
    [InlineData(Account, false, RecoveryAction.Replace, true)]
    [InlineData(Account, true, RecoveryAction.Replace, false)]
    [InlineData(Account + " | metadata: {uid: default}", false, RecoveryAction.Keep, false)]
    [InlineData(Account + " | automountServiceAccountToken: false", false, RecoveryAction.Keep, false)]
    [InlineData(Account + Labelled, false, RecoveryAction.Keep, false)]
    [InlineData(Account + " | metadata: {annotations: {a: b}}", false, RecoveryAction.Keep, false)]
    [InlineData(Account + " | metadata: {finalizers: [a]}", false, RecoveryAction.Keep, false)]
    [InlineData(Account + " for Secret b", false, RecoveryAction.Keep, false)]
    [InlineData("", false, RecoveryAction.Create, true)]
    public void Default_account_is_replaced_unasked_only_while_new_and_untouched(
        string live, bool overwrite, RecoveryAction action, bool onlyUntouched)
    {
        var step = Step(Request(Account + " | imagePullSecrets: [{name: a}]") with { Overwrite = overwrite }, live);

        Assert.Equal((action, onlyUntouched), (step.Action, step.ReplacesNew));
    }

    [Theory]
    [InlineData("ServiceAccount web")]
    [InlineData("Secret default")]
    [InlineData("example.com/v1/ServiceAccount default")]
    public void No_other_object_is_the_default_account(string saved) => Assert.False(DefaultAccount.Is(Key(saved)));

    [Theory]
    [InlineData("deployed", "uninstalling", RecoveryAction.Replace)]
    [InlineData("deployed", "superseded", RecoveryAction.Keep)]
    [InlineData("uninstalling", "uninstalled", RecoveryAction.Keep)]
    public void Record_is_reset_unasked_only_from_an_uninstall(string saved, string live, RecoveryAction expected) =>
        Assert.Equal(expected, Step(Request(Record + saved + "}}"), Record + live + "}}").Action);

    [Theory]
    [InlineData("Secret a | immutable: true", ", metadata: {labels: {a: b}}", RecoveryAction.Replace)]
    [InlineData("Secret a | immutable: true", ", metadata: {labels: {a: b}}, data: {a: b}", RecoveryAction.Impossible)]
    [InlineData("Secret a | immutable: false", ", data: {a: b}", RecoveryAction.Replace)]
    [InlineData("Coupon a | immutable: true", ", type: other", RecoveryAction.Replace)]
    public void Only_the_content_of_an_immutable_secret_cannot_be_overwritten(string live, string more, RecoveryAction expected) =>
        Assert.Equal(expected, Step(Request(live + more) with { Overwrite = true }, live).Action);

    [Theory]
    [InlineData("{a: x, b: x, c: x}", "data.a, data.b, data.c$")]
    [InlineData("{a: x, b: x, c: x, d: x, e: x}", @"data.a, data.b, data.c\D+ 2 ")]
    public void Note_names_three_fields_and_counts_the_rest(string data, string pattern) =>
        Assert.Matches(pattern, Step(Request("ConfigMap a | data: " + data) with { Overwrite = true }, "ConfigMap a").Notes[0]);

    [Theory]
    [InlineData("Secret a for Node w1", "Secret a", RecoveryAction.Finish)]
    [InlineData("Secret a for Node w1", "Secret a | metadata: {uid: a}", RecoveryAction.Keep)]
    [InlineData("Secret a for Node w1", "Secret a | metadata: {managedFields: [{manager: helm}]}", RecoveryAction.Keep)]
    [InlineData("Secret a for Node w1", "Secret a for Node w1", RecoveryAction.Keep)]
    [InlineData("Secret a for Node gone", "Secret a", RecoveryAction.Keep)]
    [InlineData("Secret a", "Secret a | " + Unfinished, RecoveryAction.Finish)]
    public void Object_is_finished_only_if_a_recovery_began_it(string saved, string live, RecoveryAction expected) =>
        Assert.Equal(expected, Step(Request(saved), live, "Node w1").Action);

    [Fact]
    public void Finishing_announces_what_has_changed_since_but_not_the_owners_that_it_writes()
    {
        var step = Step(Request("ConfigMap a for Node w1 | data: {a: old}"), "ConfigMap a | data: {a: now}, " + Unfinished, "Node w1");

        Assert.Equal((RecoveryAction.Finish, "data.a"), (step.Action, Fields(step.Announced)));
    }

    [Fact]
    public void Object_whose_content_is_not_known_is_kept_and_its_uid_noted()
    {
        var live = Cluster("Secret a") with { Contents = new Dictionary<ObjectKey, JsonObject>() };

        var plan = RecoveryPlanner.Plan(Request("Secret a" + Labelled) with { Overwrite = true }, live);

        Assert.Equal((RecoveryAction.Keep, "new-a"), (plan.Steps[0].Action, plan.Uids["a"]));
    }

    [Theory]
    [InlineData("Secret a", false, RecoveryAction.Keep)]
    [InlineData("Secret a", true, RecoveryAction.Impossible)]
    [InlineData("Secret a | " + Deleting, false, RecoveryAction.Impossible)]
    public void Object_that_cannot_be_decrypted_is_no_obstacle_if_it_stays(string live, bool overwrite, RecoveryAction expected)
    {
        var request = new RecoveryRequest([Stored("Secret a") with { Json = null, Obstacle = "key1" }]) { Overwrite = overwrite };

        var step = Step(request, live);

        Assert.Equal(expected, step.Action);
        AssertNote("key1", step.Notes);
    }

    [Theory]
    [InlineData(true, "Secret a")]
    [InlineData(false, "Secret a", "Secret b")]
    public void Plan_is_empty_only_if_no_step_writes(bool isEmpty, params string[] saved) =>
        Assert.Equal(isEmpty, RecoveryPlanner.Plan(Request(saved), Cluster("Secret a")).IsEmpty);
}
