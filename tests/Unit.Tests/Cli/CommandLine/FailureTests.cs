using Daytwo.Cli;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Proof;
using Daytwo.Kubernetes.Configuration;

namespace Daytwo.Unit.Tests.Cli.CommandLine;

public sealed class FailureTests
{
    [Theory]
    [InlineData(true, "interrupted: repeat it", ExitCode.Interrupted)]
    [InlineData(false, "ssh ended", ExitCode.Failed)]
    public async Task Work_that_is_left_half_done_says_what_to_do_when_it_is_interrupted(bool interrupted, string message, int code)
    {
        var work = Task.FromException(new IOException("ssh ended"));

        var failure = await Assert.ThrowsAnyAsync<Exception>(() => Interruption.Advise(work, "repeat it", new(interrupted)));

        Assert.Equal((message, code), Failure.Of(failure, interrupted, _ => null));
    }

    [Fact]
    public void Bug_is_one_line_that_says_how_to_report_it()
    {
        var (message, code) = Failure.Of(new InvalidOperationException("a\nb"), interrupted: false, _ => null);

        Assert.Equal(ExitCode.Failed, code);
        Assert.StartsWith("this is a bug in daytwo ", message, StringComparison.Ordinal);
        Assert.EndsWith(
            ": InvalidOperationException: a b Please report this line, the command, and its output with DAYTWO_TRACE=1.",
            message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Stack_trace_is_there_for_those_who_ask_for_it() =>
        Assert.Contains(
            "\nSystem.InvalidOperationException: a",
            Failure.Of(new InvalidOperationException("a"), interrupted: false, name => name == "DAYTWO_TRACE" ? "1" : null).Message,
            StringComparison.Ordinal);

    public static TheoryData<Exception, bool, string, int> Known => new()
    {
        { new CliException("a", ExitCode.NotFound), true, "a", ExitCode.NotFound },
        { new IOException("a"), true, "interrupted", ExitCode.Interrupted },
        { new IOException("a"), false, "a", ExitCode.Failed },
        { new AggregateException(new ProofException("a")), false, "a", ExitCode.Failed },
        { new ConfigurationException("a"), false, "a", ExitCode.Usage },
        { new HttpRequestException("a"), false, "a", ExitCode.Failed },
    };

    [Theory, MemberData(nameof(Known))]
    public void Failure_outside_the_program_keeps_its_message(Exception exception, bool interrupted, string message, int code) =>
        Assert.Equal((message, code), Failure.Of(exception, interrupted, _ => null));

    [Theory]
    [InlineData("at http://u:p@ss@127.0.0.1:9000: refused", "at http://u:***@127.0.0.1:9000: refused")]
    [InlineData("https://a:6443 has prod@1a2b, and ssh://root@c0:22", "https://a:6443 has prod@1a2b, and ssh://root@c0:22")]
    public void Password_in_an_address_is_not_printed(string message, string printed) =>
        Assert.Equal(printed, Failure.Of(new IOException(message), interrupted: false, _ => null).Message);
}
