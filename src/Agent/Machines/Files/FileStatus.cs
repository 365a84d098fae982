using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Daytwo.Agent.Machines.Files;

/// <summary>What a file is and whose, which .NET does not tell. Links are not followed.</summary>
/// <param name="Owner">The id of a user; 0 is root.</param>
/// <param name="Group">The id of a group.</param>
/// <param name="Number">Which file of its file system it is.</param>
public readonly partial record struct FileStatus(FileKind Kind, UnixFileMode Mode, uint Owner, uint Group, ulong Number)
{
    private const int NoFolder = -100;
    private const int NotFollowed = 0x100;
    private const int FileItself = 0x1000;

    private const uint Wanted = 0x11b;
    private const int ModeBits = 0xfff;

    /// <summary>Whether root alone can change it. Everybody may write to a link, which means nothing.</summary>
    public bool IsRootsAlone => Owner == 0 && (Kind == FileKind.Link || (Mode & (UnixFileMode.GroupWrite | UnixFileMode.OtherWrite)) == 0);

    /// <returns>Null when there is no such file.</returns>
    public static FileStatus? Of(string path) => Read(NoFolder, path, NotFollowed, Wanted, out var status) == 0 ? From(status) : null;

    /// <exception cref="IOException">Its file system does not say.</exception>
    public static FileStatus Of(SafeFileHandle file) => Read(file, "", FileItself, Wanted, out var status) == 0
        ? From(status)
        : throw new IOException($"nothing says whose an open file is: {Marshal.GetLastPInvokeErrorMessage()}");

    /// <summary>Gives an open file the owner, the group and the mode of this one.</summary>
    /// <exception cref="IOException">This process may not.</exception>
    public void ApplyTo(SafeFileHandle file)
    {
        if (ChangeOwner(file, Owner, Group) != 0)
        {
            throw new IOException($"an open file cannot get another owner: {Marshal.GetLastPInvokeErrorMessage()}");
        }

        // A change of the owner takes bits away.
        File.SetUnixFileMode(file, Mode);
    }

    private static FileStatus From(in Answer status) =>
        new((FileKind)(status.Mode >> 12), (UnixFileMode)(status.Mode & ModeBits), status.Owner, status.Group, status.Number);

    [LibraryImport("libc", EntryPoint = "statx", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Read(int folder, string path, int flags, uint mask, out Answer status);

    [LibraryImport("libc", EntryPoint = "statx", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Read(SafeFileHandle file, string path, int flags, uint mask, out Answer status);

    [LibraryImport("libc", EntryPoint = "fchown", SetLastError = true)]
    private static partial int ChangeOwner(SafeFileHandle file, uint owner, uint group);

    /// <summary>As much as is used here of the kernel's <c>struct statx</c>, which is the same on all processors.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 256)]
    private struct Answer
    {
        [FieldOffset(20)]
        public uint Owner;

        [FieldOffset(24)]
        public uint Group;

        [FieldOffset(28)]
        public ushort Mode;

        [FieldOffset(32)]
        public ulong Number;
    }
}

/// <summary>As the kernel numbers them.</summary>
public enum FileKind
{
    Pipe = 1,
    Folder = 4,
    Regular = 8,
    Link = 10,
}
