using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Operator.CertRotations;
using Daytwo.Operator.Hosts;
using static Daytwo.Crds.Rotations.AuthorityPhase;
using static Daytwo.Unit.Tests.Operator.CertRotations.KeyScenes;
using static Daytwo.Unit.Tests.Operator.CertRotations.RotationScenes;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

/// <summary>How the replacement of a key begins, turns back and ends.</summary>
public sealed class KeyCourseTests
{
    [Theory]
    [InlineData(Switched, Switched + " copy:fresh", Overlapping, "Signing c0 Use old")]
    [InlineData(Both + " jwks:j", Switched + " jwks:j", Signing, "Signing c1 Use old")]
    [InlineData(Both, Both + " copy:fresh", Overlapping, "Distrusting c0 Drop new 7")]
    [InlineData(Old, Prepared, Preparing, "Distrusting c1 Drop new 7"), InlineData(Old, Old + " etcd:Leader", Overlapping, "Complete")]
    public void Undo_uses_the_old_key_everywhere_and_then_drops_the_new_one(string first, string second, AuthorityPhase phase, string step)
    {
        var decision = Scene(AtRest with { Undo = true }, phase, Ripe, Member("c0", first), Member("c1", second)).Decide();

        Assert.Equal((step, true), (Step(decision), decision.Status.Key!.Undone));
        // What was rewritten with the new key has to be rewritten again.
        Assert.Equal(step.StartsWith("Signing", StringComparison.Ordinal), decision.Status.Key.Rewrite is null);
    }

    [Theory]
    [InlineData(null, true, Switched, "Distrusting c0 Drop old 7"), InlineData(true, false, Both, "Distrusting c0 Drop new 7")]
    public void Direction_is_fixed_once_a_key_is_being_dropped(bool? wasUndone, bool undo, string state, string step)
    {
        var decision = Scene(AtRest with { Undo = undo }, Distrusting, Ripe with { Undone = wasUndone }, Member("c0", state)).Decide();

        Assert.Equal((step, wasUndone), (Step(decision), decision.Status.Key!.Undone));
    }

    [Theory]
    [InlineData(null, Old, Old, "Preparing c0 Prepare c1", null), InlineData(null, Old, Prepared, "Preparing c1 Prepare c0", "new")]
    [InlineData(null, Switched + " was:old", Both + " was:old", "Signing c1 Use new", "new")]
    [InlineData(Preparing, Old, Old, "Preparing c0 Prepare c1", null), InlineData(Preparing, Old, Old + " trusts:new", "Preparing", "new")]
    public void New_key_is_made_only_if_no_machine_knows_one(AuthorityPhase? phase, string first, string second, string step, string? next)
    {
        Host[] hosts = [Member("c0", first), Member("c1", second)];

        var decision = (phase is null ? Seen(AtRest, new(), hosts) : Scene(AtRest, phase.Value, new(), hosts)).Decide();

        Assert.Equal((step, "old", next), (Step(decision), decision.Status.Authority!.Previous, decision.Status.Authority.Signer));
    }

    [Theory]
    [InlineData(Old, null, "Preparing c1 Receive", "c1 c2"), InlineData(Prepared, null, "Trusting c0 Trust new", "")]
    [InlineData(Old, HostTaskState.Succeeded, "Preparing", "c2"), InlineData(Old, HostTaskState.Failed, "Preparing", "")]
    public void Sealed_key_is_kept_until_its_machine_has_opened_it(string state, HostTaskState? task, string step, string kept)
    {
        var boxes = new Dictionary<string, string> { ["c1"] = "for c1", ["c2"] = "for c2" };
        var status = new CertRotationStatus { Authority = new() { Phase = Preparing, Previous = "old", Signer = "new", Sealed = boxes } };
        var seen = Seen(AtRest, status, Member("c0", Prepared), Member("c1", state), Member("c2", state));

        var decision = (seen with { Task = task is null ? null : TaskOf("c1", task.Value) }).Decide();

        Assert.Equal((step, kept), (Step(decision), Words([.. decision.Status.Authority!.Sealed?.Keys ?? []])));
        Assert.Equal(step == "Preparing c1 Receive" ? "for c1" : null, (decision.Effect as MachineEffect.Order)?.Spec.Key!.Sealed);
    }

