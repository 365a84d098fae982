using System.CommandLine;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Cli.Proof;
using Daytwo.Cli.Proof.AuditLog;
using Daytwo.Display;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Cli.Rules;

/// <summary><c>daytwo rules compare-log</c>.</summary>
internal static class RulesCompareLog
{
    private const int MostShown = 10;

    public static Command Create(Surroundings around)
    {
        var files = new Argument<string[]>("FILE")
        {
            Description =
                "Audit log of an apiserver in JSON format, plain or gzipped; a folder for all logs in it, or - for standard input",
            Arity = ArgumentArity.OneOrMore,
        };
        var output = CommonOptions.Output();
        return new Command(
            "compare-log",
            "Check in audit logs whether policy and webhook evaluated live requests alike, for rules with spec.outlet Both in mode Warn, Audit or Shadow; exits 1 when they did not")
        {
            files,
            output,
        }
            .WithExamples(
                "daytwo rules compare-log /var/log/kubernetes/audit.log",
                "daytwo rules compare-log /var/log/kubernetes/audit*.log*            # also rotated and compressed ones",
                "ssh controller-1 cat /var/log/kubernetes/audit.log | daytwo rules compare-log - -o json")
            .Reads(
                (parsed, _) =>
                {
                    var comparison = new LogComparison();
                    using (var line = around.Progress())
                    {
                        foreach (var file in parsed.GetValue(files)!.SelectMany(LogFiles))
                        {
                            Read(around, file, comparison, line);
                        }
                    }

                    var report = comparison.Finish();
                    around.Printer(parsed.GetValue(output)).Print(report, LogJson.Default.LogReport, text => Write(text, report));
                    return Task.FromResult(report.Different == 0 ? ExitCode.Success : ExitCode.Failed);
                });
    }

    /// <summary>The logs of a folder, the oldest first as apiservers name them: <c>audit-TIME.log.gz</c> before <c>audit.log</c>.</summary>
    private static IEnumerable<string> LogFiles(string path)
    {
        if (InputText.IsStandardInput(path) || File.Exists(path))
        {
            return [path];
        }

        string[] logs = Directory.Exists(path)
            ?
            [
                .. Directory
                    .EnumerateFiles(path)
                    .Where(file => Path.GetFileName(file).Contains(".log", StringComparison.Ordinal))
                    .Order(StringComparer.Ordinal),
            ]
            : throw new CliException($"there is no file or folder {path}", ExitCode.Usage);
        return logs.Length > 0 ? logs : throw new CliException($"there are no logs (*.log, *.log.gz) in {path}", ExitCode.Usage);
    }

    private static void Read(Surroundings around, string file, LogComparison comparison, ProgressLine line)
    {
        var name = InputText.NameOf(file);
        var (number, cutOff) = (0, 0);
        try
        {
            using var stream = InputText.IsStandardInput(file) ? around.Input : File.OpenRead(file);
            foreach (var read in InputText.Lines(stream, name))
            {
                number++;
                if (read.Length == 0)
                {
                    continue;
                }

                if (cutOff > 0
                    || !read.StartsWith('{')
                    || (read.EndsWith('}') && !read.Contains("\"audit.k8s.io/", StringComparison.Ordinal)))
                {
                    throw NotAnEvent(name, cutOff > 0 ? cutOff : number);
                }

                // The apiserver may have been writing the last line when the log was copied.
                if (!read.EndsWith('}'))
                {
                    cutOff = number;
                    continue;
                }

                comparison.Add(read);
                line.Report("reading events", comparison.Events, null, Human.Count);
            }
        }
        catch (ProofException e)
        {
            throw NotAnEvent(name, number, e.InnerException?.Message ?? e.Message);
        }
        catch (InvalidDataException e)
        {
            throw new CliException(e.Message, ExitCode.Usage, e);
        }
    }

    private static CliException NotAnEvent(string name, int line, string? why = null) =>
        new($"{name}, line {line}, is not an audit event in JSON format{(why is null ? "" : $": {why}")}", ExitCode.Usage);

    private static void Write(TextWriter text, LogReport report)
    {
        var table = new TextTable("RULE", "REQUESTS", "BREAK IT", "DIFFERENT", "UNKNOWN");
        foreach (var rule in report.Rules)
        {
            table.Add(
                rule.Rule, Human.Count(rule.Requests), Human.Count(rule.Broken), Human.Count(rule.Different), Human.Count(rule.Unknown));
        }

        table.Write(text);
        text.WriteLine();
        foreach (var difference in report.Differences.Take(MostShown))
        {
            text.WriteLine($"{difference.Rule}: {difference.Request} ({difference.Time}, audit id {difference.AuditId})");
            text.WriteLine($"  policy:  {Said(difference.Policy)}");
            text.WriteLine($"  webhook: {Said(difference.Webhook)}");
        }

        text.WriteLine(
            report.Events == 0 ? "nothing to compare: there are no audit events"
            : report.Requests == 0
                ? $"nothing to compare in {Human.Count(report.Events)} events: a rule must have spec.outlet Both, mode Warn, Audit or Shadow, and be Ready; and the audit policy must log its requests"
            : report.Different == 0 ? $"equal: {Human.Count(report.Requests)} live requests were evaluated alike by policy and webhook"
            : $"NOT equal: {Human.Count(report.Different)} of {Human.Count(report.Requests)} live requests were evaluated differently");
    }

    private static string Said(IReadOnlyList<string> messages) => messages.Count == 0 ? "passes" : string.Join("; ", messages);
}
