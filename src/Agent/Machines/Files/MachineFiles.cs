using System.Runtime.Versioning;
using System.Text;
using Daytwo.AgentApi;
using Daytwo.Pki.Keys;
using Daytwo.Streams;
using Microsoft.Win32.SafeHandles;

namespace Daytwo.Agent.Machines.Files;

/// <summary>The files of a machine by their absolute paths. Tests keep them below another folder.</summary>
/// <remarks>Guarantee: a file has its old content or its new one, whatever happens meanwhile, and the old one is kept.</remarks>
[method: SupportedOSPlatform("linux")]
public sealed class MachineFiles(string root = "")
{
    /// <summary>What Daytwo itself keeps on a machine; only root reads it.</summary>
    public const string Own = OwnNames.Folder;

    private const string Previous = Own + "previous";

    public const UnixFileMode Private = PrivateFile.Mode;
    public const UnixFileMode Public = Private | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
    public const UnixFileMode Executable = Public | UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    /// <summary>Files below another folder need not have the room of the disk that this folder is on.</summary>
    internal Func<string, DiskSpace> MeasureDisk { get; init; } = DiskSpace.Of;

    /// <summary>Where a file is for programs of this process.</summary>
    public string Locate(string path) => root + path;

    /// <summary>False only when there is no such file. When that is unknown, as on a failing disk, it throws.</summary>
    /// <exception cref="IOException">The file system fails.</exception>
    /// <exception cref="UnauthorizedAccessException">This process may not look.</exception>
    public bool Exists(string path) => IsOfProcess(path) ? File.Exists(Locate(path)) : FileLookup.HasFile(Locate(path));

    /// <summary>Whether there is such a file, behind any links, and its owner may run it.</summary>
    internal bool IsExecutable(string path)
    {
        try
        {
            return File.GetUnixFileMode(Locate(path)).HasFlag(UnixFileMode.UserExecute);
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return false;
        }
    }

    /// <summary>The text of a file; null when there is none.</summary>
    public string? Read(string path) => Exists(path) ? File.ReadAllText(Locate(path)) : null;

    /// <summary>Replaces or creates a file in one step, and its folders.</summary>
    public void Write(string path, string content, UnixFileMode mode)
    {
        var target = Locate(path);
        CreateFolder(Path.GetDirectoryName(path)!);
        if (Exists(path))
        {
            var kept = Locate(Previous + path);
            CreateFolder(Path.GetDirectoryName(Previous + path)!);
            File.Copy(target, kept, overwrite: true);
        }

        File.Move(Prepare(target, content, mode), target, overwrite: true);
    }

    /// <summary>
    /// Replaces files that exist, one right after the other. Who owns and may read them stays as it was. The old ones are not kept.
    /// </summary>
    /// <exception cref="HostException">Somebody has put a link to another one's file in their place; nothing was replaced.</exception>
    public Task Replace(IReadOnlyDictionary<string, string> contents, CancellationToken ct)
    {
        ct.ThrowIfCancellationRequested();
        var targets = contents.Select(file => (Content: file.Value, Target: Existing(file.Key))).Distinct().ToArray();
        if (targets.GroupBy(file => file.Target.Path).FirstOrDefault(same => same.Count() > 1) is { } shared)
        {
            throw new HostException($"links make {shared.Key} serve for files that must differ: replace them with copies. Nothing was changed");
        }

        var prepared = targets.Select(file => Prepare(file.Target.Path, file.Content, Like(file.Target))).ToArray();
        foreach (var (unfinished, file) in prepared.Zip(targets))
        {
            File.Move(unfinished, file.Target.Path, overwrite: true);
        }

        return Task.CompletedTask;
    }

    /// <summary>Does all that <see cref="Replace"/> does before its last step, and leaves nothing behind.</summary>
    /// <exception cref="HostException">Replacing them would fail, as on a disk that is full or read-only.</exception>
    internal void CheckReplace(IReadOnlyDictionary<string, string> contents)
    {
        var prepared = new List<string>();
        foreach (var (path, content) in contents)
        {
            var target = Existing(path);
            try
            {
                prepared.Add(Prepare(target.Path, content, Like(target)));
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                prepared.ForEach(File.Delete);
                throw new HostException($"{path} cannot be replaced: {e.Message}", e);
            }
        }

        prepared.ForEach(File.Delete);
    }

