using System.Globalization;
using Daytwo.Soak.Sequences;

namespace Daytwo.Soak;

/// <summary>The command line.</summary>
/// <param name="Only">The numbers of the steps to take; empty for all.</param>
internal sealed record Arguments(int Seed, int Minutes, IReadOnlyList<int> Only)
{
    public const string Usage = "./test soak [SEED] [MINUTES] [STEP...]";

    public IReadOnlyList<Step> Steps
    {
        get
        {
            var all = Sequence.Of(Seed, TimeSpan.FromMinutes(Minutes));
            return Only.Count == 0 ? all : Sequence.Only(all, Only);
        }
    }

    /// <summary>The words that repeat the run.</summary>
    public string[] Words => [$"{Seed}", $"{Minutes}", .. Only.Select(number => $"{number}")];

    /// <param name="newSeed">For a command line without one.</param>
    /// <exception cref="FormatException">A word is no number that is allowed.</exception>
    public static Arguments Parse(string[] words, int newSeed)
    {
        var seed = words.Length > 0 ? Number("SEED", words[0], 0, int.MaxValue) : newSeed;
        var minutes = words.Length > 1 ? Number("MINUTES", words[1], 1, 24 * 60) : 60;
        var steps = Sequence.Of(seed, TimeSpan.FromMinutes(minutes)).Count;
        return new Arguments(seed, minutes, [.. words.Skip(2).Select(word => Number("STEP", word, 1, steps))]);
    }

    private static int Number(string name, string word, int least, int most)
    {
        if (int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most)
        {
            return number;
        }

        throw new FormatException($"{name} is '{word}'; give a number from {least} to {most}: {Usage}");
    }
}
