using System.Collections.Concurrent;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Packages;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Facts;

/// <summary>What is wrong with the machine's packages, as dpkg has them now. So a trouble ends when a person has mended it.</summary>
/// <param name="Unfinished">The packages that dpkg has begun with.</param>
/// <param name="MissingFixes">For each security fix that apt has refused, its package and apt's reason.</param>
internal sealed record PackageTroubles(string[] Unfinished, string[] MissingFixes)
{
    /// <summary>A line for each fix: the package, the version that it had, and the reason.</summary>
    private const string Refused = MachineFiles.Own + "refused-fixes";

    private static readonly PackageTroubles None = new([], []);
    private static readonly ConcurrentDictionary<string, (PackageTroubles Troubles, FileStamps Files)> Known = new();

    /// <summary>An installation that is under way is no trouble.</summary>
    public static PackageTroubles Read(Machine machine)
    {
        if (machine.Packages is null)
        {
            return None;
        }

        var found = Remembered(machine.Files);
        return found.Unfinished.Length > 0 && IsInstalling(machine.Files) ? found with { Unfinished = [] } : found;
    }

    /// <exception cref="HostException">dpkg has unfinished work, such as a kernel without its initrd.</exception>
    public static void RequireBootable(Machine machine)
    {
        if (machine.Packages is not null && Look(machine.Files).Unfinished is [_, ..] unfinished)
        {
            throw new HostException(
                $"dpkg has not finished {string.Join(", ", unfinished.Take(5))}, so the machine might not boot: "
                + "run 'dpkg --configure -a' on it. If that fails, 'df -h /boot' often shows why");
        }
    }

    public static void NoteRefusedFixes(MachineFiles files, IEnumerable<(InstalledPackage Package, string Reason)> fixes)
    {
        var lines = fixes.Select(fix => $"{fix.Package.Name} {fix.Package.Version} {fix.Reason}\n");
        files.Write(Refused, string.Concat(lines), MachineFiles.Private);
    }

    private static PackageTroubles Remembered(MachineFiles files)
    {
        if (DpkgDatabase.HasOpenJournal(files))
        {
            return Look(files);
        }

        var key = files.Locate(DpkgDatabase.Status);
        if (!Known.TryGetValue(key, out var known) || known.Files.HaveChanged)
        {
            var stamps = new FileStamps([DpkgDatabase.Status, Refused], files);
            Known[key] = known = (Look(files), stamps);
        }

        return known.Troubles;
    }

    private static PackageTroubles Look(MachineFiles files)
    {
        var installed = DpkgDatabase.Read(files);
        var missing = new List<string>();
        foreach (var line in (files.Read(Refused) ?? "").Split('\n'))
        {
            if (line.Split(' ', 3) is [var name, var version, var reason]
                && installed.GetValueOrDefault(name) is { IsHeld: false } package && package.Version == version)
            {
                missing.Add($"{name} ({reason})");
            }
        }

        return new([.. installed.Values.Where(one => !one.IsFinished).Select(one => one.Name).Order(StringComparer.Ordinal)], [.. missing]);
    }

    private static bool IsInstalling(MachineFiles files) =>
        ProcessTable.Read(files.Locate("")).Any(process => Path.GetFileName(process.Words[0]) is "dpkg" or "apt" or "apt-get");
}
