using System.Text;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Rebuilding;

namespace Daytwo.Agent.Procedures.Rebuilding;

/// <summary>Collects files with all that they name: a unit names a script, that a kubeconfig, and that a key.</summary>
/// <remarks>It knows no format. Whatever word of a text is the path of a file counts, so a flag of next year's release does, too.</remarks>
internal sealed partial class FileCollection(MachineFiles files, Accounts accounts)
{
    public const int MaxFileBytes = 128 << 10;

    private const int MostFiles = 1000;

    /// <summary>What is made anew at each start, or is the identity of one installation of the operating system.</summary>
    private static readonly string[] Foreign =
    [
        "/proc", "/sys", "/dev", "/run", "/var/run", "/tmp", "/var/cache", "/etc/ssh", "/root/.ssh", "/etc/sudoers", "/etc/sudoers.d",
        "/etc/passwd", "/etc/group", "/etc/shadow", "/etc/gshadow", "/etc/hosts", "/etc/hostname", "/etc/machine-id", "/etc/resolv.conf",
        "/etc/fstab", "/etc/localtime", "/etc/os-release", "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/ca-trust/extracted",
    ];

    private readonly OrderedDictionary<string, SavedFile> _found = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<string, SavedFile> _binaries = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _leftOut = new(StringComparer.Ordinal);
    private readonly string _root = files.Locate("");

    /// <summary>Files that programs write all the time. Only their folders are collected.</summary>
    public HashSet<string> Logs { get; } = new(StringComparer.Ordinal);

    public IEnumerable<SavedFile> Files => _found.Values;

    /// <summary>The binaries that texts name outside of the system's folders, without their content.</summary>
    public IEnumerable<SavedFile> Binaries => _binaries.Values;

    public IEnumerable<string> LeftOut => _leftOut;

    public static bool IsForeign(string path) => Foreign.Any(known => IsIn(path, known));

    /// <summary>Adds all that a text names.</summary>
    /// <param name="folder">Where its relative paths begin.</param>
    public void AddNamedIn(string text, string folder)
    {
        var words = Word().Matches(Comment().Replace(text, "")).Select(word => word.Value.TrimStart('-', '@', '+', '!'));
        foreach (var word in words.Where(word => word.Length is > 1 and < 256 && word.AsSpan().ContainsAny('/', '.')).Distinct())
        {
            var path = Path.GetFullPath(word, folder);
            // Daytwo's own files are added by name: most of them are about work in progress.
            if (!IsIn(path, MachineFiles.Own.TrimEnd('/')) && !LeadsToOwnProgram(path) && !IsOfSystem(path))
            {
                AddMatches(path);
            }
        }
    }

