using System.Text;
using Daytwo.Cli;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Cel;

public sealed class CelCommandTests
{
    [Theory]
    [InlineData("{\"expr\":\"1 + 1\"}")]
    [InlineData("\uFEFF{\"expr\":\"1 + 1\"}\r\n\r\n")]
    public async Task Lines_are_answered(string input) =>
        Assert.Equal(new Ran(ExitCode.Success, "{\"type\":\"int\",\"value\":2,\"cost\":1}\n", ""), await Run(input));

    [Fact]
    public async Task No_lines_have_no_answers() => Assert.Equal(new Ran(ExitCode.Success, "", ""), await Run(""));

    [Theory]
    [InlineData("\n1 + 1", "line 2 is not a JSON object like {\"expr\": \"1 + 1\"}: ")]
    [InlineData("{\n\"expr\": \"1\"}", "line 1 is not a JSON object like {\"expr\": \"1 + 1\"}: ")]
    public async Task Input_without_expressions_is_an_error(string input, string message)
    {
        var ran = await Run(input);
        Assert.Equal((ExitCode.Failed, ""), (ran.Code, ran.Output));
        Assert.StartsWith("daytwo: " + message, ran.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Line_that_is_too_long_is_refused_by_name() => Assert.StartsWith(
        "daytwo: standard input has a line that is larger than the limit of 32 MiB: ",
        (await Run(new string('x', (32 << 20) + 1))).Error,
        StringComparison.Ordinal);

    private static Task<Ran> Run(string input) => DaytwoProgram.Run(new MemoryStream(Encoding.UTF8.GetBytes(input)), "cel");
}
