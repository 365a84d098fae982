using Daytwo.Cli.Completion;
using Daytwo.Cli.Output;
using Daytwo.Cli.Platforms;

namespace Daytwo.Cli.CommandLine;

/// <summary>Runs a command line and returns its exit code. Every exception becomes one line on standard error.</summary>
internal static class CommandRun
{
    public static async Task<int> Invoke(IReadOnlyList<string> words, Surroundings around)
    {
        around = Filtered(around);
        using var interruption = new Interruption(around.Time);
        try
        {
            if (words is [Suggestions.Word, ..])
            {
                return await Suggestions.Print([.. words.Skip(1)], around, interruption.Asked);
            }

            var root = DaytwoCommand.For(words, around);
            var parsed = LeadingOptions.Parse(root, words);
            if (Confirmation.NeedlessAnswer(parsed) is { } yes)
            {
                parsed = LeadingOptions.Parse(root, [.. words.Where(word => word != yes)]);
            }

            MissingValues.Refuse(parsed, words);
            if (UsageError.IsIn(parsed))
            {
                return UsageError.Print(parsed, DaytwoCommand.Create(around), around.Error);
            }

            if (!OperatingSystem.IsLinux())
            {
                LinuxOnly.RequirePortable(parsed);
            }

            var command = parsed.InvokeAsync(new CommandInvocation(around), interruption.Asked);
            await Task.WhenAny(command, interruption.PatienceOver);
            return command.IsCompleted
                ? await command
                : throw new OperationCanceledException("the command did not end in time", interruption.Asked);
        }
        catch (Exception e)
        {
            var (message, code) = Failure.Of(e, interruption.Asked.IsCancellationRequested, around.Variable);
            await around.Error.WriteLineAsync("daytwo: " + message);
            return code;
        }
    }

    /// <summary>The surroundings as every command gets them: no control character that it writes reaches the terminal.</summary>
    internal static Surroundings Filtered(Surroundings around) => around with
    {
        Output = new VisibleWriter(around.Output, around.Ink.HasColour),
        Error = new VisibleWriter(around.Error, around.Ink.HasColour),
    };
}
