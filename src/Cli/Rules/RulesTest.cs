using System.CommandLine;
using System.Text.Json.Serialization;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Cli.Proof;
using Daytwo.Cli.Proof.Suites;
using Daytwo.Display;

namespace Daytwo.Cli.Rules;

/// <summary><c>daytwo rules test</c>.</summary>
internal static class RulesTest
{
    public static Command Create(Surroundings around)
    {
        var files = new Argument<string[]>("FILE")
        {
            Description = "Test suite, folder of suites, or - for standard input",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var output = CommonOptions.Output();
        var named = new Option<string[]>("--filename", "-f", "--file") { Description = "The same as FILE", HelpName = "FILE" };
        var command = new Command("test", "Run test suites for rules, without a cluster; exits 1 when a request is not evaluated as expected")
        {
            files, named, output,
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(files) is not { Tokens.Count: > 0 } && result.GetResult(named) is null)
            {
                result.AddError("name a test suite, or a folder of suites");
            }
        });
        return command
            .WithExamples(
                "daytwo rules test config/rules/tests", "daytwo rules test my-suite.yaml -o json | jq '.cases[] | select(.passed | not)'")
            .Reads(
                (parsed, _) =>
                {
                    try
                    {
                        string[] suites = [.. parsed.GetValue(files) ?? [], .. parsed.GetValue(named) ?? []];
                        var report = new TestReport(SuiteRunner.RunAll(suites, around.Input, around.Time.GetUtcNow()));
                        around
                            .Printer(parsed.GetValue(output))
                            .Print(report, TestReportJson.Default.TestReport, text => Table(text, around.Ink, report));
                        return Task.FromResult(report.Failed == 0 ? ExitCode.Success : ExitCode.Failed);
                    }
                    catch (ProofException e)
                    {
                        throw new CliException(e.Message, ExitCode.Usage, e);
                    }
                });
    }

    private static void Table(TextWriter text, Ink ink, TestReport report)
    {
        foreach (var item in report.Cases.Where(item => !item.Passed))
        {
            text.WriteLine($"{ink.Bad("FAILED")} {item.Rule}: {item.Case} ({item.File})");
            foreach (var problem in item.Problems)
            {
                text.WriteLine($"  {problem.ReplaceLineEndings("\n  ")}");
            }
        }

        foreach (var item in report.Cases.Where(item => item.Warnings.Count > 0))
        {
            text.WriteLine($"WARNING {item.Rule}: {item.Case} ({item.File})");
            foreach (var warning in item.Warnings)
            {
                text.WriteLine($"  {warning}");
            }
        }

        var table = new TextTable("RULE", "CASES", "FAILED", "HIGHEST COST");
        foreach (var rule in report.Cases.GroupBy(item => item.Rule, StringComparer.Ordinal))
        {
            table.Add(
                rule.Key,
                Human.Count(rule.Count()),
                Human.Count(rule.Count(item => !item.Passed)),
                Human.Count(rule.Max(item => item.Cost)));
        }

        table.Write(text);
    }
}

/// <summary>What <c>daytwo rules test</c> prints for programs.</summary>
internal sealed record TestReport(IReadOnlyList<CaseResult> Cases)
{
    public int Failed => Cases.Count(item => !item.Passed);
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(TestReport))]
internal sealed partial class TestReportJson : JsonSerializerContext;
