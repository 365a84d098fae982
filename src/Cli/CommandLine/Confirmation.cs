using System.CommandLine;

namespace Daytwo.Cli.CommandLine;

/// <summary>Asks before something that nobody wants by mistake.</summary>
internal sealed class Confirmation
{
    private const string Name = "--yes", ShortName = "-y";

    private readonly Option<bool> _yes = new(Name, ShortName) { Description = "Do not ask" };

    /// <summary>Nobody should have to remember which commands ask.</summary>
    /// <returns>The option as it was typed, if the command asks nothing; else null.</returns>
    public static string? NeedlessAnswer(ParseResult parsed) => parsed.CommandResult.Command.Options.Any(option => option.Name == Name)
        ? null
        : UsageError.UnknownWords(parsed).FirstOrDefault(word => word is Name or ShortName);

    public void AddTo(Command command) => command.Options.Add(_yes);

    /// <summary>Whether the command line has the answer.</summary>
    public bool IsGiven(ParseResult parsed) => parsed.GetValue(_yes);

    /// <exception cref="CliException">The answer on standard input is not yes.</exception>
    public async Task Ask(ParseResult parsed, string question, Surroundings around, CancellationToken ct)
    {
        if (!IsGiven(parsed) && !await Agrees(question, around, ct))
        {
            throw new CliException("nothing was changed; answer yes, or add --yes to run without a terminal");
        }
    }

    /// <returns>Whether the answer on standard input is yes.</returns>
    public static async Task<bool> Agrees(string question, Surroundings around, CancellationToken ct)
    {
        around.Error.Write($"{question} Type yes to continue: ");
        await around.Error.FlushAsync(ct);
        // A terminal cannot be read in a way that an interrupt ends.
        var answer = await Task.Run(new StreamReader(around.Input).ReadLine, ct).WaitAsync(ct);
        return answer?.Trim() == "yes";
    }
}
