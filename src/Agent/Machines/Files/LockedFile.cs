using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Daytwo.Agent.Machines.Files;

/// <summary>Reads files that another program has locked for itself. .NET always asks for a lock, and gets none.</summary>
internal static partial class LockedFile
{
    private const int CloseOnExec = 0x80000;
    private const int NonBlocking = 0x800;
    private const int SetStatusFlags = 4;

    /// <summary>Opens a regular file or a folder. A pipe or a device could keep its reader waiting for ever.</summary>
    /// <exception cref="IOException">It cannot be read, or is of another kind.</exception>
    public static SafeFileHandle Open(string path)
    {
        // Opening a pipe would wait for its writer.
        var descriptor = Open(path, CloseOnExec | NonBlocking);
        if (descriptor < 0)
        {
            throw new IOException($"{path} cannot be read: {Marshal.GetLastPInvokeErrorMessage()}");
        }

        // .NET takes what does not block for a pipe, and ignores the offset of each read.
        var isBlocking = Control(descriptor, SetStatusFlags, 0) == 0;
        var file = new SafeFileHandle(descriptor, ownsHandle: true);
        if (!isBlocking || FileStatus.Of(file).Kind is not (FileKind.Regular or FileKind.Folder))
        {
            file.Dispose();
            throw new IOException($"{path} cannot be read: it is neither a regular file nor a folder");
        }

        return file;
    }

    /// <returns>Null when the file cannot be read.</returns>
    public static SafeFileHandle? TryOpen(string path)
    {
        try
        {
            return Open(path);
        }
        catch (IOException)
        {
            return null;
        }
    }

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "fcntl")]
    private static partial int Control(int descriptor, int command, int argument);
}
