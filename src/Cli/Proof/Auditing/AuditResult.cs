using System.Text.Json.Nodes;

namespace Daytwo.Cli.Proof.Auditing;

/// <summary>What a rule says of an object, or why it says nothing.</summary>
/// <param name="Rule">Its name, or <see cref="Api"/>.</param>
/// <param name="Check">The field of the rule that decided, such as <c>validations[0]</c>; null when no single one did.</param>
/// <param name="Message">The message that admission would return, shortened when it is long.</param>
/// <param name="Object">Null when the rule as a whole is meant.</param>
internal sealed record AuditResult(string Rule, string? Check, AuditOutcome Outcome, string Message, AuditedObject? Object)
{
    /// <summary>Stands for a rule's name where the API itself would refuse an object. No rule can be called so.</summary>
    public const string Api = "(API)";

    /// <summary>Of the rule's annotation <c>daytwo.dev/severity</c>; null when it has none.</summary>
    public string? Severity { get; init; }

    /// <summary>Of the rule's annotation <c>daytwo.dev/category</c>; null when it has none.</summary>
    public string? Category { get; init; }
}

/// <summary>
/// The result of a rule for an object, as PolicyReports name it; worst first, which is the order in which results are kept.
/// </summary>
internal enum AuditOutcome
{
    /// <summary>The object breaks the rule.</summary>
    Fail,

    /// <summary>It could not be judged: an expression failed.</summary>
    Error,

    /// <summary>The object breaks a rule in mode Warn, or a rule would still change it.</summary>
    Warn,

    /// <summary>The rule, or an exception of it, cannot be judged on stored objects.</summary>
    Skip,

    /// <summary>The object keeps the rule.</summary>
    Pass,
}

/// <summary>Which object a result is about; nothing of what it holds.</summary>
/// <param name="Namespace">Null for objects without one.</param>
/// <param name="Uid">Null for objects of files.</param>
internal sealed record AuditedObject(string ApiVersion, string Kind, string? Namespace, string Name, string? Uid)
{
    internal static AuditedObject Of(JsonObject json) =>
        new(
            json.Text("apiVersion") ?? "",
            json.Text("kind") ?? "",
            json.Text("metadata", "namespace"),
            json.Text("metadata", "name") ?? "",
            json.Text("metadata", "uid"));
}
