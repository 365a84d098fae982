using System.CommandLine;
using System.Globalization;
using System.Net;
using Daytwo.Cli.Output;

namespace Daytwo.Cli.CommandLine;

/// <summary>Options that mean the same wherever they appear.</summary>
internal static class CommonOptions
{
    /// <summary><c>-o, --output table|json|yaml</c>.</summary>
    public static Option<OutputFormat> Output() => EnumOption.Of("--output", "How to print the result", OutputFormat.Table, "-o");

    /// <param name="shown">What the command shows in place of its work.</param>
    public static Option<bool> DryRun(string shown) => new("--dry-run") { Description = $"Change nothing, and only show {shown}" };
}

/// <summary>Options that take a count.</summary>
internal static class NumberOption
{
    /// <summary>A whole number from 1; null when it was not given.</summary>
    public static Option<int?> Count(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "N",
        CustomParser = argument =>
        {
            var text = argument.Tokens[0].Value;
            if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var count) && count > 0)
            {
                return count;
            }

            argument.AddError($"{name}: '{text}' is not valid; use a whole number from 1");
            return null;
        },
    };

    /// <summary>Checks the words as they were typed: asking the parser for the value throws when one is no number.</summary>
    /// <param name="refusal">Follows the name of the option and its value.</param>
    public static void Require(Option option, Func<int, bool> isAllowed, string refusal) => option.Validators.Add(result =>
    {
        foreach (var token in result.Tokens)
        {
            if (!int.TryParse(token.Value, CultureInfo.InvariantCulture, out var number) || !isAllowed(number))
            {
                result.AddError($"{option.Name}: '{token.Value}' {refusal}");
            }
        }
    });
}

/// <summary>Options that take the address of a server.</summary>
internal static class UrlOption
{
    /// <summary>An http or https address of a server, without a path; null when it was not given.</summary>
    public static Option<Uri?> Server(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "URL",
        CustomParser = argument =>
        {
            var text = argument.Tokens[0].Value;
            if (Uri.TryCreate(text, UriKind.Absolute, out var url)
                && url.Scheme is "http" or "https"
                && url is { PathAndQuery: "/", UserInfo: "", Fragment: "" })
            {
                return url;
            }

            argument.AddError($"{name}: '{Shown(text)}' is not a server address; write it as https://HOST:PORT");
            return null;
        },
    };

    /// <summary>What comes before an '@' may be a password.</summary>
    private static string Shown(string text) => text.Contains('@', StringComparison.Ordinal) ? "…" + text[text.LastIndexOf('@')..] : text;
}

/// <summary>Addresses to listen on, as users write them.</summary>
internal static class ListenAddress
{
    /// <exception cref="CliException">It is not an address with a port.</exception>
    public static IPEndPoint Parse(string option, string text) => ParseOrNull(text)
        ?? throw new CliException($"{option}: '{text}' is not an address; write it as 127.0.0.1:8080", ExitCode.Usage);

    /// <returns>Null for <c>off</c>.</returns>
    /// <exception cref="CliException">It is not an address with a port.</exception>
    public static IPEndPoint? ParseOrOff(string option, string text) => text == "off" ? null : ParseOrNull(text)
        ?? throw new CliException($"{option}: '{text}' is not an address; write it as 127.0.0.1:8080, or off", ExitCode.Usage);

    private static IPEndPoint? ParseOrNull(string text) =>
        IPEndPoint.TryParse(text, out var address) && text.Contains(':', StringComparison.Ordinal) ? address : null;
}
