using System.Globalization;
using System.Text.RegularExpressions;

namespace Daytwo.Agent.Machines.Packages;

/// <summary>What apt would do.</summary>
/// <param name="Unpacked">Versions by package.</param>
/// <param name="Refusal">apt's reason; null when it would do what was asked.</param>
internal sealed record AptForecast(Dictionary<string, string> Unpacked, string[] Removed, string? Refusal);

/// <summary>Reads what apt prints in the locale C.</summary>
internal static partial class AptOutput
{
    /// <param name="text">Of <c>apt-cache policy</c> without packages.</param>
    /// <returns>By the words with which the tables of packages name them.</returns>
    public static Dictionary<string, PackageSource> Sources(string text)
    {
        var sources = new Dictionary<string, PackageSource>(StringComparer.Ordinal);
        foreach (Match source in Source().Matches(text))
        {
            var fields = new Dictionary<string, string> { ["site"] = source.Groups["site"].Value };
            foreach (Match field in ReleaseField().Matches(source.Groups["release"].Value))
            {
                fields[field.Groups["name"].Value] = field.Groups["value"].Value;
            }

            sources[source.Groups["source"].Value] = new PackageSource(Priority(source), fields);
        }

        return sources;
    }

    /// <param name="text">Of <c>apt-cache policy</c> with packages.</param>
    public static IEnumerable<PackagePolicy> Policies(string text, Dictionary<string, PackageSource> sources)
    {
        foreach (Match table in PackageTable().Matches(text))
        {
            var (installed, versions) = (table.Groups["installed"].Value, new List<OfferedVersion>());
            foreach (Match row in VersionRow().Matches(table.Groups["rows"].Value))
            {
                PackageSource[] from = [.. row.Groups["source"].Captures.Select(name => sources.GetValueOrDefault(name.Value)).OfType<PackageSource>()];
                versions.Add(new OfferedVersion(row.Groups["version"].Value, Priority(row), row.Groups["phased"].Success, from));
                if (versions[^1].Version == installed)
                {
                    break;
                }
            }

            yield return new PackagePolicy(table.Groups["name"].Value, installed, table.Groups["candidate"].Value, versions);
        }
    }

    /// <summary>Reads <c>apt-cache madison</c>.</summary>
    /// <returns>The versions of a package, newest first, each with the address of its archive.</returns>
    public static (string Version, string Archive)[] Offers(string text) =>
    [
        .. from line in text.Split('\n')
           let fields = line.Split('|', StringSplitOptions.TrimEntries)
           where fields.Length == 3 && fields[2].EndsWith(" Packages", StringComparison.Ordinal)
           select (fields[1], fields[2].Split(' ')[0]),
    ];

    /// <param name="text">Of <c>apt-cache depends</c>.</param>
    /// <returns>Virtual packages are in angle brackets.</returns>
    public static string[] Dependencies(string text) => [.. Dependency().Matches(text).Select(line => line.Groups["name"].Value).Distinct()];

    /// <param name="text">Of <c>apt-cache showpkg</c>.</param>
    public static IEnumerable<string> Providers(string text) =>
        ProviderList().Matches(text).SelectMany(list => list.Groups["name"].Captures).Select(name => name.Value);

    /// <param name="text">Of <c>apt-cache show</c>.</param>
    /// <returns>Bytes by package, without its architecture.</returns>
    public static Dictionary<string, long> InstalledSizes(string text)
    {
        var sizes = new Dictionary<string, long>(StringComparer.Ordinal);
        foreach (Match record in InstalledSize().Matches(text))
        {
            sizes[record.Groups["name"].Value] = long.Parse(record.Groups["size"].Value, CultureInfo.InvariantCulture) << 10;
        }

        return sizes;
    }

    /// <summary>Of a run with <c>--simulate</c>.</summary>
    public static AptForecast Forecast(int code, string output, string error)
    {
        var unpacked = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (Match line in Unpacking().Matches(output))
        {
            unpacked.TryAdd(line.Groups["name"].Value, line.Groups["version"].Value);
        }

        string[] removed = [.. Removal().Matches(output).Select(line => line.Groups["name"].Value)];
        return new AptForecast(unpacked, removed, code == 0 ? null : Refusal(output, error));
    }

    /// <summary>apt's last words name no package. Its lists before them do.</summary>
    private static string Refusal(string output, string error)
    {
        Match[] lists = [UnmetDependencies().Match(output), Removals().Match(output)];
        var text = lists.FirstOrDefault(list => list.Success)?.Value ?? error;
        return string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    private static int Priority(Match match) => int.Parse(match.Groups["priority"].Value, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"^ *(?<priority>-?[0-9]+) (?<source>.*)\n( +release (?<release>.*)\n)?( +origin (?<site>.*)\n)?", RegexOptions.Multiline)]
    private static partial Regex Source();

    [GeneratedRegex("(?<name>[a-z])=(?<value>.*?)(,(?=[a-z]=)|$)")]
    private static partial Regex ReleaseField();

    [GeneratedRegex(@"^(?<name>\S+):\n  Installed: (?<installed>.*)\n  Candidate: (?<candidate>.*)\n(?<rows>( .*\n)*)", RegexOptions.Multiline)]
    private static partial Regex PackageTable();

    [GeneratedRegex(@"^ [ *]{3} (?<version>\S+) (?<priority>-?[0-9]+)(?<phased> \(phased.*)?\n( {6,}-?[0-9]+ (?<source>.*)\n)*", RegexOptions.Multiline)]
    private static partial Regex VersionRow();

    [GeneratedRegex(@"^ [ |](Pre)?Depends: (?<name>\S+)$", RegexOptions.Multiline)]
    private static partial Regex Dependency();

    [GeneratedRegex(@"^Reverse Provides: *\n((?<name>[a-z0-9]\S*) .*\n)*", RegexOptions.Multiline)]
    private static partial Regex ProviderList();

    [GeneratedRegex(@"^Package: (?<name>\S+)\n(.+\n)*?Installed-Size: (?<size>[0-9]{1,12})$", RegexOptions.Multiline)]
    private static partial Regex InstalledSize();

    [GeneratedRegex(@"^Inst (?<name>\S+) (\[\S*\] )?\((?<version>\S+)", RegexOptions.Multiline)]
    private static partial Regex Unpacking();

    [GeneratedRegex(@"^(Remv|Purg) (?<name>\S+)", RegexOptions.Multiline)]
    private static partial Regex Removal();

    [GeneratedRegex(@"(?<=^The following packages have unmet dependencies:\n)( .*\n)+", RegexOptions.Multiline)]
    private static partial Regex UnmetDependencies();

    [GeneratedRegex(@"^The following packages will be REMOVED:\n( .*\n)+", RegexOptions.Multiline)]
    private static partial Regex Removals();
}
