using Daytwo.Blockers;
using Daytwo.Bootstrap.Checking;
using Daytwo.Cli.Output;
using Daytwo.Display;

namespace Daytwo.Cli.Clusters;

/// <summary>The table of jobs. One cause often stops several jobs on several machines, so each is printed once, with a number.</summary>
internal static class CheckText
{
    public static void Write(TextWriter output, IReadOnlyList<JobVerdict> verdicts)
    {
        var causes = verdicts.SelectMany(verdict => verdict.Obstacles).GroupBy(obstacle => obstacle.Message).ToArray();
        var numbers = causes.Index().ToDictionary(cause => cause.Item.Key, cause => cause.Index + 1);
        var table = new TextTable("JOB", "RESULT");
        foreach (var verdict in verdicts)
        {
            table.Add(verdict.Job, Result(verdict, numbers));
        }

        table.Write(output);
        output.WriteLine();
        foreach (var cause in causes)
        {
            output.WriteLine($"{numbers[cause.Key]}. {Line(cause)}");
        }

        var (working, needed) = (verdicts.Count(verdict => verdict.Works), verdicts.Count(verdict => verdict.Needed));
        output.WriteLine($"{working} of {Human.Count(needed, "job")} would work.");
    }

    public static void WriteDrift(TextWriter output, IReadOnlyList<Blocker> drift)
    {
        if (drift.Count > 0)
        {
            output.WriteLine("\nConfiguration drift:");
        }

        foreach (var same in drift.GroupBy(found => found.Message))
        {
            output.WriteLine($"- {Line(same)}");
        }
    }

    private static string Line(IGrouping<string, Blocker> same)
    {
        var machines = string.Join(", ", same.Select(obstacle => obstacle.Subject).OfType<string>().Distinct());
        return machines.Length == 0 ? same.Key : $"{machines}: {same.Key}";
    }

    private static string Result(JobVerdict verdict, Dictionary<string, int> numbers)
    {
        if (!verdict.Needed)
        {
            return "not needed: the cluster has no such CA";
        }

        var causes = verdict.Obstacles.Select(obstacle => numbers[obstacle.Message]).Distinct().Order();
        return verdict.Works ? "works" : $"does not work: see {string.Join(", ", causes)}";
    }
}
