using System.CommandLine;
using Daytwo.AgentApi.Checking;
using Daytwo.Blockers;
using Daytwo.Bootstrap.Checking;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Kits;

namespace Daytwo.Cli.Clusters;

/// <summary><c>daytwo cluster check</c>.</summary>
internal static class CheckCommand
{
    public static Command Create(Surroundings around)
    {
        var (file, output) = (SpecOption.Required(around), CommonOptions.Output());
        var named = new Argument<string[]>("JOB")
        {
            Description = $"Check only some of these jobs: {string.Join(", ", Jobs.All)}",
            Arity = ArgumentArity.ZeroOrMore,
        };
        return new Command("check", "Show which jobs would work on a cluster, and what stops the others; changes nothing") { named, file, output }
            .WithExamples("daytwo cluster check -f cluster.yaml", "daytwo cluster check restore renewal -f cluster.yaml -o json")
            .Reads(async (parsed, ct) =>
            {
                var jobs = Chosen(parsed.GetValue(named) ?? []);
                IReadOnlyList<Blocker> drift = [];
                SealedListing[] copies = [];
                string? refusedOption = null;
                var run = new CheckRun(around, SpecOption.Read(parsed.GetValue(file)!))
                {
                    Surveyed = async survey =>
                    {
                        drift = await Drift.Read(survey, ct);
                        copies = jobs.Contains(Jobs.Restore) ? await SealedListing.Read(survey, ct) : [];
                        refusedOption = jobs.Contains(Jobs.Restore) ? RefusedOption(survey) : null;
                    },
                };
                var verdicts = await run.Run(jobs, ct);
                var report = new CheckReport([.. verdicts.Select(JobRow.Of)], [.. drift.Select(BlockerRow.Of)])
                {
                    SealedCopies = copies.Length > 0 ? copies : null,
                };
                around.Printer(parsed.GetValue(output)).Print(report, ClusterJson.Default.CheckReport, text =>
                {
                    CheckText.Write(text, verdicts);
                    text.Write(refusedOption is null ? "" : $"\n{refusedOption}\n");
                    CheckText.WriteDrift(text, drift);
                    SealedListing.Write(text, copies);
                });
                return verdicts.Any(verdict => verdict.Obstacles.Count > 0) ? ExitCode.Failed : ExitCode.Success;
            });
    }

    /// <summary>A restore works, but not with each of its options.</summary>
    private static string? RefusedOption(ClusterSurvey survey) => StaticPodLimits.Objection(
        StaticPodLimits.RestoredRelease, survey.Machines.SelectMany(machine => machine.Description.Programs, (_, program) => program.Unit));

    private static IReadOnlyList<string> Chosen(string[] named)
    {
        if (named.Except(Jobs.All).FirstOrDefault() is { } unknown)
        {
            throw new CliException($"JOB: '{unknown}' is not a job; there are {string.Join(", ", Jobs.All)}", ExitCode.Usage);
        }

        return named.Length == 0 ? Jobs.All : [.. named.Distinct()];
    }
}

/// <summary>What <c>daytwo cluster check</c> prints for programs.</summary>
internal sealed record CheckReport(IReadOnlyList<JobRow> Jobs, IReadOnlyList<BlockerRow> Drift)
{
    /// <summary>Absent for a cluster that Daytwo has built.</summary>
    public IReadOnlyList<SealedListing>? SealedCopies { get; init; }
}

internal sealed record JobRow(string Job, bool Works, bool Needed, IReadOnlyList<BlockerRow> Obstacles)
{
    public static JobRow Of(JobVerdict verdict) =>
        new(verdict.Job, verdict.Works, verdict.Needed, [.. verdict.Obstacles.Select(BlockerRow.Of)]);
}

/// <param name="Machine">Empty when it is about the cluster as a whole.</param>
internal sealed record BlockerRow(string Machine, string Message)
{
    public static BlockerRow Of(Blocker blocker) => new(blocker.Subject ?? "", blocker.Message);
}
