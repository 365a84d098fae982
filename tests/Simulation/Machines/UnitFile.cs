using System.Text.RegularExpressions;

namespace Daytwo.Simulation.Machines;

/// <summary>A unit as systemd has read it, with its drop-ins.</summary>
internal sealed partial class UnitFile
{
    private static readonly string[] Folders = ["/etc/systemd/system", "/run/systemd/system", "/usr/lib/systemd/system"];

    private readonly List<(string Name, string Value)> _settings = [];

    public UnitFile(string text)
    {
        Text = text;
        foreach (var line in text.Replace("\\\n", " ", StringComparison.Ordinal).Split('\n'))
        {
            if (line.Split('=', 2) is not [[not '#', ..] name, var value])
            {
                continue;
            }

            if (value.Length == 0)
            {
                _settings.RemoveAll(setting => setting.Name == name);
            }
            else
            {
                _settings.Add((name, value));
            }
        }
    }

    public string Text { get; }

    public string[] Command => field ??= Words(this["ExecStart"].FirstOrDefault(""));

    public IEnumerable<string> this[string name] => _settings.Where(setting => setting.Name == name).Select(setting => setting.Value);

    /// <returns>Null if there is no such unit.</returns>
    public static UnitFile? Read(Disk disk, string unit)
    {
        if (disk.Read(PathOf(disk, unit)) is not { } main)
        {
            return null;
        }

        var dropIns = Folders.SelectMany(folder => disk.List($"{folder}/{unit}.d"))
            .Where(path => path.EndsWith(".conf", StringComparison.Ordinal))
            .OrderBy(Path.GetFileName, StringComparer.Ordinal);
        return new UnitFile(string.Join('\n', dropIns.Select(disk.Read).Prepend(main)));
    }

    public static string? PathOf(Disk disk, string unit) => Folders.Select(folder => $"{folder}/{unit}").FirstOrDefault(disk.Has);

    public bool Says(string name, string value) => this[name].Contains(value);

    public Dictionary<string, string> Variables(Disk disk) => this["Environment"]
        .Concat(this["EnvironmentFile"].SelectMany(path => (disk.Read(path.TrimStart('-')) ?? "").Split('\n')))
        .Select(line => line.Split('=', 2))
        .Where(parts => parts.Length == 2)
        .ToDictionary(parts => parts[0], parts => parts[1]);

    private static string[] Words(string command) => [.. Word().Matches(command).Select(word => word.Value.Trim('"'))];

    [GeneratedRegex("\"[^\"]*\"|\\S+")]
    private static partial Regex Word();
}
