using System.Globalization;
using System.Security.Cryptography;
using Daytwo.Simulation.Stories;

namespace Daytwo.Simulation;

internal sealed record Arguments(IReadOnlyList<(string Name, Story Story)> Stories, bool IsVerbose, bool Shrinks, bool OnlyShows)
{
    /// <exception cref="FormatException">A word or a written story is not understood.</exception>
    public static Arguments Parse(string[] words)
    {
        var (seeds, files, count, wanted) = (new List<int>(), new List<string>(), 1, "");
        var rest = new Queue<string>(words);
        while (rest.TryDequeue(out var word))
        {
            if (word == "--seeds")
            {
                count = rest.TryDequeue(out var value) && Number(value) is > 0 and int number
                    ? number
                    : throw new FormatException("--seeds needs a number above 0");
            }
            else if (word == "--with")
            {
                wanted = rest.TryDequeue(out var text) ? text : throw new FormatException("--with needs a text, such as kit=yes");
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
                throw new FormatException($"'{word}' is no seed, file or option");
            }
        }

        if (seeds.Count + files.Count == 0)
        {
            seeds.Add(RandomNumberGenerator.GetInt32(1_000_000_000));
        }

        var drawn = seeds.SelectMany(first => Draw(first, count, wanted));
        var written = files.Select(file => (Path.GetFileName(file), Read(file)));
        return new Arguments([.. written, .. drawn], words.Contains("--verbose"), !words.Contains("--no-shrink"), words.Contains("--show"));
    }

    private static IEnumerable<(string, Story)> Draw(int first, int count, string wanted)
    {
        const int SeedsPerMatch = 1000;
        var stories = Enumerable.Range(first, count * SeedsPerMatch).Select(seed => (Name: $"seed {seed}", Story: Generator.Draw(seed)));
        var found = stories.Where(one => $"{one.Story}".Contains(wanted, StringComparison.Ordinal)).Take(count).ToArray();
        return found.Length == count ? found : throw new FormatException($"too few stories have '{wanted}'");
    }

    private static Story Read(string file)
    {
        try
        {
            return Story.Parse(File.ReadAllText(file));
        }
        catch (FormatException e)
        {
            throw new FormatException($"{file}, {e.Message}", e);
        }
    }

    private static int? Number(string word) =>
        int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
