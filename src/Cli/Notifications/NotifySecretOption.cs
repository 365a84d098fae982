using System.Text.RegularExpressions;
using Daytwo.Cli.CommandLine;
using Daytwo.Crds;

namespace Daytwo.Cli.Notifications;

/// <summary><c>--notify-secret</c> of <c>daytwo install</c> and <c>daytwo operator</c>.</summary>
internal static partial class NotifySecretOption
{
    /// <summary>Gives the operator the value where the option is absent.</summary>
    public const string Variable = "DAYTWO_NOTIFY_SECRET";

    private const string Name = "--notify-secret";
    private const string Off = "off";

    /// <param name="fallback">What holds without the option, for the help.</param>
    public static ValueOption<string?> Create(string fallback) => new(
        Name,
        "NAME",
        $"Secret whose key '{SecretKeys.Url}' gets each concern of 'daytwo status' when it begins and ends, or '{Off}' (default: {fallback})");

    /// <returns>The name of the Secret; null for none.</returns>
    /// <exception cref="CliException">It is no name. The message does not repeat it, because it may be the URL itself.</exception>
    public static string? Parse(string? value)
    {
        if (value is null or Off)
        {
            return null;
        }

        return SecretName().IsMatch(value)
            ? value
            : throw new CliException(
                $"{Name} takes the name of a Secret (lower-case letters, digits, hyphens and dots) or '{Off}', and no URL. Create one with "
                + $"'kubectl -n {Kinds.SecretsNamespace} create secret generic NAME --from-file={SecretKeys.Url}=FILE'",
                ExitCode.Usage);
    }

    [GeneratedRegex(@"^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\z")]
    private static partial Regex SecretName();
}
