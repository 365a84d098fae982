using System.IO.Enumeration;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Packages;
using Daytwo.Agent.Procedures.Facts;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Packages;

/// <summary>What the owner has told unattended-upgrades, whose work Daytwo takes over.</summary>
internal sealed class UnattendedSettings
{
    private const string Group = "Unattended-Upgrade";

    /// <summary>For a machine without settings: the release's own suite, as Debian and Ubuntu configure it.</summary>
    private static readonly string[] UsualOrigins = ["o=Debian,n=${distro_codename},l=Debian", "o=Ubuntu,a=${distro_codename}"];

    private static readonly string[] Off = ["false", "no", "off", "without", "disable", "0"];

    private static readonly Dictionary<string, string> Letters = new(StringComparer.Ordinal)
    {
        ["origin"] = "o",
        ["label"] = "l",
        ["suite"] = "a",
        ["archive"] = "a",
        ["component"] = "c",
        ["codename"] = "n",
    };

    private readonly string[] _origins;
    private readonly Regex[] _excluded;

    private UnattendedSettings(string[] origins, Regex[] excluded, bool removesKernels) =>
        (_origins, _excluded, RemovesKernels) = (origins, excluded, removesKernels);

    public bool RemovesKernels { get; }

    public static async Task<UnattendedSettings> Read(Machine machine, Apt apt, CancellationToken ct)
    {
        var settings = await apt.Settings(Group, ct);
        string[] origins = [.. settings["Allowed-Origins"].Select(AsPattern), .. settings["Origins-Pattern"]];
        var facts = new FactsReader(machine);
        var filled = (origins.Length > 0 ? origins : UsualOrigins).Select(pattern => pattern
            .Replace("${distro_id}", facts.Release("ID"), StringComparison.Ordinal)
            .Replace("${distro_codename}", facts.Release("VERSION_CODENAME"), StringComparison.Ordinal));
        return new UnattendedSettings(
            [.. filled],
            Patterns(settings["Package-Blacklist"]),
            removesKernels: !settings["Remove-Unused-Kernel-Packages"].Intersect(Off, StringComparer.OrdinalIgnoreCase).Any());
    }

    public bool Excludes(string package) => _excluded.Any(pattern => pattern.IsMatch(package));

    public bool Allows(PackageSource source) => _origins.Any(pattern => Split(pattern, ',').All(term => Matches(term, source)));

    /// <summary>The version that apt would prefer if the machine had only the allowed sources; null when that is no newer one.</summary>
    public string? Choice(PackagePolicy package)
    {
        OfferedVersion? best = null;
        var highest = 0;
        foreach (var offer in package.Versions)
        {
            int[] priorities = [.. offer.Sources.Where(source => source.IsDatabase || Allows(source)).Select(source => source.Priority)];
            if (priorities.Length == 0 || offer.IsPhased)
            {
                continue;
            }

            var hasOwnPin = offer.Priority != offer.Sources.Max(source => source.Priority);
            var priority = hasOwnPin ? offer.Priority : priorities.Max();
            if (priority > highest)
            {
                (best, highest) = (offer, priority);
            }
        }

        return best?.Version == package.Installed ? null : best?.Version;
    }

    /// <summary>The older setting has <c>ORIGIN:SUITE</c>, or a space between the two.</summary>
    private static string AsPattern(string origin)
    {
        var parts = Split(origin, ':') is [_, _] two ? two : origin.Split(' ', 2);
        return string.Join(',', parts.Select((part, index) => (index == 0 ? "o=" : "a=") + part.Replace(",", "\\,", StringComparison.Ordinal)));
    }

    /// <summary>A backslash makes a separator a part of the value.</summary>
    private static string[] Split(string text, char separator) =>
        [.. text.Replace($"\\{separator}", "\0", StringComparison.Ordinal).Split(separator).Select(part => part.Replace('\0', separator))];

    /// <summary>Case is ignored, since os-release has the distribution's name in small letters.</summary>
    private static bool Matches(string term, PackageSource source)
    {
        if (term.Split('=', 2, StringSplitOptions.TrimEntries) is not [var field, var pattern])
        {
            return false;
        }

        var value = source[Letters.GetValueOrDefault(field, field)];
        return value.Length == 0 ? pattern is "" or "*" : FileSystemName.MatchesSimpleExpression(pattern, value, ignoreCase: true);
    }

    private static Regex[] Patterns(IEnumerable<string> beginnings)
    {
        try
        {
            return [.. beginnings.Select(pattern => new Regex($"^({pattern})"))];
        }
        catch (RegexParseException e)
        {
            throw new HostException($"{Group}::Package-Blacklist in /etc/apt/apt.conf.d takes regular expressions; correct it: {e.Message}", e);
        }
    }
}
