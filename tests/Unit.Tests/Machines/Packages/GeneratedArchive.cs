namespace Daytwo.Unit.Tests.Machines.Packages;

/// <summary>Draws an archive and a machine for it: pockets, pins, holds, and exact, new, virtual or missing dependencies.</summary>
/// <remarks>The machine has version 1 of each package. A point release has version 2, the security suite 3, and stable-updates 4.</remarks>
internal sealed class GeneratedArchive
{
    private const int Packages = 10;

    private static readonly (int Version, string Suite)[] Pockets = [(2, "stable"), (3, "stable-security"), (4, "stable-updates")];

    private readonly Random _random;
    private readonly List<(string Suite, string Name, string Control)> _offered = [];
    private readonly string[] _names;
    private string _status = "";

    public GeneratedArchive(int seed)
    {
        _random = new Random(seed);
        _names = [.. Enumerable.Range(0, Packages).Select(number => $"{(char)('a' + _random.Next(26))}pkg{number}")];
    }

    public void Fill(PackageArchive archive, AptMachine machine)
    {
        for (var first = 0; first < Packages; first += 2)
        {
            DrawPair(_names[first], _names[first + 1]);
        }

        archive.List(_offered);
        machine.Folder.Write("/var/lib/dpkg/status", _status);
        machine.Folder.Write(Any("/etc/apt/preferences", "/etc/apt/preferences.d/own"), string.Concat(Enumerable.Range(0, _random.Next(3)).Select(_ => Pin())));
        var origins = Any(
            """Origins-Pattern { "origin=Debian,codename=${distro_codename},label=Debian"; "o=Debian,n=${distro_codename}-security"; }""",
            """Allowed-Origins { "${distro_id}:${distro_codename}-security"; }""",
            """Origins-Pattern { "o=Deb*"; }""");
        var excluded = Sometimes(6) ? $$"""Unattended-Upgrade::Package-Blacklist { "{{Any(_names)}}"; };""" : "";
        var preferred = Sometimes(10) ? """APT::Default-Release "stable";""" : "";
        machine.Folder.Write("/etc/apt/apt.conf.d/50unattended", $"Unattended-Upgrade::{origins};\n{excluded}\n{preferred}\n");
    }

    private static string Control(string name, int version, string fields) =>
        $"Package: {name}\nVersion: {version}\nArchitecture: all\nMaintainer: nobody\nDescription: a test\n{fields}";

    /// <summary>A program and a library, which may be built from one source, and then have the same versions.</summary>
    private void DrawPair(string program, string library)
    {
        var (isExact, breaks) = (Sometimes(2), Sometimes(4));
        Install(program, isExact ? $"Depends: {library} (= 1)\n" : "");
        Install(library, "");
        foreach (var (version, suite) in Pockets.Where(_ => !Sometimes(3)))
        {
            string[] needs = [.. isExact ? new[] { $"{library} (= {version})" } : [], .. Dependency(program, version, suite)];
            var conflict = Sometimes(10) ? $"Conflicts: {Any([.. _names.Except([program])])}\n" : "";
            Offer(suite, program, version, (needs.Length > 0 ? $"Depends: {string.Join(", ", needs)}\n" : "") + conflict);
            if (!Sometimes(8))
            {
                Offer(suite, library, version, breaks ? $"Breaks: {program} (<< {version})\n" : "");
            }
        }
    }

    private string[] Dependency(string program, int version, string suite)
    {
        var added = $"{program}-core";
        switch (_random.Next(9))
        {
            case 0:
                return ["missing"];
            case 1:
                return [$"{Any([.. _names.Except([program])])} (>= {_random.Next(2, 5)})"];
            case 2 or 3:
                Offer(suite, added, version, $"Depends: {program}-data (= {version})\n");
                Offer(suite, $"{program}-data", version, "");
                return [$"{added} (= {version})"];
            case 4:
                Offer(suite, added, version, $"Provides: {program}-abi{version}\n");
                return [$"{program}-abi{version}"];
            case 5:
                Offer(Any("stable", "stable-updates"), $"{program}-extra{version}", 1, "");
                return [$"missing | {program}-extra{version}"];
            default:
                return [];
        }
    }

    private string Pin() => Any(
        $"Package: {Any(_names)}\nPin: version {_random.Next(1, 5)}\nPin-Priority: {Any("1001", "900", "50", "-1")}\n\n",
        $"Package: {Any(_names)}\nPin: release a={Any(PackageArchive.Suites)}\nPin-Priority: {Any("900", "50", "-1")}\n\n",
        $"Package: *\nPin: release a={Any(PackageArchive.Suites)}\nPin-Priority: {Any("900", "400", "100")}\n\n");

    private void Install(string name, string fields) =>
        _status += Control(name, 1, fields) + $"Status: {(Sometimes(12) ? "hold" : "install")} ok installed\n\n";

    private void Offer(string suite, string name, int version, string fields) =>
        _offered.Add((suite, name, Control(name, version, fields)));

    private bool Sometimes(int oneIn) => _random.Next(oneIn) == 0;

    private string Any(params string[] words) => words[_random.Next(words.Length)];
}
