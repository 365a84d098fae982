using Daytwo.Cloud;
using Daytwo.Crds.Pools;
using Daytwo.Operator.NodePools.Claims;
using static Daytwo.Unit.Tests.Operator.NodePools.Claims.ClaimScenes;

namespace Daytwo.Unit.Tests.Operator.NodePools.Claims;

/// <summary>From the first request to EC2 until a machine runs pods, or is given up.</summary>
public sealed class ClaimStartTests
{
    [Theory]
    [InlineData(14, null, 15), InlineData(15, "Launch", null)]
    public void Request_that_may_have_started_an_instance_is_repeated_with_its_token(int seconds, string? does, int? wakes)
    {
        var decision = Refused(Asked, "RequestLimitExceeded", isTransient: true).At(seconds);

        Assert.Equal((does, wakes, Asked.Claim.Status.Attempt), (decision.Does, decision.Wakes, decision.Status.Attempt));
    }

    [Fact]
    public void Token_whose_instance_has_ended_is_followed_by_a_new_one_for_the_same_offering()
    {
        var attempt = Assert.IsType<ClaimEffect.Launch>(Answered(new LaunchResult.Ended()).At(0).Effect).Attempt;

        Assert.Equal((2, Spot("m7i.large", "a")), (attempt.Number, attempt.Offering));
        Assert.NotEqual(Asked.Claim.Status.Attempt!.Token, attempt.Token);
    }

    [Theory]
    [InlineData(Shortage.Offering, "m7i.large", "a", CapacityType.Spot, 3), InlineData(Shortage.Subnet, null, "a", null, 10)]
    [InlineData(Shortage.Type, "m7i.large", null, CapacityType.Spot, 10), InlineData(Shortage.Account, null, null, CapacityType.Spot, 10)]
    public void What_EC2_lacks_is_skipped_for_some_minutes(
        Shortage shortage, string? type, string? zone, CapacityType? capacity, int minutes)
    {
        var decision = Answered(new LaunchResult.Unavailable("X", new string('x', 501), shortage)).At(0);

        var none = Assert.Single(decision.Status.SoldOut!);
        Assert.Equal((type, zone, capacity, Now.AddMinutes(minutes)), (none.Type, none.Zone, none.Capacity, none.Until));
        Assert.Equal(SoldOutOffering.MostReason, none.Reason!.Length);
        Assert.Equal(shortage == Shortage.Account ? ("Failed Stalled", 1) : ("", 2), (decision.Is, decision.Status.Attempt!.Number));
    }

    [Fact]
    public void Different_refusals_each_rule_out_only_a_subnet_or_a_type()
    {
        var seen = Refused(Refused(Refused(Asked, "InvalidSubnetID.NotFound").After(0), "Unsupported").After(0), "Blocked").After(0);

        Assert.Equal(["/a", "m7i.large/", "c7i.large/"], seen.Claim.Status.SoldOut!.Select(none => $"{none.Type}/{none.Zone}"));
        Assert.All(seen.Claim.Status.SoldOut!, none => Assert.Equal(Now.AddMinutes(10), none.Until));
    }

    [Fact]
    public void Reclaimed_machine_rules_out_the_offering_that_it_got()
    {
        var second = Refused(Asked, "Unsupported").After(0) with { TakenBackAt = Now };

        var soldOut = second.At(0).Status.SoldOut!;

        Assert.Equal((2, "c7i.large", "b", Now.AddMinutes(15)), (soldOut.Count, soldOut[1].Type, soldOut[1].Zone, soldOut[1].Until));
    }

    [Fact]
    public void After_a_restore_no_instance_starts_or_ends() => Assert.All([Wanted, Ending.Running()], seen =>
    {
        var decision = (seen with { Hold = "restored" }).At(0);
        Assert.Equal((null, 60, seen.Claim.Status), (decision.Does, decision.Wakes, decision.Status));
    });

    [Fact]
    public void Machine_that_was_given_up_does_not_join_later()
    {
        var decision = Registered.In(InstanceState.Stopped).After(0).In(InstanceState.Running).At(1);

        Assert.Equal(("Failed Stalled", null), (decision.Is, decision.Status.ReadyAt));
    }

    [Theory]
    [InlineData("provider", 599, "SetUp"), InlineData("range", 0, "SetUp"), InlineData("label", 0, "SetUp")]
    [InlineData("provider", 600, "ReadConsole"), InlineData("need of labels and range", 0, null)]
    public void Node_gets_what_it_lacks_until_the_time_to_join_is_over(string lacks, int seconds, string? does)
    {
        var oneLabel = Registered.Node!.Metadata with { Labels = new Dictionary<string, string> { ["team"] = "web" } };
        var bare = Registered.Claim with { Spec = Registered.Claim.Spec with { Labels = null, PodRange = null } };
        var seen = lacks switch
        {
            "provider" => Registered.WithNode(old => old with { ProviderId = null }),
            "range" => Registered.WithNode(old => old with { PodCidr = null }),
            "label" => Registered with { Node = Registered.Node with { Metadata = oneLabel } },
            _ => Registered.WithNode(old => old with { PodCidr = null }) with { Claim = bare },
        };

        Assert.Equal((does, does is null ? "Ready" : ""), (seen.At(seconds).Does, seen.At(seconds).Is));
    }

