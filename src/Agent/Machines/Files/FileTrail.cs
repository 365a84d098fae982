namespace Daytwo.Agent.Machines.Files;

/// <summary>
/// What a path leads through: folders, links and at last the file. Anyone who can change one of them decides what the path means.
/// </summary>
internal static class FileTrail
{
    /// <summary>As many as the kernel follows.</summary>
    private const int MostLinks = 40;

    /// <summary>Links below it lead elsewhere than they say, such as into a container.</summary>
    private const string Processes = "/proc/";

    /// <summary>Whether this process may start a program: as root, only one that no other user can change.</summary>
    /// <param name="path">As <see cref="MachineFiles.Locate"/> gives it.</param>
    public static bool IsSafeToRun(MachineFiles files, string path) =>
        !Environment.IsPrivilegedProcess || Follow(files.Locate(""), path)?.All(step => step.Status.IsRootsAlone) == true;

    /// <param name="start">Where to begin, without a slash at the end: what is above it is not looked at.</param>
    /// <param name="path">An absolute path below <paramref name="start"/>.</param>
    /// <returns>Each step with its path; null when they do not lead to a file.</returns>
    public static IReadOnlyList<(string Path, FileStatus Status)>? Follow(string start, string path)
    {
        var steps = new List<(string, FileStatus)>();
        var left = new Stack<string>();
        var at = Begin(path);
        var links = 0;
        while (left.TryPop(out var name))
        {
            if (name == "..")
            {
                at = at[..Math.Max(0, at.LastIndexOf('/'))];
                continue;
            }

            var next = $"{at}/{name}";
            if (FileStatus.Of(next) is not { } status || next.StartsWith(Processes, StringComparison.Ordinal))
            {
                return null;
            }

            steps.Add((next, status));
            if (status.Kind != FileKind.Link)
            {
                at = next;
            }
            else if (++links > MostLinks || new FileInfo(next).LinkTarget is not { } target)
            {
                return null;
            }
            else
            {
                at = target.StartsWith('/') ? Begin(target) : Push(target, at);
            }
        }

        return steps;

        string Begin(string absolute) =>
            absolute.StartsWith(start + "/", StringComparison.Ordinal) ? Push(absolute[start.Length..], start) : Push(absolute, "");

        string Push(string names, string from)
        {
            foreach (var name in names.Split('/').Where(name => name is not ("" or ".")).Reverse())
            {
                left.Push(name);
            }

            return from;
        }
    }
}
