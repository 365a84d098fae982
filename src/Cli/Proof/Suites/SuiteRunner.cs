using System.Text.Json.Nodes;
using Daytwo.Admission.Requests;
using Daytwo.ApiModel.Offline;
using Daytwo.Cli.Proof.Comparing;
using Daytwo.Cli.Proof.Files;
using Daytwo.Cli.Proof.Judging;
using Daytwo.Crds.Admission;
using Daytwo.Embedded.Admission;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Cli.Proof.Suites;

/// <summary>Runs suites: files with <c>rules</c>, paths beside the suite, and <c>cases</c>. Nothing but files is needed.</summary>
internal static class SuiteRunner
{
    /// <summary>
    /// Runs the suites of files and folders; Kubernetes objects in the same folder are skipped.
    /// <c>-</c> is standard input; its rules are relative to the current folder.
    /// </summary>
    /// <param name="wall">Decides which exceptions are active.</param>
    /// <exception cref="ProofException">A suite cannot be read, has no cases, or names a rule that
    /// does not exist; the message names the place.</exception>
    public static IReadOnlyList<CaseResult> RunAll(IEnumerable<string> paths, Stream standardInput, DateTimeOffset wall) =>
        [
            .. paths.SelectMany(path =>
                Directory.Exists(path) ? RunFolder(path, wall) : ObjectFiles.Files(path).SelectMany(file => Run(file, wall, standardInput))
            ),
        ];

    private static CaseResult[] RunFolder(string folder, DateTimeOffset wall)
    {
        CaseResult[] results =
        [
            .. from file in ObjectFiles.Files(folder)
            let documents = ObjectFiles.Documents(file, null)
            where documents.Any(document => document is JsonObject json && (json.ContainsKey("cases") || !json.ContainsKey("kind")))
            from result in Run(documents, file, wall)
            select result,
        ];
        return results.Length > 0 ? results : throw new ProofException($"there are no suites in {folder}");
    }

    private static List<CaseResult> Run(string file, DateTimeOffset wall, Stream? standardInput) =>
        Run(ObjectFiles.Documents(file, standardInput), file, wall);

    private static List<CaseResult> Run(IReadOnlyList<JsonNode> documents, string file, DateTimeOffset wall)
    {
        var results = new List<CaseResult>();
        foreach (var document in documents)
        {
            var suite = document as JsonObject;
            var rules = RuleFiles.Read(RulePaths(suite, file));
            var api = KnownKinds.With(rules.Definitions);
            if (api.RefusedDefinitions is [var refusal, ..])
            {
                throw new ProofException($"{InputText.NameOf(file)}: rules: an API would reject the {refusal}");
            }

            foreach (var (number, node) in (
                    suite!["cases"] as JsonArray
                    ?? throw new ProofException($"{InputText.NameOf(file)}: 'cases' must be a list of requests")).Index())
            {
                results.Add(Run(rules, api, CaseReader.Read(node, rules, api, $"{InputText.NameOf(file)}: cases[{number}]"), file, wall));
            }
        }

        return results.Count > 0 ? results : throw new ProofException($"there are no cases in {InputText.NameOf(file)}");
    }

    private static List<string> RulePaths(JsonObject? suite, string file)
    {
        var listed =
            suite?["rules"] as JsonArray
            ?? throw new ProofException(
                $"{InputText.NameOf(file)} is not a suite: 'rules' must be a list of files, and 'cases' a list of requests");
        var paths = listed.Select(path => Path.Combine(FolderOf(file), path?.ToString() ?? "")).ToList();
        return paths.Find(path => !Path.Exists(path)) is { } missing
            ? throw new ProofException($"{InputText.NameOf(file)}: rules: there is no file or folder {missing}")
            : paths;
    }

    /// <summary>A pipe has no folder.</summary>
    private static string FolderOf(string file) =>
        file == "-" || file.StartsWith("/dev/", StringComparison.Ordinal) || file.StartsWith("/proc/", StringComparison.Ordinal)
            ? ""
            : Path.GetDirectoryName(file)!;

