namespace Daytwo.Cli.CommandLine;

/// <summary>The value of an option that names several things, such as <c>c1,c2</c>.</summary>
internal static class CommaList
{
    /// <param name="text">Null when the option is not given.</param>
    public static string[] Of(string? text) => (text ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
}
