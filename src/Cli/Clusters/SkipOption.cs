using System.CommandLine;
using Daytwo.Cli.CommandLine;

namespace Daytwo.Cli.Clusters;

/// <summary>A command that has left out a machine has done less than it was asked for, unless the user has named that machine.</summary>
internal sealed class SkipOption
{
    private const string Name = "--skip";

    private readonly ValueOption<string?> _option =
        new(Name, "HOST,…", "Workers that may be off, separated by commas; if another one is skipped, the exit code is 1");

    public void AddTo(Command command) => command.Options.Add(_option);

    /// <summary>Call it when all else is done and printed.</summary>
    /// <exception cref="CliException">A machine was skipped that the user has not named.</exception>
    public void RequireNamed(ParseResult parsed, IEnumerable<string> skipped)
    {
        string[] all = [.. skipped];
        if (all.Except(CommaList.Of(parsed.GetValue(_option))).ToArray() is [_, ..] unnamed)
        {
            throw new CliException(
                $"the other machines are done, but not {string.Join(", ", unnamed)}. Run the command again when all machines answer, "
                + $"or accept this with {Name} {string.Join(',', all)}");
        }
    }
}
