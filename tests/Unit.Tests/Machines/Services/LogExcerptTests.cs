using Daytwo.Agent.Machines.Services;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class LogExcerptTests
{
    [Theory]
    [InlineData("a\nb\n", "a\nb")]
    [InlineData("0\n1\n2\n3\n4\n5\n", "1\n2\n3\n4\n5")]
    [InlineData("0\npanic: full\n2\n3\n4\n5\n", "panic: full\n2\n3\n4\n5")]
    [InlineData("panic: old\npanic: full\n0\n1\n2\n3\n4\n5\n", "panic: full\n…\n1\n2\n3\n4\n5")]
    public void End_of_a_log_comes_with_the_cause_of_the_last_panic(string log, string excerpt) =>
        Assert.Equal(excerpt, LogExcerpt.Of(log));
}
