using System.Text.RegularExpressions;

namespace Daytwo.Agent.Rehearsing;

/// <summary>What an apiserver says when an admission policy refuses. The policy's message can quote its parameters, even Secrets.</summary>
internal static partial class PolicyRefusal
{
    /// <summary>The message follows these words.</summary>
    private const string Mark = "denied request";

    public static string WithoutMessage(string text) =>
        text.IndexOf(Mark, StringComparison.Ordinal) is >= 0 and var at ? text[..(at + Mark.Length)] : text;

    /// <returns>Such as "the policy frozen"; null when no policy has refused.</returns>
    public static string? PolicyIn(string answer)
    {
        if (!answer.Contains(Mark, StringComparison.Ordinal))
        {
            return null;
        }

        return Policy().Match(WithoutMessage(answer)) is { Success: true } named ? $"the policy {named.Groups["name"].Value}" : "a policy";
    }

    [GeneratedRegex("[Pp]olicy ['\"](?<name>[a-z0-9.-]+)['\"]")]
    private static partial Regex Policy();
}