    /// <summary>Replaces a file as <see cref="Replace"/> does, or creates a private one with the readers of another.</summary>
    /// <param name="reader">The user who owns a new file if everybody may read the model, which then says nothing.</param>
    internal void ReplaceOrCreate(string path, string content, string model, uint? reader = null)
    {
        var isNew = !Exists(path);
        var like = Existing(isNew ? model : path);
        if (isNew && like.Status.Mode.HasFlag(UnixFileMode.OtherRead))
        {
            like.Status = like.Status with { Owner = reader ?? like.Status.Owner, Mode = like.Status.Mode & ~UnixFileMode.OtherRead };
        }

        var target = isNew ? Locate(path) : like.Path;
        File.Move(Prepare(target, content, Like(like)), target, overwrite: true);
    }

    /// <summary>Puts a copy of a file, with its owner and mode, where another one or a link may be.</summary>
    internal void Duplicate(string from, string to)
    {
        var source = Existing(from);
        File.Move(Prepare(Locate(to), File.ReadAllText(source.Path), Like(source)), Locate(to), overwrite: true);
    }

    /// <summary>The path of a file without links; the same path where there is no regular file.</summary>
    internal string Resolve(string path) =>
        Exists(path) && FileTrail.Follow(root, Locate(path)) is [.., { Status.Kind: FileKind.Regular }]
            ? Existing(path).Path[root.Length..]
            : path;

    public void Delete(string path)
    {
        if (Exists(path))
        {
            File.Delete(Locate(path));
        }
    }

    /// <summary>As <see cref="Exists"/>, for a folder.</summary>
    public bool HasFolder(string path) => IsOfProcess(path) ? Directory.Exists(Locate(path)) : FileLookup.HasFolder(Locate(path));

    /// <summary>The room on the disk of a folder that exists.</summary>
    internal DiskSpace SpaceAt(string folder) => MeasureDisk(Locate(folder));

    /// <summary>Creates a folder that only its owner reads, if there is none.</summary>
    public void CreatePrivateFolder(string path) => Directory.CreateDirectory(Locate(path), Private | UnixFileMode.UserExecute);

    /// <summary>Moves a folder to where there is none, on the same disk, in one step.</summary>
    public void MoveFolder(string from, string to) => Directory.Move(Locate(from), Locate(to));

    /// <summary>Deletes a folder with everything in it.</summary>
    public void DeleteFolder(string path)
    {
        if (HasFolder(path))
        {
            Directory.Delete(Locate(path), recursive: true);
        }
    }

    /// <summary>
    /// Deletes what is in a folder. The folder itself may be where another disk is mounted. What is mounted below it stays, with all its
    /// files: it may be the volume of a pod.
    /// </summary>
    public void DeleteContent(string path)
    {
        if (MountTable.RealPath(this, path) is { } real)
        {
            DeleteAround(new DirectoryInfo(Locate(real)), [.. MountTable.Below(this, path).Select(Locate)]);
        }
    }

    /// <summary>Deletes the folders below this one, and itself, that hold no file.</summary>
    public void DeleteEmptyFolders(string path)
    {
        if (!HasFolder(path))
        {
            return;
        }

        foreach (var folder in Directory.GetDirectories(Locate(path)))
        {
            DeleteEmptyFolders(folder[root.Length..]);
        }

        if (!Directory.EnumerateFileSystemEntries(Locate(path)).Any())
        {
            Directory.Delete(Locate(path));
        }
    }

    /// <summary>Adds a line to a file, which is on the disk when this returns.</summary>
    public void Append(string path, string line)
    {
        CreateFolder(Path.GetDirectoryName(path)!);
        using var stream = new FileStream(
            Locate(path), new FileStreamOptions { Mode = FileMode.Append, Access = FileAccess.Write, UnixCreateMode = Private });
        stream.Write(Encoding.UTF8.GetBytes(line + "\n"));
        stream.Flush(flushToDisk: true);
    }

