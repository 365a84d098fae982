using Daytwo.Agent.Procedures.Ssh;

namespace Daytwo.Unit.Tests.Machines.Ssh;

public sealed class AgentRepliesTests
{
    [Theory]
    [InlineData("{\"ready\":\"1\"}\n", "")]
    [InlineData("Welcome to w0!\n\n{\"ready\":\"1\"}\n", "")]
    [InlineData("Welcome to w0!\ndaytwo: send the program for x86_64\n{\"ready\":\"1\"}\n", "X64")]
    [InlineData("daytwo: send the program for aarch64\n{\"ready\":\"1\"}\n", "Arm64")]
    public async Task Greeting_of_a_shell_is_passed_over_and_a_missing_program_sent(string output, string expected)
    {
        var sent = "";
        using var lines = new StringReader(output + "second\n");
        using var replies = new AgentReplies(lines, architecture =>
        {
            sent += architecture;
            return Task.CompletedTask;
        });

        Assert.Equal("{\"ready\":\"1\"}", await replies.ReadLineAsync(TestContext.Current.CancellationToken));
        Assert.Equal("second", await replies.ReadLineAsync(TestContext.Current.CancellationToken));
        Assert.Equal(expected, sent);
    }

    [Fact]
    public async Task Shell_that_never_stops_talking_is_refused()
    {
        using var lines = new StringReader(new string('\n', 2 << 20));
        using var replies = new AgentReplies(lines, _ => Task.CompletedTask);

        var refusal = await Assert.ThrowsAnyAsync<IOException>(
            async () => await replies.ReadLineAsync(TestContext.Current.CancellationToken));

        Assert.Contains("is larger than the limit of 1 MiB", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Connection_that_ends_before_the_agent_starts_has_no_reply()
    {
        using var lines = new StringReader("Welcome to w0!\n");
        using var replies = new AgentReplies(lines, _ => Task.CompletedTask);

        Assert.Null(await replies.ReadLineAsync(TestContext.Current.CancellationToken));
    }
}