    /// <summary>Adds a folder with all that is in it, or a file.</summary>
    public void AddTree(string path)
    {
        Add(path);
        if (!IsForeign(path) && Directory.Exists(files.Locate(path)))
        {
            var options = new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = 0, MaxRecursionDepth = 8 };
            var entries = Directory.EnumerateFileSystemEntries(files.Locate(path), "*", options).Take(MostFiles + 1);
            entries.Order(StringComparer.Ordinal).ToList().ForEach(entry => Add(entry[_root.Length..]));
        }
    }

    /// <summary>Adds a file with all that it names, or a folder without its content. One that does not exist is passed over.</summary>
    /// <param name="follows">Whether what the file names is added.</param>
    public void Add(string path, bool follows = true)
    {
        if (Logs.Contains(path) || path.EndsWith(".log", StringComparison.Ordinal))
        {
            path = Path.GetDirectoryName(path)!;
        }

        var trail = Follow(path);
        if (Describe(trail) is not [.. var way, var last])
        {
            return;
        }

        if (last.Kind != SavedKind.File)
        {
            Keep([.. way, last]);
        }
        else if (!IsIn(last.Path, "/var/log"))
        {
            AddFile(way, last, Head(trail[^1]), follows ? Path.GetDirectoryName(path) : null);
        }
    }

    /// <summary>Adds the folders and links that lead to a binary.</summary>
    /// <returns>The binary itself; null when there is none.</returns>
    public SavedFile? AddWayTo(string path)
    {
        if (Trail(path) is not [.. var way, { Kind: SavedKind.File } last])
        {
            return null;
        }

        Keep(way);
        return last;
    }

    private static bool IsIn(string path, string folder) => (path + "/").StartsWith(folder + "/", StringComparison.Ordinal);

    /// <summary>A package's unit names its manual and the system's own units.</summary>
    private static bool IsOfSystem(string path) =>
        IsIn(path, "/usr/share/doc") || IsIn(path, "/usr/lib/systemd") || IsIn(path, "/lib/systemd");

    private bool LeadsToOwnProgram(string path) =>
        Path.GetFileName(path) == "daytwo" && Trail(path) is [.., { Kind: SavedKind.File }];

    private void AddMatches(string path)
    {
        var (folder, name) = (Path.GetDirectoryName(path) ?? "/", Path.GetFileName(path));
        if (!name.Contains('*', StringComparison.Ordinal))
        {
            Add(path);
        }
        else if (!IsForeign(folder) && !SystemPaths.IsOfPackage(path) && Directory.Exists(files.Locate(folder)))
        {
            var matches = Directory.EnumerateFiles(files.Locate(folder), name).Order(StringComparer.Ordinal);
            matches.ToList().ForEach(match => Add(match[_root.Length..]));
        }
    }

    /// <param name="folder">Where the relative paths in the file begin; null when it is not read for paths.</param>
    private void AddFile(SavedFile[] way, SavedFile file, byte[] content, string? folder)
    {
        if (content.AsSpan().StartsWith("\u007fELF"u8))
        {
            if (!SystemPaths.IsOfPackage(file.Path))
            {
                Keep(way);
                _binaries.TryAdd(file.Path, file);
            }
        }
        else if (content.Length > MaxFileBytes || _found.Count > MostFiles)
        {
            _leftOut.Add(content.Length > MaxFileBytes
                ? $"{file.Path} has more than {MaxFileBytes >> 10} KiB"
                : $"all after the first {MostFiles} files and folders");
        }
        else
        {
            var isNew = !_found.ContainsKey(file.Path);
            Keep([.. way, file with { Content = content }]);
            if (isNew && folder is not null && content.AsSpan().IndexOf("-----BEGIN "u8) < 0 && !content.AsSpan().Contains((byte)0))
            {
                AddNamedIn(Encoding.UTF8.GetString(content), folder);
            }
        }
    }

    /// <summary>A service's user can put a link in the place of its file, and after a rebuild would own what that leads to.</summary>
    /// <exception cref="HostException">It is no longer the file whose owner was noted.</exception>
    private byte[] Head((string Path, FileStatus Status) noted)
    {
        using var handle = LockedFile.Open(noted.Path);
        if (FileStatus.Of(handle) != noted.Status)
        {
            throw new HostException($"{noted.Path[_root.Length..]} was exchanged while it was being sealed: try again") { Busy = true };
        }

        using var file = new FileStream(handle, FileAccess.Read, bufferSize: 0);
        var content = new byte[Math.Min(file.Length, MaxFileBytes + 1)];
        return content[..file.ReadAtLeast(content, content.Length, throwOnEndOfStream: false)];
    }

    private void Keep(SavedFile[] steps) => Array.ForEach(steps, step => _found.TryAdd(step.Path, step));

    private SavedFile[] Trail(string path) => Describe(Follow(path));

    /// <returns>The folders and links that lead to a file or folder, and then that; none for anything else.</returns>
    private IReadOnlyList<(string Path, FileStatus Status)> Follow(string path)
    {
        if (IsForeign(path)
            || FileTrail.Follow(_root, files.Locate(path)) is not [.., { Status.Kind: FileKind.Regular or FileKind.Folder }] trail
            || trail.Any(step => !step.Path.StartsWith(_root + "/", StringComparison.Ordinal) || IsForeign(step.Path[_root.Length..])))
        {
            return [];
        }

        return trail;
    }

    private SavedFile[] Describe(IReadOnlyList<(string Path, FileStatus Status)> trail) =>
        [.. trail.Select(step => Describe(step.Path[_root.Length..], step.Status))];

    private SavedFile Describe(string path, FileStatus status)
    {
        var kind = status.Kind switch { FileKind.Link => SavedKind.Link, FileKind.Folder => SavedKind.Folder, _ => SavedKind.File };
        return new SavedFile(path, kind, (int)status.Mode, accounts.UserName(status.Owner), accounts.GroupName(status.Group))
        {
            Target = kind == SavedKind.Link ? files.LinkTarget(path) : null,
        };
    }

    [GeneratedRegex("""[^\s"'`=,:;<>|&(){}\[\]\\\p{Cc}]+""")]
    private static partial Regex Word();

    [GeneratedRegex(@"^[ \t]*[#;].*", RegexOptions.Multiline)]
    private static partial Regex Comment();
}
