using Daytwo.Bootstrap.Spec;

namespace Daytwo.Unit.Tests.Bootstrap.Spec;

public sealed class PolicyEnforcementTests
{
    [Theory]
    [InlineData("plugin: bridge ", true)]
    [InlineData("plugin: none   ", false)]
    public void Network_that_ignores_policies_is_named(string plugin, bool isNamed)
    {
        var spec = SpecReader.Read(SpecSample.Text.Replace("plugin: bridge ", plugin, StringComparison.Ordinal), "the sample");

        Assert.Equal(isNamed, PolicyEnforcement.Lack(spec)?.StartsWith("NetworkPolicies have no effect", StringComparison.Ordinal) == true);
    }
}
