using Daytwo.Rules.Rendering;

namespace Daytwo.Unit.Tests.Rules.Rendering;

public sealed class ResourceNamesTests
{
    [Theory]
    [InlineData("pods services", "pods services")]
    [InlineData("* pods", "*")]
    [InlineData("pods * pods/status", "* pods/status")]
    [InlineData("pods/* pods/status pods", "pods/* pods")]
    [InlineData("*/scale deployments/scale deployments/status", "*/scale deployments/status")]
    [InlineData("*/*", "*/*")]
    public void Resources_that_a_wildcard_covers_are_left_out(string named, string rendered) =>
        Assert.Equal(rendered, string.Join(' ', ResourceNames.Of(named.Split(' '))));
}
