using System.CommandLine;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.Objects.Recovery;

namespace Daytwo.Cli.Objects;

/// <summary><c>daytwo backup recover</c>.</summary>
internal static class BackupRecover
{
    public static Command Create(Surroundings around)
    {
        var (source, words, revision) = (new SavedSource(around), new SelectionWords(required: true), new RevisionOption());
        var (cluster, confirmation, output) = (new ClusterOptions(), new Confirmation(), CommonOptions.Output());
        var dryRun = new Option<bool>("--dry-run") { Description = "Show what would be done, and change nothing" };
        var into = new ValueOption<string?>("--into", "NAMESPACE", "Recover into this namespace instead, to look before replacing");
        var overwrite = new Option<bool>("--overwrite") { Description = "Make objects that exist what they were (default: they stay as they are)" };
        var command = new Command("recover", "Create deleted objects again, as they were just before their deletion");
        words.AddTo(command);
        source.AddTo(command);
        revision.AddTo(command);
        foreach (var option in new Option[] { dryRun, into, overwrite })
        {
            command.Options.Add(option);
        }

        cluster.AddTo(command);
        confirmation.AddTo(command);
        command.Options.Add(output);
        return command
            .WithExamples(
                "daytwo backup recover --to s3://backups/prod namespace/shop --dry-run    # what would be done, and what is lost",
                "daytwo backup recover --to s3://backups/prod namespace/shop",
                "daytwo backup recover --to s3://backups/prod --at 14:05 namespace/shop --into shop-old",
                "daytwo backup recover --to s3://backups/prod -n shop secret/db")
            .Runs(async (parsed, ct) =>
            {
                using var transport = new HttpApiTransport(cluster.Connection(parsed, around.Time), around.Time);
                var client = new KubernetesClient(transport);
                var found = await new DeletedObjects(source, revision, around).Find(parsed, words.Of(parsed), ct);
                var request = new RecoveryRequest(found.Objects) { Into = parsed.GetValue(into), Overwrite = parsed.GetValue(overwrite) };
                Check(request);
                var plan = RecoveryPlanner.Plan(request, await new LiveStateReader(client).Read(request, ct));
                var (format, due) = (parsed.GetValue(output), !parsed.GetValue(dryRun) && !plan.IsEmpty);
                // The result goes to standard output, once; what is asked about must be seen in any case.
                var text = format == OutputFormat.Table ? around.Output : around.Error;
                if (format == OutputFormat.Table || (due && !confirmation.IsGiven(parsed)))
                {
                    text.WriteLine($"From {found.Origin}:");
                    Print(text, plan, around.Ink);
                    if (found.Unsigned is { } warning)
                    {
                        text.WriteLine(warning);
                    }
                }

                if (ObjectPrinter.Remedy(found.Objects.Select(saved => saved.Obstacle)) is { } remedy)
                {
                    around.Error.WriteLine(remedy);
                }

                IReadOnlyList<RecoveryResult> results = [];
                if (due)
                {
                    await confirmation.Ask(parsed, $"{Human.Count(plan.Steps.Count(step => step.IsDue), "object")} will be written.", around, ct);
                    results = await new Recoverer(client, around.Time)
                        .Run(plan, result => (format == OutputFormat.Table ? around.Output : TextWriter.Null).WriteLine(Line(result)), ct);
                }

                if (format == OutputFormat.Table)
                {
                    around.Output.WriteLine(Summary(results, plan, due));
                }

                var byKey = results.ToDictionary(result => result.Key);
                var report = new RecoveryReport(
                    found.Snapshot,
                    found.Revision,
                    found.Unsigned is null,
                    !due,
                    [.. plan.Steps.Select(step => RecoveryRow.Of(step, byKey.GetValueOrDefault(step.Key)))]);
                around.Printer(format).Print(report, ObjectReportsJson.Default.RecoveryReport, _ => { });
                return results.Any(result => result.Outcome == RecoveryOutcome.Refused) ? ExitCode.Failed : ExitCode.Success;
            });
    }

    /// <exception cref="CliException">Objects of several namespaces would meet in one.</exception>
    private static void Check(RecoveryRequest request)
    {
        var count = request.Objects
            .Select(saved => saved.Key is { Group: "", Plural: "namespaces" } ? saved.Key.Name : saved.Key.Namespace)
            .OfType<string>()
            .Distinct()
            .Count();
        if (request.Into is not null && count != 1)
        {
            throw new CliException($"--into takes the objects of one namespace, and these are of {count}; name it with -n", ExitCode.Usage);
        }
    }

    private static string Summary(IReadOnlyList<RecoveryResult> results, RecoveryPlan plan, bool due)
    {
        if (plan.IsEmpty)
        {
            return plan.Steps.Any(step => step.Action == RecoveryAction.Impossible)
                ? "Nothing was recovered. The notes say why it is impossible."
                : "Nothing is missing. --at chooses an earlier moment, --overwrite makes objects that exist what they were.";
        }

        if (!due)
        {
            return "Nothing was changed. Run the command without --dry-run to do this.";
        }

        var refused = results.Count(result => result.Outcome == RecoveryOutcome.Refused);
        var recovered = $"{Human.Count(results.Count - refused, "object")} recovered";
        return refused == 0 ? $"{recovered}." : $"{recovered}, {refused} refused. Correct the causes, then run the command again.";
    }

    private static string Line(RecoveryResult result) => VisibleText.Of(
        $"{result.Key}: {result.Outcome.ToString().ToLowerInvariant()}{(result.Why is null ? "" : ": " + result.Why)}");

    private static string Why(RecoveryStep step)
    {
        const string again = "created again by ";
        var note = step.Notes[0];
        return note.StartsWith(again, StringComparison.Ordinal) ? again + "controllers" : VisibleText.Of(note);
    }

    private static void Print(TextWriter text, RecoveryPlan plan, Ink ink)
    {
        var table = new TextTable("ACTION", "OBJECT", "NAMESPACE", "NOTES");
        foreach (var step in plan.Steps.Where(step => step.Action != RecoveryAction.LeaveOut))
        {
            table.Add(
                step.Action switch
                {
                    RecoveryAction.Create => ink.Good("create"),
                    RecoveryAction.Replace => ink.Heed("replace"),
                    RecoveryAction.Keep => "keep",
                    _ => ink.Bad("impossible"),
                },
                VisibleText.Of(step.Key.ToString()),
                VisibleText.Of(step.Key.Namespace ?? "-"),
                VisibleText.Of(string.Join("; ", step.Notes)));
        }

        // There may be thousands of pods and events.
        foreach (var group in plan.Steps
            .Where(step => step.Action == RecoveryAction.LeaveOut)
            .GroupBy(step => (step.Key.Resource, step.Key.Namespace, Why: Why(step))))
        {
            table.Add("leave out", $"{group.Count()} {VisibleText.Of(group.Key.Resource)}", VisibleText.Of(group.Key.Namespace ?? "-"), group.Key.Why);
        }

        table.Write(text);
    }
}
