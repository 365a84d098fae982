using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;
using Daytwo.Cel;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Proof;
using Daytwo.Cli.Proof.Explaining;
using Daytwo.Cli.Proof.Files;
using Daytwo.Display;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.Rules.Schemas;
using Daytwo.Rules.Spelling;

namespace Daytwo.Cli.Rules;

/// <summary><c>daytwo rules explain</c>.</summary>
internal static class RulesExplain
{
    public static Command Create(Surroundings around)
    {
        var (cluster, rules, output) = (new ClusterOptions(), new RuleOptions(), CommonOptions.Output());
        var cost = new Option<bool>("--cost")
        {
            Description =
                "Measure what expressions cost, on small objects and on the largest that the API accepts; takes some seconds for a rule",
        };
        var objects = new Option<string[]>("--objects")
        {
            Description =
                "File or folder of small objects to measure costs with, or - for standard input; may be repeated (default: common resources)",
            HelpName = "FILE",
        };
        var policies = new Option<bool>("--policies") { Description = "Also print the policies and bindings that are made of the rule" };
        var command = new Command(
            "explain",
            "Check a rule for mistakes, such as misspelt fields, and show its types, costs and exceptions; exits 1 when it cannot be served or has such a field")
        {
            cost,
            objects,
            policies,
            output,
        };
        rules.AddTo(command);
        cluster.AddTo(command);
        return command
            .WithExamples(
                "daytwo rules explain no-latest-tag",
                "daytwo rules explain -f config/rules/no_latest_tag.yaml --cost",
                "daytwo rules explain -f my-rule.yaml -f my-crd.yaml",
                "daytwo rules explain -f my-rule.yaml -o json | jq '.[].rendered[]'")
            .Reads(
                async (parsed, ct) =>
                {
                    HttpApiTransport? transport = null;
                    try
                    {
                        var samples =
                            parsed.GetValue(cost) || parsed.GetValue(objects) is { Length: > 0 }
                                ? ObjectFiles.Read(parsed.GetValue(objects) ?? [], around.Input).Select(item => item.Json).ToList()
                                : null;
                        var set = await rules.Read(parsed, around.Input, () => new KubernetesClient(Connect()), ct);
                        var asksCluster = !rules.FromFiles(parsed) || (set.Definitions.Count == 0 && NamesCluster(parsed));
                        var api = asksCluster ? TryConnect(Connect, around) : null;
                        var (all, isMisspelt) = await Explain(set, api, samples, around.Time, ct);
                        var withPolicies = parsed.GetValue(policies);
                        around
                            .Printer(parsed.GetValue(output))
                            .Print(all, ExplanationJson.Default.IReadOnlyListRuleExplanation, text => Write(text, all, withPolicies));
                        return all.All(explained => explained.Servable) && !isMisspelt ? ExitCode.Success : ExitCode.Failed;
                    }
                    catch (ProofException e)
                    {
                        throw new CliException($"--objects: {e.Message}", ExitCode.Usage, e);
                    }
                    finally
                    {
                        transport?.Dispose();
                    }

                    HttpApiTransport Connect() => transport ??= new HttpApiTransport(cluster.Connection(parsed, around.Time), around.Time);
                });
    }

    /// <summary>Files are explained without a cluster, unless the command line names one.</summary>
    private static bool NamesCluster(ParseResult parsed) =>
        parsed.Tokens.Any(token => token is { Type: TokenType.Option, Value: "--kubeconfig" or "--context" });

    /// <summary>Files do not need a cluster, so a kubeconfig that cannot be used is no failure.</summary>
    private static HttpApiTransport? TryConnect(Func<HttpApiTransport> connect, Surroundings around)
    {
        try
        {
            return connect();
        }
        catch (CliException e)
        {
            around.Error.WriteLine($"warning: fields are checked without the cluster: {e.Message}");
            return null;
        }
    }

    /// <param name="cluster">Whose schemas count; null for those that are known without a cluster.</param>
    private static async Task<(IReadOnlyList<RuleExplanation> All, bool IsMisspelt)> Explain(
        RuleSet set, IApiTransport? cluster, IReadOnlyList<JsonObject>? samples, TimeProvider time, CancellationToken ct)
    {
        ISchemaSource source = cluster is null ? new OfflineSchemas(KnownKinds.With(set.Definitions)) : new ClusterSchemas(cluster);
        var against = cluster is null ? $"Kubernetes {OfflineApi.KubernetesVersion} and the CRDs in the files" : "the cluster";
        var schemas = new SchemaCache(source, time);
        await schemas.ReadIndex(ct);
        var all = new List<RuleExplanation>();
        var isMisspelt = false;
        foreach (var rule in set.Rules)
        {
            var explained = RuleExplanation.Of(rule, set.Exceptions, time.GetUtcNow(), samples);
            var resources = await MatchedResource.Of(rule.Spec.Match, schemas, ct);
            var fields = FieldReport.Of(rule, FieldReport.ExceptionsOf(rule, set.Exceptions, time.GetUtcNow()), resources);
            isMisspelt |= fields.Mistakes.Count > 0;
            all.Add(explained with
            {
                Findings = fields.Among(explained.Findings),
                CheckedAgainst = schemas.IndexProblem is null ? against : null,
                NotChecked = fields.NotChecked,
            });
        }

        return (all, isMisspelt);
    }

    private static void Write(TextWriter text, IReadOnlyList<RuleExplanation> all, bool withPolicies)
    {
        foreach (var rule in all)
        {
            text.WriteLine($"{rule.Rule}: mode {rule.Mode}, outlet {rule.Outlet}{(rule.Servable ? "" : ", CANNOT be served")}");
            Lines("matches", rule.Matches);
            Lines("when no webhook answers", rule.WithoutWebhook is null ? [] : [rule.WithoutWebhook]);
            Lines("error", rule.Problems);
            foreach (var finding in rule.Findings)
            {
                Lines($"{finding.Level}".ToLowerInvariant(), [$"{finding.Field}: {finding.Message}"]);
            }

            Lines("fields checked against", rule.CheckedAgainst is null ? [] : [rule.CheckedAgainst]);
            Lines("not checked", rule.NotChecked);
            Lines("exception", rule.Exceptions);
            Lines("expired exception", rule.Expired);
            Lines("type", rule.Expressions.Select(expression => $"{expression.Field}: {expression.Type ?? "does not compile"}"));
            Lines(
                "cost",
                rule.Expressions.Where(expression => expression.Cost is not null)
                    .Select(expression => $"{expression.Field}: {Cost(expression.Cost!)}"));
            foreach (var item in withPolicies ? rule.Rendered : [])
            {
                text.WriteLine("---");
                YamlText.Write(text, item);
            }

            text.WriteLine();
        }

        void Lines(string what, IEnumerable<string> lines)
        {
            foreach (var line in lines)
            {
                text.WriteLine($"  {what}: {line.ReplaceLineEndings("\n    ")}");
            }
        }
    }

    private static string Cost(ExpressionCost cost) =>
        $"{Human.Count(cost.Small)} on a small object, {Human.Count(cost.Large)} on the worst large one found ({cost.LargeObject}){(cost.OverBudget ? ", which is OVER BUDGET: failurePolicy then decides" : "")}; the budget is {Human.Count(CelProgram.DefaultCostLimit)} for an expression or variable, {Human.Count(RuleExplanation.Budget)} in all";
}
