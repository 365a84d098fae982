using Daytwo.AgentApi.Authorities;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Operator.CertRotations;
using Daytwo.Operator.Hosts;
using static Daytwo.Crds.Rotations.AuthorityPhase;
using static Daytwo.Unit.Tests.Operator.CertRotations.AuthorityScenes;
using static Daytwo.Unit.Tests.Operator.CertRotations.RotationScenes;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

public sealed class AuthorityStepTests
{
    [Theory]
    [InlineData(Old, Prepared, "", "Preparing c1 Prepare for c0"), InlineData(Prepared, Old, "sealed:c1", "Preparing c1 Receive box")]
    [InlineData(Prepared, Old, "sealed:c0,gone", "Preparing c0 Prepare for c1")]
    [InlineData(Both, Prepared, "sealed:c1", "Trusting c1 Trust old new crossed"), InlineData(Switched, Both, "", "Signing c1 Sign new")]
    [InlineData(New, Switched + " shows:old", "", "Renewing c1 Renew"), InlineData(Switched, Switched + " shows:later", "", "Overlapping")]
    [InlineData(New, Switched, "", "Overlapping"), InlineData(New, Switched + " shows:new", "distrust", "Distrusting c1 Trust new")]
    [InlineData(New, Switched + " shows:old issued:/b.pem", "distrust", "Distrusting c1 Trust new")]
    [InlineData(New, Switched + " shows:old keyless:/a.pem", "distrust", "Overlapping"), InlineData(New, New, "", "Complete")]
    [InlineData(New, Switched + " shows:old keyless:/var/lib/daytwo/agent.pem", "", "Renewing c1 Renew")]
    [InlineData(Both, Switched, "undo", "Signing c1 Sign old"), InlineData(Old, Both + " shows:new", "undo", "Renewing c1 Renew")]
    [InlineData(Old, Both, "undo", "Distrusting c1 Trust old"), InlineData(Old, Old, "undo", "Complete")]
    [InlineData(New, New, "task", "Distrusting")]
    public void Each_phase_ends_on_all_machines_before_the_next_begins(string first, string second, string how, string expected)
    {
        var decision = Scene(how, Preparing, Member("c1", second), Member("c0", first)).Decide();

        var (progress, order) = (decision.Status.Authority!, decision.Effect as MachineEffect.Order);
        var step = order?.Spec.Authority;
        var ids = step?.Certificates?.Select(AuthorityId.Of) ?? [step?.Signer];
        var named = ids.Select(id => Authorities.Keys.FirstOrDefault(one => Id(one) == id));
        Assert.Equal(expected, Words(
        [
            progress.Phase, order?.Host.Metadata.Name, step?.Step, order?.Spec.Renew is null ? null : "Renew", .. named, step?.Sealed,
            step?.Cross is null ? null : "crossed", step?.Receivers?.Select(one => $"for {one.Value}").Single(),
        ]));
        Assert.Equal(step?.Step == AuthorityStep.Receive, progress.Sealed is not null);
        Assert.Equal(progress.Phase == Complete ? null : ["c0: etcd.service", "c1: etcd.service"], progress.Restarts);
    }

    [Fact]
    public void Machine_with_only_other_authorities_is_no_member_and_one_without_certificates_trusts_none()
    {
        var other = Machine("w0", new() { Authorities = [new() { Name = AuthorityName.Cluster }] });
        var bare = Machine("c0", new() { Authorities = [new() { Name = AuthorityName.Etcd }] });

        var member = Assert.Single(AuthorityMember.Of([other, bare], AuthorityName.Etcd));

        Assert.Equal(("c0", 0), (member.Name, member.Trusted.Count));
    }

    [Theory]
    [InlineData(Switched, "distrust", Overlapping, "Waiting"), InlineData(Switched, "distrust", Distrusting, "Current Reconciling c0")]
    [InlineData(Both, "undo", Overlapping, "Current Reconciling c0"), InlineData(Both, "", Trusting, "Current Reconciling c0")]
    public void Only_the_first_drop_of_the_old_authority_waits_for_a_copy(string state, string how, AuthorityPhase phase, string outcome) =>
        Assert.Equal(outcome, Scene(how, phase, Member("c0", state + " copy:fresh")).Decide().Outcome());

    [Theory]
    [InlineData(New, Later, ""), InlineData(New, New + " has:later trusts:later", "distrust"), InlineData(New, New, "undo")]
    [InlineData(Old, Both, "undo")]
    public void Complete_replacement_rests_once_any_machine_has_gone_on(string first, string second, string how) =>
        Assert.Equal("Current Complete", Scene(how, Complete, Member("c0", first), Member("c1", second)).Decide().Outcome());

