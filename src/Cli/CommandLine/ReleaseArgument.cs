using System.CommandLine.Parsing;

namespace Daytwo.Cli.CommandLine;

/// <summary>A release of Kubernetes on the command line.</summary>
internal static class ReleaseArgument
{
    /// <returns>Null unless the text is a whole release, such as <c>v1.36.3</c>.</returns>
    public static System.Version? Parse(string? release) =>
        System.Version.TryParse(release?.TrimStart('v'), out var parsed) && parsed is { Build: >= 0, Revision: < 0 } ? parsed : null;

    public static void Check(SymbolResult result) => Check(result, result.Tokens.Select(token => token.Value));

    public static void Check(SymbolResult result, IEnumerable<string> releases)
    {
        if (releases.FirstOrDefault(release => Parse(release) is null) is { } wrong)
        {
            result.AddError($"'{wrong}' is not a Kubernetes release: write it in full, such as v1.36.3");
        }
    }
}
