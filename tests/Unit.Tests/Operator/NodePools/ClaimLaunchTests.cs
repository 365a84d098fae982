using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.NodePools.Claims;

namespace Daytwo.Unit.Tests.Operator.NodePools;

/// <summary>What a machine asks EC2 for after it was refused.</summary>
public sealed class ClaimLaunchTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly NodeClaim Claim = new()
    {
        Metadata = new ObjectMeta { Name = "general-a", Uid = "1" },
        Spec = new NodeClaimSpec
        {
            Offerings = [Offering("m7i.large", "a"), Offering("m7i.large", "b"), Offering("g5.xlarge", "a"), Offering("c7i.large", "a"), Offering("r7i.large", "a")],
        },
    };

    [Theory]
    [InlineData(Shortage.Offering, "m7i.large b")]
    [InlineData(Shortage.Subnet, "m7i.large b")]
    [InlineData(Shortage.Type, "g5.xlarge a")]
    public void Next_offering_is_one_that_EC2_may_have(Shortage shortage, string next) =>
        Assert.Equal(next, Next(Ask(Claim), new LaunchResult.Unavailable("X", "none left", shortage)));

    [Fact]
    public void Offering_that_is_refused_for_good_is_followed_by_another_with_a_token_of_its_own()
    {
        var first = Ask(Claim);
        var second = Decide(first, Refused(first, "InvalidParameterValue"));

        Assert.Equal("g5.xlarge", second.Attempt!.Offering.Type);
        Assert.NotEqual(first.Status.Attempt!.Token, second.Attempt.Token);
    }

    /// <summary>A wrong image is wrong for every type.</summary>
    [Fact]
    public void Same_refusal_again_and_again_ends_the_machine_with_the_words_of_EC2()
    {
        var claim = Ask(Claim);
        for (var i = 0; i < 2; i++)
        {
            claim = claim with { Status = Decide(claim, Refused(claim, "InvalidAMIID.NotFound")) };
            Assert.False(ClaimDecisions.HasFailed(claim));
        }

        claim = claim with { Status = Decide(claim, Refused(claim, "InvalidAMIID.NotFound")) };

        Assert.True(ClaimDecisions.HasFailed(claim));
        Assert.Equal("EC2 did not start it: InvalidAMIID.NotFound", claim.Status.Conditions!.First(condition => condition.Type == "Failed").Message);
    }

    [Fact]
    public void Interruption_counts_as_a_lack_of_that_offering()
    {
        var claim = Ask(Claim) with { };
        claim = claim with { Status = claim.Status with { InstanceID = "i-1", TakenBackAt = Now.AddMinutes(2) } };

        var decision = ClaimDecisions.Decide(new ClaimSeen(claim, null) { TakenBackAt = claim.Status.TakenBackAt }, Now);

        Assert.IsType<ClaimEffect.Release>(decision.Effect);
        Assert.Equal([true, false], Claim.Spec.Offerings.Take(2).Select(Assert.Single(decision.Status.SoldOut!).Covers));
    }

    private static ClaimedOffering Offering(string type, string zone) => new() { Type = type, Zone = zone, Subnet = "subnet-" + zone, PricePerHour = "0.1" };

    private static NodeClaim Ask(NodeClaim claim) => claim with { Status = ClaimDecisions.Decide(new ClaimSeen(claim, null), Now).Status };

    private static LaunchAnswer Refused(NodeClaim claim, string code) =>
        new(claim.Status.Attempt!.Number, null, $"EC2 did not start it: {code}", Now) { Refusal = code };

    private static string Next(NodeClaim claim, LaunchResult result)
    {
        var offering = Decide(claim, new LaunchAnswer(1, result, null, Now)).Attempt!.Offering;
        return $"{offering.Type} {offering.Zone}";
    }

    private static NodeClaimStatus Decide(NodeClaim claim, LaunchAnswer answer) =>
        ClaimDecisions.Decide(new ClaimSeen(claim, null) { Answer = answer }, Now).Status;
}
