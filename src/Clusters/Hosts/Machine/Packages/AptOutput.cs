using System.Globalization;
using System.Text.RegularExpressions;

namespace Daytwo.Hosts.Packages;

/// <summary>A version of a package that a source has.</summary>
/// <param name="IsAllowed">False when the machine's pins keep apt from installing it.</param>
/// <param name="IsPhased">Whether the distribution gives it only to some machines so far.</param>
internal sealed record OfferedVersion(string Version, bool IsSecurity, bool IsAllowed, bool IsPhased);

/// <summary>A package that dpkg has, in whatever state.</summary>
/// <param name="Name">With its architecture only where that is not the machine's, as apt writes it.</param>
internal sealed record InstalledPackage(string Name, string Version, bool IsHeld, string State);

/// <summary>Reads what apt and dpkg print in the locale C.</summary>
internal static partial class AptOutput
{
    public const string InstalledFormat = @"${Package} ${Architecture} ${Status} ${Version}\n";

    /// <summary>That of an installed version. apt does not upgrade to one with less.</summary>
    private const int LeastPriority = 100;

    /// <param name="text">Of dpkg-query with <see cref="InstalledFormat"/>.</param>
    public static IEnumerable<InstalledPackage> Installed(string text, string native)
    {
        foreach (var line in text.Split('\n'))
        {
            if (line.Split(' ') is [var name, var architecture, var wish, _, var state, var version]
                && state is not ("not-installed" or "config-files"))
            {
                var isNative = architecture == native || architecture is "all" or "";
                yield return new InstalledPackage(isNative ? name : $"{name}:{architecture}", version, wish == "hold", state);
            }
        }
    }

    /// <summary>The versions above the installed one, by package, newest first. apt prints them in that order.</summary>
    /// <param name="sources">Of <c>apt-cache policy</c> without packages.</param>
    /// <param name="packages">Of the same with packages.</param>
    public static ILookup<string, OfferedVersion> Newer(string sources, string packages)
    {
        var security = SecuritySource().Matches(sources).Select(source => source.Groups["source"].Value).ToHashSet(StringComparer.Ordinal);
        return PackageTable().Matches(packages)
            .SelectMany(table => Newer(table, security), (table, version) => (Name: table.Groups["name"].Value, Version: version))
            .ToLookup(offer => offer.Name, offer => offer.Version, StringComparer.Ordinal);
    }

    /// <param name="sources">Of <c>apt-cache policy</c> without packages.</param>
    public static bool HasSecuritySource(string sources) => SecuritySource().IsMatch(sources);

    /// <summary>The versions that a simulated installation unpacks, by package.</summary>
    public static Dictionary<string, string> Unpacked(string simulation) => Unpacking().Matches(simulation)
        .DistinctBy(line => line.Groups["name"].Value)
        .ToDictionary(line => line.Groups["name"].Value, line => line.Groups["version"].Value, StringComparer.Ordinal);

    /// <summary>The edited configuration files of which a package had another version.</summary>
    public static string[] KeptFiles(string log) => [.. KeptFile().Matches(log).Select(line => line.Groups["path"].Value).Distinct()];

    private static IEnumerable<OfferedVersion> Newer(Match table, HashSet<string> security)
    {
        var isAboveCandidate = true;
        foreach (Match row in VersionRow().Matches(table.Groups["rows"].Value))
        {
            var version = row.Groups["version"].Value;
            if (version == table.Groups["installed"].Value)
            {
                yield break;
            }

            isAboveCandidate &= version != table.Groups["candidate"].Value;
            yield return new OfferedVersion(
                version,
                IsSecurity: row.Groups["source"].Captures.Any(source => security.Contains(source.Value)),
                IsAllowed: !isAboveCandidate && int.Parse(row.Groups["priority"].Value, CultureInfo.InvariantCulture) >= LeastPriority,
                IsPhased: row.Groups["phased"].Success);
        }
    }

    [GeneratedRegex(@"^ *-?[0-9]+ (?<source>.*)\n +release (.*,)?[anl]=[^,\n]*[Ss]ecurity", RegexOptions.Multiline)]
    private static partial Regex SecuritySource();

    [GeneratedRegex(@"^(?<name>\S+):\n  Installed: (?<installed>.*)\n  Candidate: (?<candidate>.*)\n(?<rows>( .*\n)*)", RegexOptions.Multiline)]
    private static partial Regex PackageTable();

    [GeneratedRegex(@"^ [ *]{3} (?<version>\S+) (?<priority>-?[0-9]+)(?<phased> \(phased.*)?\n( {6,}-?[0-9]+ (?<source>.*)\n)*", RegexOptions.Multiline)]
    private static partial Regex VersionRow();

    [GeneratedRegex(@"^Inst (?<name>\S+) (\[\S*\] )?\((?<version>\S+)", RegexOptions.Multiline)]
    private static partial Regex Unpacking();

    [GeneratedRegex("^Configuration file '(?<path>[^'\n]+)'", RegexOptions.Multiline)]
    private static partial Regex KeptFile();
}
