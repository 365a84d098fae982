using System.Text.RegularExpressions;

namespace Daytwo.Hosts.Swapping;

/// <summary>
/// What kubelet and kube-proxy say of their feature gates and configuration files. They look at neither before they obey
/// <c>--version</c>, so they are started in a way that ends right after.
/// </summary>
internal static partial class ConfigurationTrial
{
    /// <summary>No port, so that kubelet ends when it has read everything else.</summary>
    public const string Impossible = Port + "=-1";

    /// <summary>Lets kube-proxy write what it has read into a file, and end.</summary>
    public const string OnlyWrite = "--write-config-to";

    private const string Port = "--healthz-port";

    /// <param name="said">Its messages; null when it did not fail.</param>
    /// <returns>What it objects to; null when that is only the port.</returns>
    public static string? OfKubelet(string? said) => Objection(PortAmongOthers().Replace(said ?? "", ""), Port);

    /// <inheritdoc cref="OfKubelet"/>
    public static string? OfProxy(string? said) => Objection(said, OnlyWrite);

    /// <param name="own">What this trial added. A release that does not know it cannot be tried.</param>
    private static string? Objection(string? said, string own) =>
        Fault().Match(said ?? "") is { Success: true } fault && !fault.Value.Contains(own, StringComparison.Ordinal) ? fault.Groups["text"].Value : null;

    /// <summary>Kubelet lists all that is invalid in one message, such as the machine's cgroups beside the port.</summary>
    [GeneratedRegex(@"(?<=\[.*)invalid configuration: healthzPort \(--healthz-port\) -1 must be between 1 and 65535, inclusive(, )?")]
    private static partial Regex PortAmongOthers();

    /// <summary>A gate in kubelet's file makes it panic.</summary>
    [GeneratedRegex("""^panic: (?<text>.+)$|\berr="(?<text>([^"\\]|\\.)+)"|^(Error: )?(?<text>unknown flag: .+)$""", RegexOptions.Multiline | RegexOptions.ExplicitCapture)]
    private static partial Regex Fault();
}
