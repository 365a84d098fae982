using Daytwo.Cli.Output;

namespace Daytwo.Cli.CommandLine;

/// <summary>Commands that people copy into a shell.</summary>
internal static class ShellWords
{
    /// <summary>One line, in which each word stays one word, whatever it holds.</summary>
    public static string Line(params IEnumerable<string> words) => string.Join(' ', words.Select(Word));

    private static string Word(string word) =>
        word.Length > 0 && word.All(letter => char.IsAsciiLetterOrDigit(letter) || "-_./:=,@+".Contains(letter, StringComparison.Ordinal))
            ? word
            : ThisProgram.Quoted(VisibleText.Of(word));
}