    [Theory]
    [InlineData(null, 0, 15), InlineData(null, 599, 600), InlineData("rtb-1", 0, 5)]
    public void Machine_waits_for_its_Node_to_be_Ready_and_for_its_route(string? missingRoute, int seconds, int wakes)
    {
        var decision = (Tainted(null).Ready(missingRoute is not null) with { MissingRoute = missingRoute }).At(seconds);

        Assert.Equal((null, "Joining", wakes), (decision.Does, decision.Reason, decision.Wakes));
        Assert.Contains(missingRoute ?? "i-1", decision.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("kernel panic", "kernel panic"), InlineData("", null)]
    public void Machine_that_is_late_is_given_up_with_its_console(string console, string? kept)
    {
        var decision = (Booting with { Console = console }).At(600);

        Assert.Equal("ReadConsole", Booting.At(600).Does);
        Assert.Equal(("JoinTimeout", "Failed Stalled", kept), (decision.Reason, decision.Is, decision.Status.Console));
    }

    [Theory]
    [InlineData(true, null, 0, "Reserve"), InlineData(true, "p0", 19, null), InlineData(true, "p0", 20, "Admit")]
    [InlineData(false, null, 0, "Admit")]
    public void Node_is_kept_twenty_seconds_for_its_pods_if_others_compete(bool isContested, string? value, int seconds, string? does)
    {
        var decision = (Tainted(value) with { Contested = isContested ? [Web] : [] }).After(0).At(seconds);

        Assert.Equal((does, "", does == "Admit" ? null : seconds + 1), (decision.Does, decision.Is, decision.Wakes));
        Assert.Equal(isContested ? Now : null, decision.Status.ReservedAt);
    }

    [Fact]
    public void Machine_has_joined_when_only_the_taints_of_others_are_left()
    {
        var decision = Registered.WithNode(old => old with { Taints = [new() { Key = "team" }] }).At(5);

        Assert.Equal(("Ready", Now.AddSeconds(5), "Joined"), (decision.Is, decision.Status.ReadyAt, Assert.Single(decision.Events).Reason));
    }

    [Theory]
    [InlineData(InstanceState.Running, true, 601, "Joined", "Ready", null), InlineData(null, true, 601, "Joined", "Ready", null)]
    [InlineData(InstanceState.Pending, false, 601, "NodeNotReady", "", 616), InlineData(null, false, 600, "NodeNotReady", "", 615)]
    [InlineData(null, false, 601, "InstanceEnded", "Failed Stalled", null)]
    [InlineData(InstanceState.Stopped, true, 0, "InstanceEnded", "Failed Stalled", null)]
    public void Worker_is_given_up_only_when_EC2_shows_that_its_instance_has_ended(
        InstanceState? state, bool isReady, int seconds, string reason, string conditions, int? wakes)
    {
        var decision = Joined.In(state).Ready(isReady).At(seconds);

        Assert.Equal((reason, conditions, wakes), (decision.Reason, decision.Is, decision.Wakes));
    }

    [Fact]
    public void Silence_of_EC2_gives_no_worker_up() =>
        Assert.Equal("NodeNotReady", (Joined.In(null).Ready(false) with { Fault = "timeout" }).At(9999).Reason);

    [Fact]
    public void Reason_of_EC2_for_the_end_of_an_instance_is_quoted() => Assert.Contains(
        "Server.InternalError",
        (Joined with { Instance = Started with { State = InstanceState.Terminated, Reason = "Server.InternalError" } }).At(0).Message,
        StringComparison.Ordinal);

    [Fact]
    public void Deleting_the_Node_ends_the_machine() => Assert.Equal("Release", (Joined with { Node = null }).At(0).Does);

    private static ClaimSeen Tainted(string? value) => Registered.WithNode(
        old => old with { Taints = [new() { Key = "team", Value = "p0" }, new() { Key = ClaimJoin.Taint, Value = value }] });

    private static ClaimSeen Answered(LaunchResult result) => Asked with { Answer = new LaunchAnswer(1, result, null, Now) };

    private static ClaimSeen Refused(ClaimSeen seen, string code, bool isTransient = false) =>
        seen with { Answer = LaunchAnswer.Of(seen.Claim.Status.Attempt!, new CloudException(code, code, isTransient), Now) };
}
