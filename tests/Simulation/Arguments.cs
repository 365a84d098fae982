using System.Globalization;
using System.Security.Cryptography;
using Daytwo.Simulation.Stories;

namespace Daytwo.Simulation;

internal sealed record Arguments(IReadOnlyList<(string Name, Story Story)> Stories, bool IsVerbose, bool Shrinks, bool OnlyShows)
{
    /// <returns>Null if a word is not understood.</returns>
    public static Arguments? Parse(string[] words)
    {
        var (seeds, files, count) = (new List<int>(), new List<string>(), 1);
        var rest = new Queue<string>(words);
        while (rest.TryDequeue(out var word))
        {
            if (word == "--seeds")
            {
                count = rest.TryDequeue(out var value) ? Number(value) ?? 0 : 0;
            }
            else if (Number(word) is { } seed)
            {
                seeds.Add(seed);
            }
            else if (File.Exists(word))
            {
                files.Add(word);
            }
            else if (word is not ("--verbose" or "--no-shrink" or "--show"))
            {
                return null;
            }
        }

        if (seeds.Count + files.Count == 0)
        {
            seeds.Add(RandomNumberGenerator.GetInt32(1_000_000_000));
        }

        var drawn = seeds.SelectMany(first => Enumerable.Range(first, count)).Select(seed => ($"seed {seed}", Generator.Draw(seed)));
        var written = files.Select(file => (Path.GetFileName(file), Story.Parse(File.ReadAllText(file))));
        return count < 1
            ? null
            : new Arguments([.. written, .. drawn], words.Contains("--verbose"), !words.Contains("--no-shrink"), words.Contains("--show"));
    }

    private static int? Number(string word) =>
        int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