    private static CaseResult Run(RuleSet rules, OfflineApi api, SuiteCase item, string file, DateTimeOffset wall)
    {
        var rule = (item.Rule is null
                ? rules.Rules.Count == 1
                    ? rules.Rules[0]
                    : null
                : rules.Rules.FirstOrDefault(rule => rule.Metadata.Name == item.Rule))
            ?? throw new ProofException(
                $"{file}: {item.Name}: name the case's rule, one of {string.Join(", ", rules.Rules.Select(rule => rule.Metadata.Name))}");
        var mode = item.Expect == Expectation.Warn ? RuleMode.Warn : RuleMode.Enforce;
        var judge = RuleJudge.Of(rule with { Spec = rule.Spec with { Mode = mode } }, rules.Exceptions, wall);
        if (judge.Problems is [var problem, ..])
        {
            return new CaseResult(file, rule.Metadata.Name, item.Name, [$"{problem.Field}: {problem.Text}"], 0);
        }

        if (item.Request.Subresource.Length == 0 && OtherVersion.Needed(rule.Spec.Match, item.Type, api) is { } version)
        {
            return new CaseResult(file, rule.Metadata.Name, item.Name, [version], 0);
        }

        if (item.Refusals.Count > 0)
        {
            return new CaseResult(file, rule.Metadata.Name, item.Name, item.Refusals, 0);
        }

        var types = new OfflineTypes(api);
        if (rule.Spec.Mutations?.Any(mutation => mutation.ApplyConfiguration is not null) == true && !types.Knows(item.Request.Kind))
        {
            var unknown = $"cannot be evaluated: applyConfiguration needs the schema of {item.Request.Kind.Kind}. Add its CRD to the "
                + "suite's 'rules', or try the object on a cluster with 'kubectl apply --dry-run=server'";
            return new CaseResult(file, rule.Metadata.Name, item.Name, [unknown], 0);
        }

        judge.Types = types;
        var judgement = judge.Judge(item.Request, item.Object, item.Cluster);
        return new CaseResult(file, rule.Metadata.Name, item.Name, [.. Problems(item, judgement)], judgement.Cost)
        {
            Warnings = item.Warnings,
        };
    }

    private static IEnumerable<string> Problems(SuiteCase item, Judgement judgement)
    {
        var actual = !judgement.Allowed ? Expectation.Deny : judgement.Warnings.Count > 0 ? Expectation.Warn : Expectation.Allow;
        var said = judgement.Allowed ? string.Join('\n', judgement.Warnings) : judgement.Message;
        if (actual != item.Expect)
        {
            yield return $"verdict: expected {Word(item.Expect)}, got {Word(actual)}{(said.Length > 0 ? $": {said}" : "")}{(judgement.Concerned ? "" : $": the rule does not match {Asked(item)}")}";
        }
        else if (item.Message is { } message && message != said)
        {
            yield return $"message: expected {message}\n              got {said}";
        }

        if (item.Result is null || !judgement.Allowed)
        {
            yield break;
        }

        var changed = judgement.Object is null ? null : item.Complete(judgement.Object);
        foreach (var refusal in changed is null ? [] : changed.Refusals.Concat(changed.Unknown))
        {
            yield return $"object: an API would reject the change: {refusal}";
        }

        if (!JsonNode.DeepEquals(item.Result, changed?.Json))
        {
            var (expected, got) = ObjectDifference.Describe(item.Result, changed?.Json);
            yield return $"object: expected {expected}\n             got {got}";
        }
    }

    /// <summary>The request of a case, in the words of rules.</summary>
    private static string Asked(SuiteCase item)
    {
        var (resource, subresource) = (item.Request.Resource, item.Request.Subresource);
        var path = subresource.Length > 0 ? $"{resource.Resource}/{subresource}" : resource.Resource;
        var apiVersion = resource.Group.Length > 0 ? $"{resource.Group}/{resource.Version}" : resource.Version;
        return $"{OperationNames.Of(item.Request.Operation)} of {path} ({apiVersion})";
    }

    private static string Word(Expectation value) => value.ToString().ToLowerInvariant();
}
