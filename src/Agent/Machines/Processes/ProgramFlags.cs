using System.Text.RegularExpressions;

namespace Daytwo.Agent.Machines.Processes;

/// <summary>The flags that a program was started with.</summary>
internal static partial class ProgramFlags
{
    /// <summary>Pairs of certificates and keys for further names of kube-apiserver, which takes the flag more than once.</summary>
    public const string FurtherCertificates = "tls-sni-cert-key";

    private const string Hidden = "***";

    /// <summary>
    /// <c>--a=b</c>, <c>--a b</c>, <c>--a</c> and <c>-a b</c>; of a flag given twice, the last counts. Secrets are hidden.
    /// </summary>
    public static Dictionary<string, string> Parse(string[] arguments)
    {
        var flags = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in Each(arguments))
        {
            var others = name == FurtherCertificates && flags.TryGetValue(name, out var earlier) ? earlier + ";" : "";
            flags[name] = Secret().IsMatch(name) ? Hidden : others + value;
        }

        return flags;
    }

    /// <summary>The value as a message may show it. A switch such as <c>--enable-bootstrap-token-auth</c> has no secret.</summary>
    public static string Shown(string name, string value) => Secret().IsMatch(name) && value is not ("true" or "false") ? Hidden : value;

    /// <summary>Every flag as it was given, also repeated and secret ones.</summary>
    public static IEnumerable<(string Name, string Value)> Each(string[] arguments)
    {
        for (var i = 0; i < arguments.Length; i++)
        {
            if (arguments[i].TrimStart('-') is var name && name.Length < arguments[i].Length)
            {
                yield return name.Split('=', 2) is [var before, var after] ? (before, after)
                    : i + 1 < arguments.Length && !arguments[i + 1].StartsWith('-') ? (name, arguments[++i])
                    : (name, "true");
            }
        }
    }

    [GeneratedRegex("(token|password|secret)(?!.*(file|range|ttl|expiration))", RegexOptions.IgnoreCase)]
    private static partial Regex Secret();
}
