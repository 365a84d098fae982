using System.Text.RegularExpressions;

namespace Daytwo.Lab.Tests;

/// <summary>Runs the commands of a page in docs as they stand there, like a reader whose computer is in the network of a lab.</summary>
internal static partial class TutorialPage
{
    /// <summary>Each block of commands must succeed, and print the lines that the page shows below it.</summary>
    /// <returns>All that was printed.</returns>
    public static async Task<string> Follow(string page, ReaderDesk desk)
    {
        var transcript = "";
        var missing = new List<string>();
        foreach (Match step in Step().Matches(await File.ReadAllTextAsync(Repository.Path("docs", page))))
        {
            // As the page tells its readers: the bucket is another one, and machines without the internet get a mirror.
            var commands = step.Groups["commands"].Value
                .Replace("> cluster.yaml\n", "> cluster.yaml\necho 'mirror: /srv/releases' >> cluster.yaml\n", StringComparison.Ordinal)
                .Replace("https://s3.example.com:9000", "http://10.240.0.5:7070", StringComparison.Ordinal)
                .Replace("eu-central-1", "lab", StringComparison.Ordinal);
            var done = await desk.Run(commands);
            Assert.True(done.Code == 0, commands + done.Output + done.Error);

            var shown = step.Groups["shown"].Value.Split('\n', '…');
            missing.AddRange(shown.Where(line => !Wording(done.Output).Contains(Wording(line), StringComparison.Ordinal)));
            transcript += done.Output;
        }

        Assert.True(missing.Count == 0, $"The page shows what was not printed:\n{string.Join('\n', missing)}\n\nPrinted:\n{transcript}");
        return transcript;
    }

    private static string Wording(string text) => Varying().Replace(text, "");

    [GeneratedRegex("^```sh\n(?<commands>.*?)^```\n(\n```text\n(?<shown>.*?)^```)?", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Step();

    /// <summary>Times, sizes, ids and the width of columns differ from run to run.</summary>
    [GeneratedRegex(@"\S*\d\S*|[KM]iB|\s")]
    private static partial Regex Varying();
}
