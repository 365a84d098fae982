using System.Runtime.InteropServices;

namespace Daytwo.Agent.Machines.Files;

/// <summary>How many files a file system can still take, which .NET does not tell.</summary>
internal readonly partial record struct Inodes(ulong Free, ulong Total)
{
    /// <returns>Null when the file system does not say, or has no fixed number, as btrfs.</returns>
    public static Inodes? Of(string path) =>
        Read(path, out var answer) == 0 && answer.Total > 0 ? new Inodes(answer.Free, answer.Total) : null;

    [LibraryImport("libc", EntryPoint = "statvfs", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Read(string path, out Answer answer);

    /// <summary>As much as is used here of <c>struct statvfs</c>, which is the same on x64 and arm64.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 256)]
    private struct Answer
    {
        [FieldOffset(40)]
        public ulong Total;

        [FieldOffset(56)]
        public ulong Free;
    }
}
