using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Crds;

namespace Daytwo.Cli.Proof.Files;

/// <summary>Reads rules and exceptions from files.</summary>
internal static class RuleFiles
{
    private const string Rule = "AdmissionRule";
    private const string Exception = "RuleException";

    /// <summary>Every AdmissionRule and RuleException, with the defaults that the API would give them; other objects are skipped.</summary>
    /// <exception cref="ProofException">A file cannot be read, an API would reject a rule or an
    /// exception, or two rules have the same name.</exception>
    public static RuleSet Read(IEnumerable<string> paths) => Of(ObjectFiles.Read(paths));

    /// <inheritdoc cref="Read(IEnumerable{string})"/>
    /// <param name="standardInput">Read for the path <c>-</c>.</param>
    public static RuleSet Read(IEnumerable<string> paths, Stream standardInput) => Of(ObjectFiles.Read(paths, standardInput));

    private static RuleSet Of(IEnumerable<FileObject> objects)
    {
        var (rules, exceptions, definitions) = (new List<AdmissionRule>(), new List<RuleException>(), new List<JsonObject>());
        foreach (var item in objects)
        {
            if (KnownKinds.IsDefinition(item.Json))
            {
                definitions.Add(item.Json);
            }
            else if (IsOwn(item.Json))
            {
                var accepted = Accepted(item);
                switch (accepted.Text("kind"))
                {
                    case Rule:
                        rules.Add(accepted.Deserialize(CrdsJson.Default.AdmissionRule)!);
                        break;
                    case Exception:
                        exceptions.Add(accepted.Deserialize(CrdsJson.Default.RuleException)!);
                        break;
                }
            }
        }

        if (rules.GroupBy(rule => rule.Metadata.Name, StringComparer.Ordinal).FirstOrDefault(group => group.Count() > 1) is { } twice)
        {
            throw new ProofException($"the AdmissionRule {twice.Key} is in the files twice: remove one");
        }

        return new RuleSet(rules, exceptions) { Definitions = definitions };
    }

    /// <summary>
    /// Whether an object is a rule or an exception, or is meant to be one: one with a wrong apiVersion or kind must not be skipped.
    /// </summary>
    private static bool IsOwn(JsonObject json) =>
        json.Text("kind") is Rule or Exception
        || (json.Text("apiVersion")!.StartsWith(Kinds.Group + "/", StringComparison.Ordinal)
            && KnownKinds.Api.Resource(json.Text("apiVersion")!, json.Text("kind")!) is null);

    private static JsonObject Accepted(FileObject item)
    {
        var read = KnownKinds.Api.Read(item.Json);
        string[] refusals =
            read.Type is null && read.Refusals.Count == 0
                ? [$"apiVersion: '{item.Json.Text("apiVersion")}' has no such kind; write {Kinds.ApiVersion}"]
            : read.Refusals.Count > 0 ? [.. read.Refusals]
            : read.Unknown.Count > 0 ? [.. read.Unknown] // a rule without one of its fields would mean something else
            : [.. KnownKinds.Api.Check(read)];
        return refusals.Length == 0
            ? read.Json
            : throw new ProofException(
                $"{item.File}: an API would reject the {item.Json.Text("kind")} {item.Json.Text("metadata", "name")}: {string.Join("; ", refusals)}");
    }
}

/// <summary>Rules with the exceptions that may name them.</summary>
internal sealed record RuleSet(IReadOnlyList<AdmissionRule> Rules, IReadOnlyList<RuleException> Exceptions)
{
    /// <summary>CustomResourceDefinitions in the same files.</summary>
    public IReadOnlyList<JsonObject> Definitions { get; init; } = [];
}