    [Theory]
    [InlineData(Both, false, "Trusting", "j"), InlineData(Both, true, "Signing c0 Use new", null)]
    [InlineData(Prepared, false, "Trusting c1 Trust new", null), InlineData(Switched, false, "Trusting", "j")]
    public void Keys_are_offered_for_publishing_once_all_trust_the_new_one(string second, bool published, string step, string? jwks)
    {
        Host[] hosts = [Member("c0", Both + " jwks:j copy:fresh"), Member("c1", second)];

        var decision = Scene(Tokens with { Published = published }, Trusting, new(), hosts).Decide();

        Assert.Equal((step, jwks), (Step(decision), decision.Status.Key!.Jwks));
        Assert.StartsWith("Current", decision.Outcome(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Prepared, 3), InlineData(Both, 2), InlineData(Switched, 1), InlineData(New + " has:new", 0), InlineData(New, null)]
    public void Restarts_that_are_left_are_listed_with_the_controller_manager_only_for_tokens(string state, int? restarts)
    {
        var (secrets, tokens) = (Restarts(AtRest), Restarts(Tokens));

        Assert.Equal((restarts, restarts * 2), (secrets?.Count, tokens?.Count));
        Assert.All(secrets ?? [], restart => Assert.Contains("kube-apiserver.service", restart, StringComparison.Ordinal));
        Assert.DoesNotContain(tokens ?? [], restart => restart.Contains("kubelet", StringComparison.Ordinal));

        IReadOnlyList<string>? Restarts(CertRotationSpec spec) =>
            Scene(spec, Overlapping, Ripe, Member("c0", state)).Decide().Status.Authority!.Restarts;
    }

    [Theory]
    [InlineData(" has:new", "Distrusting c0 Drop identity 7", 0), InlineData("", "Complete", null)]
    public void Plain_text_stays_readable(string state, string step, int? restarts)
    {
        CertRotationStatus status = new() { Authority = new() { Phase = Distrusting, Previous = "identity", Signer = "new" }, Key = Ripe };

        var decision = Seen(AtRest, status, Member("c0", $"{New} trusts:identity{state}")).Decide();

        Assert.Equal((step, restarts), (Step(decision), decision.Status.Authority!.Restarts?.Count));
    }

    [Theory]
    [InlineData(null, null, "Renewing c0 Rewrite"), InlineData(5, null, "Renewing c0 Rewrite"), InlineData(0, null, "Overlapping")]
    [InlineData(0, 1, "Overlapping"), InlineData(0, 0, "Distrusting c0 Drop old"), InlineData(5, 0, "Renewing c0 Rewrite")]
    public void Old_key_goes_a_while_after_the_last_object_is_rewritten(int? left, int? secondsToDrop, string step)
    {
        var progress = new KeyProgress { Rewrite = new() { Left = left }, DropAt = Now + (secondsToDrop * TimeSpan.FromSeconds(1)) };

        var decision = Scene(AtRest, Renewing, progress, Member("c0", Switched), Member("c1", Switched)).Decide();

        Assert.Equal((step, left == 0, Now), (Step(decision), decision.Status.Key!.DropAt is not null, decision.Status.Key.SwitchedAt));
        Assert.Equal(left == 5, decision.Message().Split(' ').Contains("5"));
    }

    [Theory]
    [InlineData(HostTaskState.Succeeded, 0), InlineData(HostTaskState.Failed, 5), InlineData(HostTaskState.Running, 5)]
    public void Only_a_rewrite_that_succeeded_counts(HostTaskState state, int left)
    {
        var task = TaskOf("c0", state, new() { Key = new() { Step = KeyStep.Rewrite } });
        task = task with { Status = task.Status with { Rewrite = new() { Left = 0 } } };
        var seen = Scene(AtRest, Renewing, new() { Rewrite = new() { Left = 5 } }, Member("c0", Switched)) with { Task = task };

        Assert.Equal(left, seen.Decide().Status.Key!.Rewrite!.Left);
    }

    [Fact]
    public void Token_that_shows_up_after_the_first_drop_holds_nothing() =>
        Assert.Equal("Distrusting c0 Drop old 7", Step(Scene(Tokens, Distrusting, Ripe, Member("c0", Switched + " holder:old")).Decide()));

    [Theory]
    [InlineData("c1", "etcd:Follower", "", "Distrusting c1 Defragment"), InlineData("e0", "", "", "Distrusting")]
    [InlineData("c1", "etcd:Follower", "c1", "Distrusting c0 Defragment"), InlineData("w0", "", "c0", "Complete")]
    public void Every_member_is_defragmented_once_and_the_leader_last(string name, string state, string done, string step)
    {
        Host[] hosts = [Member("c0", New + " etcd:Leader"), Member(name, $"{New} {state}")];

        Assert.Equal(step, Step(Scene(AtRest, Distrusting, Ripe with { Defragmented = [done] }, hosts).Decide()));
        Assert.Equal("Complete", Step(Scene(Tokens, Distrusting, Ripe, hosts).Decide()));
    }

    [Theory]
    [InlineData(HostTaskState.Succeeded, true, "c1 c0"), InlineData(HostTaskState.Failed, true, "c1")]
    [InlineData(HostTaskState.Succeeded, false, "c1")]
    public void Only_a_defragmentation_that_succeeded_counts(HostTaskState state, bool defragments, string done)
    {
        var task = TaskOf("c0", state, new() { Defragment = defragments ? new() { MemberID = "c0" } : null });
        var seen = Scene(AtRest, Distrusting, Ripe with { Defragmented = ["c1"] }, Member("c0", New)) with { Task = task };

        var status = seen.Decide().Status;

        Assert.Equal((Distrusting, done), (status.Authority!.Phase, Words([.. status.Key!.Defragmented!])));
    }

    [Theory]
    [InlineData("w0", "", "w1", "", false, "MachineNotReady"), InlineData("c0", "ready:Changing", "c1", "", false, "Waiting")]
    [InlineData("c0", "ready:Changing", "c1", "ready:Fault", false, "MachineNotReady")]
    [InlineData("c0", "ready:Fault", "c1", "", true, "Current Reconciling"), InlineData("c0", "copy:fresh", "c1", "", false, "Waiting")]
    [InlineData("c0", "copy:fresh", "c1", "", true, "Current Reconciling")]
    public void Ready_names_what_needs_a_person_first(string one, string its, string other, string others, bool hasTask, string outcome)
    {
        var seen = Scene(AtRest, Trusting, new(), Member(one, $"{Both} {its}"), Member(other, $"{Both} {others}"));

        Assert.Equal(outcome, (seen with { Task = hasTask ? TaskOf(one, HostTaskState.Running) : null }).Decide().Outcome());
    }

    [Theory]
    [InlineData(null, true), InlineData(true, false)]
    public void Summary_names_the_keys_what_was_left_alone_and_the_defragmented_members(bool? undone, bool namesNew)
    {
        var status = new CertRotationStatus
        {
            Authority = new() { Phase = Complete, Previous = "key1", Signer = "key2" },
            Key = new() { Undone = undone, Defragmented = ["e7"] },
        };
        var kms = Machine("c1", new() { Keys = [new() { Name = KeyName.Encryption, LeftAlone = ["widgets"] }] });

        var summary = Seen(AtRest, status, Member("c0", New), kms).Decide().Message();

        Assert.All(["key1", "widgets", "e7"], fact => Assert.Contains(fact, summary, StringComparison.Ordinal));
        Assert.Equal(namesNew, summary.Contains("key2", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(Prepared, Signing, "ServiceAccounts"), InlineData(Prepared, Complete, "Encryption ServiceAccounts")]
    [InlineData(Old, Complete, "")]
    public void Second_key_is_abandoned_without_an_open_rotation(string state, AuthorityPhase phase, string abandoned)
    {
        CertRotation[] rotations = [Scene(AtRest, phase, new()).Rotation, new()];

        Assert.Equal(abandoned, Words([.. AbandonedRotations.Of([Member("c0", state), Member("c1", state)], rotations).Keys]));
    }

    [Theory]
    [InlineData(3, 3, false), InlineData(4, 4, true), InlineData(60, 49, true)]
    public void Users_of_the_old_key_are_listed_in_order_and_within_bounds(int holders, int listed, bool refersToStatus)
    {
        string[] names = [.. Enumerable.Range(10, holders).Select(number => $"pod a/{number}")];
        var pods = names.OrderDescending().Select(name => new HostTokenHolder { Name = name });
        var key = new HostKey { Name = KeyName.ServiceAccounts, Holders = [.. pods] };

        var decision = Scene(Tokens, Overlapping, Ripe, Member("c0", Switched), Machine("w0", new() { Keys = [key] })).Decide();

        Assert.Equal(names.Take(listed), decision.Status.Key!.Users);
        Assert.Equal(names.Take(3), names.Where(name => decision.Message().Contains(name, StringComparison.Ordinal)));
        Assert.Equal(refersToStatus, decision.Message().Contains("status.key.users", StringComparison.Ordinal));
    }
}
