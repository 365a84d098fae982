using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Machines.Units;

/// <summary>
/// The unit files of a machine, with their drop-ins: they say how a service is started also when it does not run, and to callers without
/// systemd.
/// </summary>
internal sealed partial class UnitFiles(MachineFiles files)
{
    /// <summary>Repeats the command of its unit with more flags. The name sorts last, even after zzz-local.conf.</summary>
    public const string TrialDropIn = "z~daytwo-trial.conf";

    private const string Suffix = ".service";

    /// <summary>What administrators write and enable. The units of packages count only when they are enabled.</summary>
    private const string Own = "/etc/systemd/system";

    /// <summary>The first that has a file counts.</summary>
    private static readonly string[] Folders = [Own, "/run/systemd/system", "/usr/local/lib/systemd/system", "/usr/lib/systemd/system", "/lib/systemd/system"];

    /// <summary>The services that this machine is set up to run, by their units.</summary>
    public IReadOnlyList<string> Services() =>
    [
        .. Names(Own)
            .Concat(Subfolders(Own).Where(folder => folder.EndsWith(".wants", StringComparison.Ordinal) || folder.EndsWith(".requires", StringComparison.Ordinal))
                .SelectMany(folder => Names($"{Own}/{folder}")))
            .Where(name => name.EndsWith(Suffix, StringComparison.Ordinal) && !name.EndsWith("@" + Suffix, StringComparison.Ordinal))
            .Distinct()
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>How a unit starts its program; without words when there is no such unit.</summary>
    public UnitCommand CommandOf(string unit) => CommandOf(Settings(unit));

    /// <summary>The same without the drop-in of a trial.</summary>
    public UnitCommand OwnersCommandOf(string unit) => CommandOf(Settings(unit, OwnersPaths(unit)));

    /// <summary>The <c>ExecStart=</c> of a unit as its owner wrote it, with more flags behind the program.</summary>
    /// <returns>Null when it does not start the program itself, but by a script.</returns>
    public string? StartWith(string unit, string program, string flags)
    {
        var command = Lines(OwnersPaths(unit)).LastOrDefault(line => line.Groups["name"].Value == "ExecStart")?.Groups["value"].Value.Trim();
        return Launcher().Match(command ?? "") is { Success: true } start && start.Groups["program"].Value == program
            ? command!.Insert(start.Length, " " + flags)
            : null;
    }

    /// <summary>A unit's own file, its drop-ins, and its files with variables.</summary>
    public IEnumerable<string> FilesOf(string unit) => Paths(unit).Concat(EnvironmentFiles(Settings(unit)));

    /// <summary>The file that starts a unit's program, and its text with one more flag; null when the program has that flag.</summary>
    /// <exception cref="HostException">The command is not in a file that administrators edit.</exception>
    public (string Path, string Text)? WithFlag(string unit, string flag, string value)
    {
        if (CommandOf(unit).Words.Any(word => word.Split('=')[0] == "--" + flag))
        {
            return null;
        }

        var file = OwnersPaths(unit).LastOrDefault(path => Start().IsMatch(files.Read(path)!));
        return file is not null && file.StartsWith(Own, StringComparison.Ordinal)
            ? (file, Start().Replace(files.Read(file)!, start => $"{start.Value} --{flag}={value}"))
            : throw new HostException($"{unit} needs --{flag}, and its command is not in {Own}: 'systemctl edit --full {unit}' puts it there");
    }

    /// <summary>Gives a flag another value, wherever the unit or its environment sets it; etcd takes flags as variables, too.</summary>
    /// <param name="texts">Gets the files that change, and may have earlier changes of them.</param>
    /// <returns>False when the flag is not set in a file that administrators edit.</returns>
    public bool ChangeFlag(string unit, string flag, string value, Dictionary<string, string> texts)
    {
        var variable = "ETCD_" + flag.ToUpperInvariant().Replace('-', '_');
        var setting = new Regex($"""(?<=(^|[\s"'=])(--?{Regex.Escape(flag)}(=|[ \t]+)|{Regex.Escape(variable)}=)["']?)[/$%][^\s"'\\]*""");
        var places = Paths(unit).Concat(EnvironmentFiles(Settings(unit)))
            .Where(path => path.StartsWith("/etc/", StringComparison.Ordinal) && setting.IsMatch(Comment().Replace(files.Read(path) ?? "", "")))
            .ToArray();
        foreach (var path in places)
        {
            texts[path] = setting.Replace(texts.GetValueOrDefault(path) ?? files.Read(path)!, _ => value);
        }

        return places.Length > 0;
    }

    private UnitCommand CommandOf(ILookup<string, string> settings)
    {
        return UnitCommand.Of(
            Unquoted(settings["ExecStart"].FirstOrDefault("").TrimStart('@', '-', ':', '+', '!')),
            settings["Environment"],
            EnvironmentFiles(settings),
            settings["User"].LastOrDefault(""),
            files.Read);
    }

    private ILookup<string, string> Settings(string unit) => Settings(unit, Paths(unit));

    private ILookup<string, string> Settings(string unit, IEnumerable<string> paths)
    {
        var settings = new List<(string Name, string Value)>();
        foreach (Match line in Lines(paths))
        {
            var (name, value) = (line.Groups["name"].Value, Specifier().Replace(line.Groups["value"].Value.Trim(), match => Resolve(match.Value[1], unit)));
            if (value.Length == 0)
            {
                // A drop-in takes back what was said before.
                settings.RemoveAll(setting => setting.Name == name);
            }

            settings.Add((name, value));
        }

        return settings.Where(setting => setting.Value.Length > 0).ToLookup(setting => setting.Name, setting => setting.Value);
    }

    private MatchCollection Lines(IEnumerable<string> paths)
    {
        var text = string.Join('\n', paths.Select(files.Read)).Replace("\r\n", "\n", StringComparison.Ordinal);
        return Setting().Matches(Comment().Replace(text, "").Replace("\\\n", " ", StringComparison.Ordinal));
    }

    private IEnumerable<string> OwnersPaths(string unit) => Paths(unit).Where(path => Path.GetFileName(path) != TrialDropIn);

    private static IEnumerable<string> EnvironmentFiles(ILookup<string, string> settings) =>
        settings["EnvironmentFile"].Select(path => path.TrimStart('-'));

    /// <summary>The unit, then its drop-ins by their names.</summary>
    private IEnumerable<string> Paths(string unit)
    {
        // A template has a file for all its instances, and an instance may have one of its own.
        string[] names = unit.IndexOf('@') is > 0 and var at ? [unit, unit[..(at + 1)] + Suffix] : [unit];
        var main = names.SelectMany(name => Folders.Select(folder => $"{folder}/{name}")).FirstOrDefault(files.Exists);
        var dropIns = Folders
            .SelectMany(folder => names.Select(name => $"{folder}/{name}.d"))
            .SelectMany(folder => Names(folder).Where(name => name.EndsWith(".conf", StringComparison.Ordinal)).Select(name => (Folder: folder, Name: name)))
            .DistinctBy(file => file.Name)
            .OrderBy(file => file.Name, StringComparer.Ordinal)
            .Select(file => $"{file.Folder}/{file.Name}");
        return main is null ? [] : dropIns.Prepend(main);
    }

    private string Resolve(char specifier, string unit)
    {
        var name = unit[..^Suffix.Length];
        return specifier switch
        {
            'n' => unit,
            'N' => name,
            'p' => name.Split('@')[0],
            'i' or 'I' => name.Split('@').ElementAtOrDefault(1) ?? "",
            'H' or 'l' => (files.Read("/proc/sys/kernel/hostname") ?? files.Read("/etc/hostname") ?? "").Trim(),
            _ => "%",
        };
    }

    /// <summary>As <c>systemctl show</c> has it.</summary>
    private static string Unquoted(string command) => Quote().Replace(command, "");

    private IEnumerable<string> Names(string folder) =>
        files.HasFolder(folder) ? Directory.EnumerateFileSystemEntries(files.Locate(folder)).Select(path => Path.GetFileName(path)!) : [];

    private IEnumerable<string> Subfolders(string folder) =>
        files.HasFolder(folder) ? Directory.EnumerateDirectories(files.Locate(folder)).Select(path => Path.GetFileName(path)!) : [];

    [GeneratedRegex(@"^[ \t]*(?<name>ExecStart|Environment|EnvironmentFile|User)[ \t]*=(?<value>.*)$", RegexOptions.Multiline)]
    private static partial Regex Setting();

    [GeneratedRegex(@"^[ \t]*ExecStart[ \t]*=.*?\bkube-[a-z-]+(?=[\s\\])", RegexOptions.Multiline)]
    private static partial Regex Start();

    /// <summary>A command up to its program, also inside <c>sh -c "exec …"</c>.</summary>
    [GeneratedRegex("""^[-:+!]*((\S*/)?(ba|da)?sh\s+-c\s+["']\s*(\w+=\S*\s+)*(exec\s+)?)?(?<quote>["']?)(/\S*/)?(?<program>kube-[a-z-]+)\k<quote>(?=\s|$)""")]
    private static partial Regex Launcher();

    [GeneratedRegex(@"^[ \t]*[#;].*\n?", RegexOptions.Multiline)]
    private static partial Regex Comment();

    [GeneratedRegex("%[nNpiIHl%]")]
    private static partial Regex Specifier();

    [GeneratedRegex("""\\?["']""")]
    private static partial Regex Quote();
}
