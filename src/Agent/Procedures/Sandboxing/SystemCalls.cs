using System.Runtime.InteropServices;
using Daytwo.AgentApi;
using Microsoft.Win32.SafeHandles;

namespace Daytwo.Agent.Procedures.Sandboxing;

/// <summary>The calls of Linux that confine a process. Each throws a <see cref="HostException"/> that names what was refused.</summary>
internal static partial class SystemCalls
{
    public const int NewMounts = 0x20000, NewIpc = 0x8000000, NewNetwork = 0x40000000;

    private const nuint NoSetUid = 2, NoDevices = 4, NoExecution = 8, BindMount = 0x1000, Recursive = 0x4000, PrivateMount = 0x40000;
    private const int Detach = 2;
    private const int SetDumpable = 4, SetNoNewPrivileges = 38;
    private const int FileSizeSignal = 25, IgnoreSignal = 1;

    /// <param name="what">For the message.</param>
    public static void Unshare(int namespaces, string what) => Check(UnshareCall(namespaces), $"creating {what}");

    /// <summary>Otherwise the machine would see what is mounted next.</summary>
    public static void KeepMountsPrivate() => Check(Mount(null, "/", null, Recursive | PrivateMount, null), "making mounts private");

    public static void Bind(string source, string target) =>
        Check(Mount(source, target, null, BindMount | Recursive, null), $"mounting {source}");

    /// <summary>Mounts a /proc that shows only the processes of one's own user.</summary>
    public static bool TryMountOwnProcesses(string target) =>
        Mount("proc", target, "proc", NoSetUid | NoDevices | NoExecution, "hidepid=invisible") == 0;

    /// <summary>Makes a mount the root, and lets go of all that is outside of it.</summary>
    public static void ChangeRoot(string root)
    {
        Directory.SetCurrentDirectory(root);
        Check(PivotRoot(".", "."), "changing the root folder");
        Check(Unmount(".", Detach), "leaving the machine's folders");
    }

    /// <summary>For good, and with the group of the same number alone.</summary>
    public static void BecomeUser(uint user)
    {
        Check(Control(SetNoNewPrivileges, 1, 0, 0, 0), "giving up new privileges");
        Check(SetGroups(0, 0), "leaving root's groups");
        Check(SetGroup(user), $"becoming the group {user}");
        Check(SetUser(user), $"becoming the user {user}");
    }

    /// <summary>Keeps other processes of the same user from reading this one's memory and open files.</summary>
    public static void HideMemory() => Check(Control(SetDumpable, 0, 0, 0, 0), "hiding the memory of the job");

    public static void UseAsStandard(SafeFileHandle input, SafeFileHandle output)
    {
        Check(Duplicate(input, 0), "passing on the order");
        Check(Duplicate(output, 1), "passing on the file for the answer");
    }

    /// <summary>New folders are then open to other users, whatever the machine's default is.</summary>
    public static void SetUsualMask() => _ = SetMask(0b000_010_010);

    public static void IgnoreFileSizeSignal() => _ = SetSignal(FileSizeSignal, IgnoreSignal);

    /// <summary>Replaces this process with a program.</summary>
    public static void Execute(string program, string[] arguments, string[] environment) =>
        Check(ExecuteCall(program, [program, .. arguments, null], [.. environment, null]), $"starting {program}");

    private static void Check(int result, string what)
    {
        if (result < 0)
        {
            throw new HostException($"{what} was refused ({Marshal.GetLastPInvokeErrorMessage()})");
        }
    }

    [LibraryImport("libc", EntryPoint = "unshare", SetLastError = true)]
    private static partial int UnshareCall(int flags);

    [LibraryImport("libc", EntryPoint = "mount", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Mount(string? source, string target, string? type, nuint flags, string? options);

    [LibraryImport("libc", EntryPoint = "pivot_root", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int PivotRoot(string root, string old);

    [LibraryImport("libc", EntryPoint = "umount2", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Unmount(string target, int flags);

    [LibraryImport("libc", EntryPoint = "prctl", SetLastError = true)]
    private static partial int Control(int option, nuint first, nuint second, nuint third, nuint fourth);

    [LibraryImport("libc", EntryPoint = "setgroups", SetLastError = true)]
    private static partial int SetGroups(nuint count, nint groups);

    [LibraryImport("libc", EntryPoint = "setgid", SetLastError = true)]
    private static partial int SetGroup(uint group);

    [LibraryImport("libc", EntryPoint = "setuid", SetLastError = true)]
    private static partial int SetUser(uint user);

    [LibraryImport("libc", EntryPoint = "dup2", SetLastError = true)]
    private static partial int Duplicate(SafeFileHandle file, int number);

    [LibraryImport("libc", EntryPoint = "umask")]
    private static partial uint SetMask(uint mask);

    [LibraryImport("libc", EntryPoint = "signal")]
    private static partial nint SetSignal(int number, nint handler);

    [LibraryImport("libc", EntryPoint = "execve", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int ExecuteCall(string program, string?[] arguments, string?[] environment);
}