    /// <summary>Puts a copy of a program where another one may be, in one step.</summary>
    public void Copy(string from, string to)
    {
        CreateFolder(Path.GetDirectoryName(to)!);
        var unfinished = Locate(to) + ".daytwo-new";
        File.Copy(Locate(from), unfinished, overwrite: true);
        File.SetUnixFileMode(unfinished, Executable);
        using (var program = File.OpenHandle(unfinished))
        {
            AccessAttributes.CopyOfProgram(Locate(Resolve(to)), program);
        }

        File.Move(unfinished, Locate(to), overwrite: true);
    }

    /// <summary>Makes a link point to another file, in one step.</summary>
    public void Link(string path, string target)
    {
        CreateFolder(Path.GetDirectoryName(path)!);
        var unfinished = Locate(path) + ".daytwo-new";
        File.Delete(unfinished);
        File.CreateSymbolicLink(unfinished, target);
        File.Move(unfinished, Locate(path), overwrite: true);
    }

    /// <summary>Where a link points to; null when there is none.</summary>
    public string? LinkTarget(string path)
    {
        var target = new FileInfo(Locate(path)).LinkTarget;
        return target?.StartsWith(root + "/", StringComparison.Ordinal) == true ? target[root.Length..] : target;
    }

    private static void DeleteAround(DirectoryInfo parent, string[] mounts)
    {
        foreach (var entry in parent.GetFileSystemInfos().Where(entry => !mounts.Contains(entry.FullName)))
        {
            if (entry is not DirectoryInfo { LinkTarget: null } folder)
            {
                entry.Delete();
            }
            else if (mounts.Any(mount => mount.StartsWith(folder.FullName + "/", StringComparison.Ordinal)))
            {
                DeleteAround(folder, mounts);
            }
            else
            {
                folder.Delete(recursive: true);
            }
        }
    }

    /// <summary>A process may end at any time, and looking at its files then fails in several ways.</summary>
    private static bool IsOfProcess(string path) => path.StartsWith("/proc/", StringComparison.Ordinal);

    /// <summary>The file that a path leads to. Links of root's are followed, and those of the file's owner.</summary>
    private (string Path, FileStatus Status) Existing(string path)
    {
        if (FileTrail.Follow(root, Locate(path)) is not [.., { Status.Kind: FileKind.Regular } file] trail)
        {
            throw new HostException($"{path} is not a regular file, so it cannot be replaced");
        }

        return trail.All(step => step.Status.Kind != FileKind.Link || step.Status.Owner == 0 || step.Status.Owner == file.Status.Owner)
            ? file
            : throw new HostException(
                $"{path} is a link to {file.Path}, by a user whom that file does not belong to: nothing was replaced. If the link is "
                + "right, give it to root with 'chown -h'");
    }

    /// <summary>Lets those read an open file who may read another one.</summary>
    private static Action<SafeFileHandle> Like((string Path, FileStatus Status) model) => file =>
    {
        // An ACL also sets the mode, which must have the last word.
        AccessAttributes.Copy(model.Path, file);
        model.Status.ApplyTo(file);
    };

    /// <summary>Writes what will replace a file, beside it.</summary>
    private static string Prepare(string target, string content, UnixFileMode mode) =>
        Prepare(target, content, file => File.SetUnixFileMode(file, mode));

    /// <param name="allow">
    /// Says who may read the file, which is open: given only its name, the folder's owner could swap it.
    /// </param>
    private static string Prepare(string target, string content, Action<SafeFileHandle> allow)
    {
        var unfinished = target + ".daytwo-new";
        File.Delete(unfinished);
        using var stream = new FileStream(
            unfinished,
            new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, UnixCreateMode = Private, BufferSize = 0 });
        try
        {
            stream.Write(Encoding.UTF8.GetBytes(content));
            allow(stream.SafeFileHandle);
            stream.Flush(flushToDisk: true);
            return unfinished;
        }
        catch (IOException)
        {
            File.Delete(unfinished);
            throw;
        }
    }

    private void CreateFolder(string path)
    {
        if (path.StartsWith(Own.TrimEnd('/'), StringComparison.Ordinal))
        {
            Directory.CreateDirectory(Locate(Own), Private | UnixFileMode.UserExecute);
        }

        Directory.CreateDirectory(Locate(path));
    }
}