    [Theory]
    [InlineData(New, "trusts:old", "", "Current Reconciling w0"), InlineData(Old, "trusts:new", "undo", "Current Reconciling w0")]
    [InlineData("trusts:new", "trusts:new", "", "NotOurs Complete Stalled")]
    public void Late_worker_is_brought_along_by_whoever_has_the_key(string controller, string worker, string how, string outcome) =>
        Assert.Equal(outcome, Scene(how, Complete, Member("c0", controller), Member("w0", worker)).Decide().Outcome());

    [Theory]
    [InlineData("shows:old keyless:/a.pem", "distrust", Overlapping, "StillInUse"), InlineData("", "", Overlapping, "Current")]
    [InlineData("shows:old", "distrust", Renewing, "Current Reconciling w0")]
    [InlineData("shows:new", "distrust", Distrusting, "Current Reconciling w0")]
    public void Worker_holds_a_phase_that_all_controllers_have_left(string state, string how, AuthorityPhase phase, string outcome)
    {
        var decision = Scene(how, Renewing, Member("c0", New), Member("w0", $"trusts:old,new {state}")).Decide();

        Assert.Equal((phase, outcome), (decision.Status.Authority!.Phase, decision.Outcome()));
        Assert.Contains("w0: etcd.service", decision.Status.Authority.Restarts!);
    }

    [Theory]
    [InlineData("e0", "Waiting"), InlineData("w0", "Current Reconciling w0")]
    public void Machine_of_etcd_waits_for_an_ill_controller_and_a_worker_does_not(string late, string outcome)
    {
        var ill = Member("c0", Both);
        ill = ill with { Status = ill.Status with { Conditions = [new() { Type = "Ready", Status = "False" }] } };

        Assert.Equal(outcome, Scene("", Trusting, ill, Member(late, "trusts:old")).Decide().Outcome());
    }

    [Theory]
    [InlineData(Both, "c0", "", "Current Reconciling c0"), InlineData(Both, "e0", "", "Waiting")]
    [InlineData(Switched, "e0", "undo", "Current Reconciling c0"), InlineData(Switched + " w0:late", "e0", "", "Current Reconciling w0")]
    public void Controller_stops_only_while_the_others_are_well_except_on_the_way_back(string state, string ill, string how, string outcome)
    {
        Host[] all = [Member("c0", state), Machine("e0", new()), Member("w0", state.Value("w0") is null ? "trusts:old,new" : "trusts:old")];
        var seen = Scene(how, Signing, [.. all.Select(host => host.Metadata.Name != ill ? host
            : host with { Status = host.Status with { Conditions = [new() { Type = "Ready", Status = "False" }] } })]);

        Assert.Equal(outcome, seen.Decide().Outcome());
    }

    [Theory]
    [InlineData(Old + " did:Etcd/r", Old, "AlreadyDone Stalled"), InlineData(Old + " did:Etcd/r", Prepared, "AlreadyDone Stalled")]
    [InlineData(Old + " did:Etcd/r", Prepared + " did:Etcd/r", "Current Reconciling c1")]
    [InlineData(Old, Old + " in:pod", "NotSupported Stalled")]
    [InlineData(Old + " did:Cluster/r", Old, "Current Reconciling c0"), InlineData(New, Switched, "Current")]
    public void New_object_goes_on_with_unfinished_work_and_repeats_none(string first, string second, string outcome) =>
        Assert.Equal(outcome, Seen(EtcdCa, new(), Member("c0", first), Member("c1", second)).Decide().Outcome());

    [Theory]
    [InlineData(New, Switched, true, true), InlineData(Switched, Switched, true, false), InlineData(Old, Both, true, false)]
    [InlineData(Old, Switched, true, false), InlineData(New, New, false, false)]
    public void Second_authority_is_abandoned_without_an_open_rotation(string first, string second, bool isLeft, bool wasDistrusting)
    {
        Host[] hosts = [Member("c0", first), Member("c1", second)];
        CertRotation[] others = [Scene("", Complete).Rotation, new() { Spec = new() { Authority = AuthorityName.Cluster } }];

        Assert.Equal(isLeft ? [AuthorityName.Etcd] : [], AbandonedRotations.Of(hosts, others).Authorities);
        Assert.Empty(AbandonedRotations.Of(hosts, [.. others, Scene("", Signing).Rotation]).Authorities);
        Assert.Equal(wasDistrusting, AbandonedRotations.WasDistrusting(hosts, AuthorityName.Etcd));
    }
}
