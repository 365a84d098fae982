using Daytwo.Cli.Output;
using Daytwo.Cli.Proof.Auditing;
using Daytwo.Display;

namespace Daytwo.Cli.Rules;

/// <summary>Prints an audit for people: what is wrong, then a line for each rule.</summary>
internal static class AuditTable
{
    private const int LongestMessage = 200;

    public static void Write(TextWriter text, AuditReport report)
    {
        if (report.Results.Any())
        {
            var wrong = new TextTable("RESULT", "RULE", "OBJECT", "MESSAGE");
            foreach (var result in report.Results)
            {
                wrong.Add(result.Outcome.ToString().ToLowerInvariant(), result.Rule, Name(result.Object), Line(result.Message));
            }

            wrong.Write(text);
            text.WriteLine(report.LeftOff > 0 ? $"… and {Human.Count(report.LeftOff)} more; --max-results shows more of them\n" : "");
        }

        var rules = new TextTable("RULE", "PASS", "FAIL", "WARN", "ERROR", "SKIP");
        foreach (var (rule, counts) in report.Rules)
        {
            rules.Add(
                rule,
                Human.Count(counts.Pass),
                Human.Count(counts.Fail),
                Human.Count(counts.Warn),
                Human.Count(counts.Error),
                Human.Count(counts.Skip));
        }

        rules.Write(text);
        text.WriteLine();
        var rate = report.Seconds > 0 ? report.Objects / report.Seconds : 0;
        text.WriteLine(
            $"{Human.Count(report.Objects)} {(report.Objects == 1 ? "object" : "objects")} in {Human.Duration(TimeSpan.FromSeconds(report.Seconds))} ({Human.Count(rate)}/s): {Conclusion(report)}");
    }

    /// <summary>Whether no rule has passed an object, and that may be because all rules, or objects, were skipped.</summary>
    public static bool HasOnlySkipped(AuditReport report) =>
        report.Summary.Skip > 0
        && HasNoPass(report)
        && (report.Rules.Any(rule => rule is { Rule: AuditResult.Api, Summary.Skip: > 0 })
            || report.Rules.All(rule => rule.Rule == AuditResult.Api || rule.Summary.Skip > 0));

    private static bool HasNoPass(AuditReport report) => report.Rules.All(rule => rule.Rule == AuditResult.Api || rule.Summary.Pass == 0);

    private static string Conclusion(AuditReport report) => report switch
    {
        { Summary.Fail: > 0 } or { Summary.Warn: > 0 } => "rules are violated",
        { Summary.Error: > 0 } => "not everything could be evaluated",
        _ when HasOnlySkipped(report) => "nothing was checked, for the reasons above",
        { Objects: 0 } => "there is nothing to evaluate",
        _ when HasNoPass(report) => "no rule applies to any of them",
        _ => "nothing violates a rule",
    };

    private static string Name(AuditedObject? about) => about switch
    {
        null => "-",
        { Namespace: { } ns } => $"{about.Kind} {ns}/{about.Name}",
        _ => $"{about.Kind} {about.Name}",
    };

    private static string Line(string message)
    {
        var line = message.ReplaceLineEndings(" ");
        return line.Length <= LongestMessage ? line : line[..LongestMessage] + "…";
    }
}
