using System.Security.Cryptography;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Cli.Proof;
using Daytwo.Cli.Proof.Comparing;
using Daytwo.Cli.Proof.Drills;
using Daytwo.Cli.Proof.Files;
using Daytwo.Cli.Proof.Measuring;
using Daytwo.Cli.Proof.Replaying;
using Daytwo.Cli.Proof.Reporting;
using Daytwo.Cli.Proof.Sandbox;
using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Display;
using Daytwo.Kubernetes.Discovery;

namespace Daytwo.Cli.Rules;

/// <summary>One comparison from making its objects to removing them.</summary>
internal sealed class CompareRun(
    Surroundings around,
    ComparisonPlace place,
    ComparisonOptions options,
    MeasuringOptions? measuring,
    IReadOnlyList<Drill> drills,
    string? page,
    OutputFormat format)
{
    public async Task<int> Run(RuleSet rules, CancellationToken ct)
    {
        var (startedAt, start) = (around.Time.GetUtcNow(), around.Time.GetTimestamp());
        var version = (await new DiscoveryClient(place.Client.Transport).Version(ct)).Required();
        var run = "compare-" + RandomNumberGenerator.GetHexString(6, lowercase: true);
        var made = new MadeObjects(place.Client, run);
        IReadOnlyList<RuleComparison> compared;
        IReadOnlyList<Measurement> measured = [];
        IReadOnlyList<DrillResult> drilled = [];
        using (var line = around.Progress())
        {
            try
            {
                compared = await new ComparisonRun(place.ApiServers, made, options, run, around.Time).Run(rules, new Shown(line), ct);
                if (measuring is not null)
                {
                    measured = await new MeasuringRun(place.ApiServers[0], made, measuring, run, around.Time).Run(
                        AboutPods(rules), run, new Shown(line), ct);
                }

                if (OperatingSystem.IsLinux() && drills.Count > 0)
                {
                    await using var faults = await LocalFaults.Prepare(place, around.Time, ct);
                    drilled = await new DrillRun(place.ApiServers, made, faults, run, run, around.Time).Run(
                        rules, options.Given, drills, new Shown(line), ct);
                }
            }
            catch (ProofException e) when (place.WebhookLog is { } log)
            {
                throw new CliException($"{e.Message}\nThe end of the log of the webhooks:\n{log}", inner: e);
            }
            finally
            {
                await Remove(made, line);
            }
        }

        var report = new ComparisonReport(
            startedAt,
            around.Time.GetElapsedTime(start).TotalSeconds,
            RunEnvironment.OfMachine(version.GitVersion ?? "", place.Programs),
            compared,
            measured,
            drilled,
            Normalisation.All);
        if (page is not null)
        {
            await File.WriteAllTextAsync(page, HtmlPage.Write(report), ct);
        }

        around.Printer(format).Print(report, ReportJson.Default.ComparisonReport, text => ComparisonTable.Write(text, around.Ink, report));
        return report.Equal && report.Recovered ? ExitCode.Success : ExitCode.Failed;
    }

    private static AdmissionRule AboutPods(RuleSet rules) =>
        rules.Rules.FirstOrDefault(rule =>
            rule.Spec.Match.ResourceRules.Any(match =>
                match.Resources.Contains("pods")
                && match.Operations.Any(operation => operation is AdmissionOperation.Create or AdmissionOperation.Any)))
        ?? throw new CliException("--measure: none of the rules is about the creation of pods, which is what is measured", ExitCode.Usage);

    /// <summary>A control plane of this run's own goes with all it holds.</summary>
    private async Task Remove(MadeObjects made, ProgressLine line)
    {
        if (place.Plane is not null)
        {
            return;
        }

        line.Report("removing what was made", 0, null);
        foreach (var left in await made.RemoveAll(around.Time))
        {
            await around.Error.WriteLineAsync($"daytwo: could not remove {left}; it has the label {MadeObjects.RunLabel}");
        }
    }

    private sealed class Shown(ProgressLine line) : IProgress<ComparisonProgress>
    {
        public void Report(ComparisonProgress value) => line.Report(value.Step, value.Done, value.Total, Human.Count);
    }
}
