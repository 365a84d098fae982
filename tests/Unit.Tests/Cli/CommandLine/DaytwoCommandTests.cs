using Daytwo.Cli.CommandLine;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.CommandLine;

public sealed class DaytwoCommandTests
{
    private static readonly Surroundings Around = DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Null);
    private static readonly string[] All = [.. DaytwoCommand.Create(Around).Subcommands.Select(command => command.Name)];

    [Fact]
    public void Only_the_command_that_is_called_is_made() =>
        Assert.All(All.Except(["help", "man"]), name => Assert.Equal([name], Made(name, "--help")));

    [Theory]
    [InlineData]
    [InlineData("help", "backup")]
    [InlineData("man", "folder")]
    [InlineData("bakcup", "list")]
    [InlineData("--context", "backup", "status")]
    public void All_are_made_where_the_first_word_does_not_settle_it(params string[] words) => Assert.Equal(All, Made(words));

    [Theory]
    [InlineData("--context status", "--context needs a value, but the command 'status' follows it")]
    [InlineData("backup --kubeconfig list", "--kubeconfig needs a value, but the command 'list' follows it")]
    public async Task Command_is_not_taken_for_a_missing_value(string line, string message)
    {
        var ran = await DaytwoProgram.Run(line.Split(' '));

        Assert.Equal(2, ran.Code);
        Assert.Contains(message, ran.Error, StringComparison.Ordinal);
    }

    private static IEnumerable<string> Made(params string[] words) =>
        DaytwoCommand.For(words, Around).Subcommands.Select(command => command.Name);
}
