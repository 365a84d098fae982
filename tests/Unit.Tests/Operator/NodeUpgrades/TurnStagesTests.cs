using Daytwo.Operator.NodeUpgrades.Stages;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

public sealed class TurnStagesTests
{
    [Theory]
    [InlineData("v1.36.3", true)]
    [InlineData("v1.36.3+fips.1", true)]
    [InlineData("v1.36.3-eks-1a2b3c", true)]
    [InlineData("v1.36.3-dirty", true)]
    [InlineData("v1.36.3-rc.1", false)]
    [InlineData("v1.36.30", false)]
    [InlineData("v1.36.2+fips.1", false)]
    public void Other_builds_of_a_release_are_that_release(string version, bool expected) =>
        Assert.Equal(expected, TurnStages.IsRelease(version, "v1.36.3"));
}
