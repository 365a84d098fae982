using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Daytwo.Cli.Proof.Replaying;

/// <summary>
/// What a client got for a request, without what differs between any two requests or by the
/// outlet's way of speaking (<see cref="Normalisation"/>).
/// </summary>
/// <param name="Code">The HTTP status.</param>
/// <param name="Reason">As in <c>metav1.Status</c>; empty for what was admitted.</param>
/// <param name="Message">Why it was not admitted; else empty.</param>
/// <param name="Object">The object as it would be stored; null unless one was answered.</param>
/// <param name="Text">The object as one text, for comparing.</param>
internal sealed record Answer(
    AnswerKind Kind, int Code, string Reason, string Message, IReadOnlyList<string> Warnings, JsonObject? Object, string Text)
{
    /// <summary>The body as it came, nothing taken out.</summary>
    internal byte[] Body { get; init; } = [];
}

/// <summary>What an apiserver did with a request.</summary>
internal enum AnswerKind
{
    /// <summary>It would have been done.</summary>
    Admitted,

    /// <summary>A rule refused it, or could not be judged.</summary>
    Refused,

    /// <summary>The API refused it for reasons of its own, such as an invalid object.</summary>
    Rejected,

    /// <summary>There was no verdict: the apiserver failed, or a webhook that must answer did not.</summary>
    Failed,
}

/// <summary>Takes the outlets' ways of speaking out of what they say (<see cref="Normalisation.All"/>).</summary>
internal static partial class AnswerText
{
    /// <summary>Whether a rule refused, and what it says.</summary>
    public static bool TryRefusal(string message, out string said)
    {
        var match = Refusal().Match(message);
        said = match.Success ? match.Groups["said"].Value : message;
        return match.Success;
    }

    public static string Warning(string text) => WarningPrefix().Replace(text, "");

    [GeneratedRegex(
        """^(\S+ "[^"]*" is forbidden: )?(ValidatingAdmissionPolicy '[^']*'( with binding '[^']*')? denied request: |policy ('[^']*' with binding '[^']*'|"[^"]*") denied request: |admission webhook "[^"]*" denied the request(: (AdmissionRule '[^']*' (denied request|could not change the object): )?|(?= without explanation)))(?<said>.*)$""",
        RegexOptions.Singleline)]
    private static partial Regex Refusal();

    [GeneratedRegex("^Validation failed for (ValidatingAdmissionPolicy '[^']*' with binding|AdmissionRule) '[^']*': ")]
    private static partial Regex WarningPrefix();
}
