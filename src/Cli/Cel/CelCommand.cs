using System.CommandLine;
using System.Text;
using Daytwo.Cel;
using Daytwo.Cel.Cases;
using Daytwo.Cel.Json;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Cli.Cel;

/// <summary><c>daytwo cel</c>.</summary>
internal static class CelCommand
{
    public static Command Create(Surroundings around)
    {
        var minor = new Option<int>("--minor")
        {
            Description = "Minor version of the apiserver to imitate: 36 or 37",
            HelpName = "N",
            DefaultValueFactory = _ => (int)CelDialect.Kubernetes136,
        };
        NumberOption.Require(minor, number => Enum.IsDefined((CelDialect)number), "is not supported; use 36 or 37");
        return new Command("cel", "Evaluate CEL expressions as an apiserver does: JSON lines in, JSON lines out") { minor }
            .WithExamples(
                """echo '{"id":"1","expr":"object.a + 1","vars":{"object":{"a":1}}}' | daytwo cel""",
                "cat cases.jsonl | daytwo cel --minor 37")
            .Reads((parsed, _) => Task.FromResult(Answer(around, (CelDialect)parsed.GetValue(minor))));
    }

    private static int Answer(Surroundings around, CelDialect dialect)
    {
        try
        {
            AnswerLines(around, dialect);
            return ExitCode.Success;
        }
        catch (InvalidDataException e)
        {
            throw new CliException(e.Message, inner: e);
        }
    }

    private static void AnswerLines(Surroundings around, CelDialect dialect)
    {
        var output = VisibleWriter.ForData(around.Output, around.TerminalOutput);
        foreach (var (index, line) in InputText.Lines(around.Input, "standard input").Index())
        {
            if (string.IsNullOrWhiteSpace(line))
            {
                continue;
            }

            try
            {
                output.WriteLine(ExpressionCases.Answer(Encoding.UTF8.GetBytes(line), dialect));
            }
            catch (Exception e) when (e is JsonInputException or FormatException)
            {
                throw new CliException($$"""line {{index + 1}} is not a JSON object like {"expr": "1 + 1"}: {{e.Message}}""", inner: e);
            }
        }
    }
}
