using System.Buffers;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using Daytwo.Agent.Machines.Files;
using Microsoft.Win32.SafeHandles;

namespace Daytwo.Agent.Machines.Processes;

/// <summary>
/// Whose a process is. It decides itself which files its command line names, so they are read with its owner's rights, not with root's.
/// </summary>
internal sealed partial class ProcessOwner
{
    private const int LargestFile = 256 * 1024;

    public static readonly ProcessOwner Root = new(0, 0, []);

    /// <summary>Has no more rights than anybody.</summary>
    private static readonly ProcessOwner Nobody = new(65534, 65534, []);

    private readonly uint _user;
    private readonly uint _group;
    private readonly uint[] _groups;

    private ProcessOwner(uint user, uint group, uint[] groups) => (_user, _group, _groups) = (user, group, groups);

    public bool IsRoot => _user == 0;

    /// <summary>Null for root, who needs to own no file to read it, and when the user is unknown.</summary>
    public uint? OrdinaryUser => IsRoot || this == Nobody ? null : _user;

    /// <param name="status">Of the process, as in <c>/proc/PID/status</c>.</param>
    /// <returns>Null when the process has exited.</returns>
    public static ProcessOwner? Of(string status)
    {
        var (users, groups) = (Ids("Uid:"), Ids("Gid:"));
        // A program that anyone may start as root has one id of root's, and one of the user who started it.
        return users.Length > 0 && groups.Length > 0 ? new ProcessOwner(users.Max(), groups[0], Ids("Groups:")) : null;

        uint[] Ids(string name) =>
        [
            .. (status.Split('\n').FirstOrDefault(line => line.StartsWith(name, StringComparison.Ordinal)) ?? name)[name.Length..]
                .Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries)
                .Select(id => uint.Parse(id, CultureInfo.InvariantCulture)),
        ];
    }

    /// <summary>The owner of a service that does not run.</summary>
    /// <param name="user">As the unit names it; empty for root.</param>
    /// <param name="users">As in <c>/etc/passwd</c>.</param>
    /// <param name="groups">As in <c>/etc/group</c>.</param>
    /// <returns>Nobody for a user that only systemd or a directory knows.</returns>
    public static ProcessOwner Named(string user, string users, string groups)
    {
        if (user.Length == 0)
        {
            return Root;
        }

        var entry = Entries(users).FirstOrDefault(fields => fields[0] == user || fields[2] == user);
        return entry is null ? Nobody : new ProcessOwner(
            Id(entry[2]),
            Id(entry[3]),
            [.. Entries(groups).Where(fields => fields[3].Split(',').Contains(entry[0])).Select(fields => Id(fields[2]))]);

        static IEnumerable<string[]> Entries(string text) =>
            text.Split('\n').Select(line => line.Split(':')).Where(fields => fields.Length > 3);

        static uint Id(string text) => uint.Parse(text, CultureInfo.InvariantCulture);
    }

    /// <summary>Whether the owner could not read a file or folder that is there.</summary>
    public bool IsDenied(string path)
    {
        if (IsRoot || !Path.Exists(path))
        {
            return false;
        }

        using var file = Open(path);
        return file is null;
    }

    /// <returns>Empty for what is no text, too large, missing, or not for the owner's eyes.</returns>
    public string Read(string path)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(LargestFile + 1);
        try
        {
            using var handle = Open(path);
            if (handle is null)
            {
                return "";
            }

            using var file = new FileStream(handle, FileAccess.Read, bufferSize: 0);
            // Some files have no end, and no length either.
            var length = file.ReadAtLeast(buffer, LargestFile + 1, throwOnEndOfStream: false);
            using var text = new StreamReader(new MemoryStream(buffer, 0, length), Encoding.UTF8, detectEncodingFromByteOrderMarks: false);
            return length > LargestFile ? "" : text.ReadToEnd();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return "";
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    private SafeFileHandle? Open(string path)
    {
        if (IsRoot || !Environment.IsPrivilegedProcess)
        {
            return LockedFile.TryOpen(path);
        }

        // The kernel knows rights to files by thread. This one ends with them.
        SafeFileHandle? file = null;
        var reader = new Thread(() => file = Become() ? LockedFile.TryOpen(path) : null);
        reader.Start();
        reader.Join();
        return file;
    }

    private bool Become()
    {
        // The function of the C library would change all threads.
        nint setGroups = RuntimeInformation.ProcessArchitecture switch { Architecture.X64 => 116, Architecture.Arm64 => 159, _ => -1 };
        if (Call(setGroups, _groups.Length, _groups) != 0)
        {
            return false;
        }

        _ = UseGroup(_group);
        _ = UseUser(_user);
        // They answer what was before, also when they refuse. Nobody has the last id.
        return UseGroup(uint.MaxValue) == _group && UseUser(uint.MaxValue) == _user;
    }

    [LibraryImport("libc", EntryPoint = "syscall")]
    private static partial nint Call(nint number, nint count, uint[] groups);

    [LibraryImport("libc", EntryPoint = "setfsgid")]
    private static partial uint UseGroup(uint group);

    [LibraryImport("libc", EntryPoint = "setfsuid")]
    private static partial uint UseUser(uint user);
}
