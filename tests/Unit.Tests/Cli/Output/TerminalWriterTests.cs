using Daytwo.Cli.Output;

namespace Daytwo.Unit.Tests.Cli.Output;

public sealed class TerminalWriterTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Failed_write_is_an_error_unless_it_went_to_a_terminal(bool isRedirected)
    {
        using var broken = new BrokenWriter();

        var failure = Record.Exception(() => TerminalWriter.Around(broken, isRedirected).WriteLine("stopping"));

        Assert.Equal(isRedirected, failure is IOException);
    }

    private sealed class BrokenWriter : StringWriter
    {
        public override void Write(string? value) => throw new IOException("Input/output error");
    }
}
