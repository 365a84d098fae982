using System.Globalization;
using System.Security.Cryptography;
using Daytwo.Simulation.Stories;

namespace Daytwo.Simulation;

internal sealed record Arguments(IReadOnlyList<NamedStory> Stories, bool IsVerbose, bool Shrinks, bool OnlyShows)
{
    /// <summary>The operations to sweep.</summary>
    public IReadOnlyList<Operation> Swept { get; private init; } = [];

    /// <summary>Whether the run ends with the table of rules.</summary>
    public bool Counts { get; private init; }

    /// <exception cref="FormatException">A word or a written story is not understood.</exception>
    public static Arguments Parse(string[] words)
    {
        var (seeds, files, swept, count, wanted) = (new List<int>(), new List<string>(), new List<Operation>(), 1, "");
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
            else if (word == "--sweep")
            {
                swept.AddRange(Operations(rest.TryDequeue(out var name) ? name : ""));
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

        if (seeds.Count + files.Count + swept.Count == 0)
        {
            seeds.Add(RandomNumberGenerator.GetInt32(1_000_000_000));
        }

        var drawn = seeds.SelectMany(first => Draw(first, count, wanted));
        var written = files.Select(file => new NamedStory(Path.GetFileName(file), Read(file)));
        return new Arguments([.. written, .. drawn], words.Contains("--verbose"), !words.Contains("--no-shrink"), words.Contains("--show"))
        {
            Swept = swept,
            Counts = words.Contains("--seeds"),
        };
    }

    private static Operation[] Operations(string name) =>
        Operation.All.Where(operation => name == "all" || operation.Name == name).ToArray() is [_, ..] found
            ? found
            : throw new FormatException($"--sweep needs one of: all, {string.Join(", ", Operation.All.Select(one => one.Name))}");

    private static NamedStory[] Draw(int first, int count, string wanted)
    {
        const int SeedsPerMatch = 1000;
        var stories = Enumerable.Range(first, count * SeedsPerMatch).Select(seed => new NamedStory($"seed {seed}", Generator.Draw(seed)));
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
