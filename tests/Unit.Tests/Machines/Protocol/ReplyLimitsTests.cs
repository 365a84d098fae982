using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Agent.Procedures.Ssh;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;

namespace Daytwo.Unit.Tests.Machines.Protocol;

/// <summary>A machine may send anything over ssh.</summary>
public sealed class ReplyLimitsTests
{
    private const int Limit = 16 << 20;

    [Theory]
    [InlineData(2 * Limit, "w0: a reply is larger than the limit of 16 MiB: ")]
    [InlineData(10, "w0: a reply cannot be read: ")]
    public async Task Reply_that_is_too_long_or_no_reply_closes_the_connection(int length, string message)
    {
        var sent = new MemoryStream(Enumerable.Repeat((byte)'{', length).ToArray());
        var closed = 0;
        await using var session = new HostSession("w0", Stream.Null, HostSession.Lines(sent), () => Task.FromResult(""), () =>
        {
            closed++;
            return ValueTask.CompletedTask;
        });

        var refusal = await Assert.ThrowsAsync<HostException>(() => session.Ask(Verbs.Facts, Nothing.Value, default));

        Assert.StartsWith(message, refusal.Message, StringComparison.Ordinal);
        Assert.InRange(sent.Position, 0, Limit + (64 << 10));
        Assert.Equal(1, closed);
    }

    [Fact]
    public async Task Only_the_end_of_what_ssh_says_is_kept()
    {
        var kept = await SshConnection.LastWords(new StringReader(new string('x', 1 << 20) + "Permission denied"));

        Assert.Equal(16 << 10, kept.Length);
        Assert.EndsWith("xPermission denied", kept, StringComparison.Ordinal);
    }
}
