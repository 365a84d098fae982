using System.Collections;
using System.Globalization;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Platforms;
using Daytwo.Simulation.Judges;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Networking;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Stories;

namespace Daytwo.Simulation;

/// <summary>./test sim</summary>
internal static class Program
{
    private const string Usage =
        """
        usage: ./test sim [SEED | FILE.story]... [--seeds N] [--with TEXT] [--sweep NAME] [--verbose] [--no-shrink] [--show]
          SEED          play the story that this number draws; without any, a new one
          FILE.story    play a written story
          --seeds N     play N seeds in a row, from SEED on; ends with how often each rule was checked and excused
          --with TEXT   pass over the seeds whose story lacks this text
          --sweep NAME  let accidents hit each step of an operation, or of 'all'
          --verbose     print every line of each run
          --no-shrink   do not cut a failed story down
          --show        print the stories, and play none
        """;

    public static int Main(string[] words)
    {
        Arguments arguments;
        try
        {
            arguments = Arguments.Parse(words);
        }
        catch (FormatException e)
        {
            Console.Error.WriteLine($"{e.Message}\n\n{Usage}");
            return 2;
        }

        Isolate();
        var temporary = UseOwnTemporaryFolder();
        try
        {
            return OneThread.Run(() => PlayAll(arguments));
        }
        finally
        {
            temporary.Delete(recursive: true);
        }
    }

    /// <summary>From here on, nothing in this process reaches a real program, address or account.</summary>
    private static void Isolate()
    {
        (Platform.Current, Kernel.Current) = (new SimulatedPlatform(), new SimulatedKernel());
        foreach (var name in Environment.GetEnvironmentVariables().Cast<DictionaryEntry>().Select(variable => (string)variable.Key))
        {
            var isSetting =
                name.StartsWith("AWS_", StringComparison.Ordinal) || name.EndsWith("_proxy", StringComparison.OrdinalIgnoreCase);
            if (isSetting || name == "NOTIFY_SOCKET")
            {
                Environment.SetEnvironmentVariable(name, null);
            }
        }

        Environment.SetEnvironmentVariable("AWS_ACCESS_KEY_ID", "simulated");
        Environment.SetEnvironmentVariable("AWS_SECRET_ACCESS_KEY", "simulated");
        Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
        Environment.SetEnvironmentVariable("AWS_CONFIG_FILE", "/dev/null");
        Environment.SetEnvironmentVariable("AWS_SHARED_CREDENTIALS_FILE", "/dev/null");
    }

    /// <summary>Two runs of one seed draw the same names for their temporary files, so they must not share a folder.</summary>
    private static DirectoryInfo UseOwnTemporaryFolder()
    {
        // Machines flush each file, which takes no time in memory.
        if (Directory.Exists("/dev/shm"))
        {
            Environment.SetEnvironmentVariable("TMPDIR", "/dev/shm");
        }

        var folder = Directory.CreateTempSubdirectory("daytwo-simulation-");
        Environment.SetEnvironmentVariable("TMPDIR", folder.FullName);
        return folder;
    }

    private static async Task<int> PlayAll(Arguments arguments)
    {
        var stories = arguments.Stories.ToList();
        foreach (var operation in arguments.Swept)
        {
            stories.AddRange(await Sweep.Of(operation, story => Run.Play(story, TextWriter.Null)));
        }

        if (arguments.OnlyShows)
        {
            Console.WriteLine(string.Join("\n\n", stories.Select(named => $"# {named.Name}\n{named.Story}")));
            return 0;
        }

        var (failed, tally) = (0, new Tally());
        foreach (var named in stories)
        {
            var outcome = await Play(named, arguments.IsVerbose ? Console.Out : TextWriter.Null);
            tally.Add(outcome.Tally);
            if (!outcome.IsAsIn(named.Story))
            {
                failed++;
                await Explain(named.Story, outcome, arguments.Shrinks);
            }
        }

        if (arguments.Counts)
        {
            Console.WriteLine($"\n{string.Join('\n', tally.Table())}\n");
        }

        Console.WriteLine($"{stories.Count - failed} passed, {failed} failed");
        return failed == 0 ? 0 : 1;
    }

    private static async Task<Outcome> Play(NamedStory named, TextWriter log)
    {
        var (story, begun) = (named.Story, TimeProvider.System.GetTimestamp());
        log.WriteLine(story);
        var outcome = await Run.Play(story, log);
        var speed = outcome.Passed / TimeProvider.System.GetElapsedTime(begun);
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{named.Name}: {(outcome.IsAsIn(story) ? "passed" : "FAILED")}, {story.Shape.Machines.Length} machines, "
            + $"{story.Steps.Count} steps, {outcome.Passed.TotalMinutes:0} min at {speed:0} times the speed of the clock"));
        return outcome;
    }

    private static async Task Explain(Story story, Outcome outcome, bool shrinks)
    {
        Console.WriteLine(
            outcome.Finding is { } finding ? $"  {finding.Rule} is broken: {finding.Text}" : $"  {story.Broken} has not fired");
        if (shrinks && story.Broken is null)
        {
            var shrinker = new Shrinker(story, outcome, shorter => Run.Play(shorter, TextWriter.Null));
            await shrinker.Run();
            Console.WriteLine($"\n{string.Join('\n', shrinker.Outcome.Outline)}\n");
            Console.WriteLine($"As a file in tests/Unit.Tests/Simulation/stories:\n\n{shrinker.Story}\n");
        }
    }
}
