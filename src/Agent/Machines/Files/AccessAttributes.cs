using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Daytwo.Agent.Machines.Files;

/// <summary>The rights that a file carries beside its owner and mode: its ACL, its SELinux label and its capabilities.</summary>
internal static partial class AccessAttributes
{
    private const string AccessList = "system.posix_acl_access";
    private const string Label = "security.selinux";
    private const string Capabilities = "security.capability";
    private const int MaxBytes = 64 << 10;

    /// <summary>Gives an open file the readers of another.</summary>
    /// <exception cref="IOException">It cannot have that ACL.</exception>
    public static void Copy(string from, SafeFileHandle to)
    {
        if (!TryCopy(AccessList, from, to))
        {
            throw new IOException($"a new file cannot get the ACL of {from}: {Marshal.GetLastPInvokeErrorMessage()}");
        }

        // Some file systems have one label for all files, and refuse to set it.
        _ = TryCopy(Label, from, to);
    }

    /// <summary>Lets an open program do what another may, such as listen on port 443 without root.</summary>
    /// <exception cref="IOException">It cannot have these capabilities.</exception>
    public static void CopyOfProgram(string from, SafeFileHandle to)
    {
        if (!TryCopy(Capabilities, from, to))
        {
            throw new IOException($"a new binary cannot get the capabilities of {from}: {Marshal.GetLastPInvokeErrorMessage()}");
        }

        _ = TryCopy(Label, from, to);
    }

    /// <summary>The SELinux label of a file; null when it has none.</summary>
    public static string? LabelOf(string path)
    {
        var value = new byte[MaxBytes];
        var length = (int)Get(path, Label, value, value.Length);
        return length <= 0 ? null : Encoding.UTF8.GetString(value, 0, length).TrimEnd('\0');
    }

    private static bool TryCopy(string name, string from, SafeFileHandle to)
    {
        var value = new byte[MaxBytes];
        var length = Get(from, name, value, value.Length);
        return length <= 0 || Set(to, name, value, length, 0) == 0;
    }

    [LibraryImport("libc", EntryPoint = "lgetxattr", StringMarshalling = StringMarshalling.Utf8)]
    internal static partial nint Get(string path, string name, [Out] byte[] value, nint size);

    [LibraryImport("libc", EntryPoint = "fsetxattr", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    internal static partial int Set(SafeFileHandle file, string name, byte[] value, nint size, int flags);
}
