using System.Runtime.InteropServices;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Machines.Programs;

/// <summary>Whether Daytwo can exchange a program where its service starts it.</summary>
internal static partial class ProgramPlace
{
    private const int Writable = 2;
    private const int NotPermitted = 1;
    private const string Elsewhere = "let its service start a copy in a folder that only root can change";

    /// <summary>
    /// The file that the agent's unit starts. The agent runs as root, so it stays in Daytwo's own folder where other users can change
    /// the usual one, or nobody can. It does not move back, because its unit may still name that file.
    /// </summary>
    public static string OfAgent(MachineFiles files)
    {
        const string inOwnFolder = MachineFiles.Own + "bin/daytwo";
        var isUsable = !files.HasFolder(ProgramStore.Links)
            || (FileTrail.IsSafeToRun(files, files.Locate(ProgramStore.Links)) && Access(files.Locate(ProgramStore.Links), Writable) == 0);
        return isUsable && files.LinkTarget(inOwnFolder) is null ? OwnNames.UsualAgent : inOwnFolder;
    }

    /// <param name="program">Its file.</param>
    /// <returns>Why not, and what to do; null when it can.</returns>
    public static string? Objection(string program, MachineFiles files)
    {
        if (program.StartsWith("/snap/", StringComparison.Ordinal))
        {
            return $"{program} is a snap: upgrade it with 'snap refresh'";
        }

        var folder = Path.GetDirectoryName(program) ?? "";
        if (folder.Length == 0 || !files.HasFolder(folder))
        {
            return null;
        }

        // Anybody who can change the folder could turn the new program into a link to another file.
        if (OpenToOthers(program, files) is { } open)
        {
            return $"{open}, or {Elsewhere}";
        }

        if (Access(files.Locate(program), Writable) != 0 && Marshal.GetLastPInvokeError() == NotPermitted)
        {
            return $"{program} is immutable: run 'chattr -i {ShellWord(files.Resolve(program))}'";
        }

        // Asks the kernel, which also knows disks that are mounted for reading only.
        return Access(files.Locate(folder), Writable) == 0
            ? null
            : $"{program} is in a folder that cannot be changed: make {folder} writable, upgrade it as it was installed, or {Elsewhere}";
    }

    /// <returns>Why others than root can change what the path leads to, and what to do; null when they cannot.</returns>
    public static string? OpenToOthers(string path, MachineFiles files)
    {
        if (!Environment.IsPrivilegedProcess || OpenSteps(path, files).Distinct().ToArray() is not [_, ..] open)
        {
            return null;
        }

        return $"others than root can change {path}, because {string.Join(" and ", open.Select(step => step.Cause))}: "
            + $"run '{string.Join(" && ", open.Select(step => step.Command))}'";
    }

    /// <summary>All that lets others change what the path leads to, so that one remedy is enough.</summary>
    private static IEnumerable<(string Cause, string Command)> OpenSteps(string program, MachineFiles files)
    {
        var root = files.Locate("");
        foreach (var (located, status) in FileTrail.Follow(root, files.Locate(program)) ?? [])
        {
            var path = located.StartsWith(root, StringComparison.Ordinal) ? located[root.Length..] : located;
            if (status.Owner != 0)
            {
                var option = status.Kind == FileKind.Link ? "-h " : "";
                yield return ($"{path} belongs to the user {UserName(status.Owner, files)}", $"chown {option}root {ShellWord(path)}");
            }

            if (!(status with { Owner = 0 }).IsRootsAlone)
            {
                var who = status.Mode.HasFlag(UnixFileMode.OtherWrite) ? "every user" : "its group";
                yield return ($"{path} is writable by {who}", $"chmod go-w {ShellWord(path)}");
            }
        }
    }

    /// <summary>Another user chose the name, and root will paste it into a shell.</summary>
    private static string ShellWord(string path) =>
        string.Concat(path.Select(letter => char.IsLetterOrDigit(letter) || "/._-+".Contains(letter) ? $"{letter}" : $"\\{letter}"));

    private static string UserName(uint id, MachineFiles files) => (files.Read("/etc/passwd") ?? "").Split('\n')
        .Select(line => line.Split(':'))
        .Where(fields => fields.ElementAtOrDefault(2) == $"{id}")
        .Select(fields => fields[0])
        .FirstOrDefault($"{id}");

    [LibraryImport("libc", EntryPoint = "access", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Access(string path, int mode);
}
