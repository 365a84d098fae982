using Daytwo.AgentApi.Restoring;

namespace Daytwo.Unit.Tests.Machines.Restoring;

public sealed class RestorerReleaseTests
{
    [Theory]
    [InlineData("3.5.0", "v3.5.35")]
    [InlineData("3.5.9", "v3.5.35")]
    [InlineData("3.5.10", "v3.5.10")]
    [InlineData("3.6.0", "v3.6.0")]
    public void Restorer_is_the_members_own_unless_it_is_too_old(string member, string restorer) =>
        Assert.Equal(restorer, RestorerRelease.For(member));

    [Theory]
    [InlineData("v3.6.5", "3.6.16 3.6.5", "v3.6.5")]
    [InlineData("v3.6.5", "3.5.35 3.6.4 3.6.16 3.7.0", "v3.6.16")]
    [InlineData("v3.5.20", "3.5.9 3.6.16", "v3.5.20")]
    public void Another_patch_release_at_hand_spares_a_restore_the_download(string wanted, string atHand, string restorer) =>
        Assert.Equal(restorer, RestorerRelease.Among(wanted, [.. atHand.Split(' ').Select(Version.Parse)]));
}
