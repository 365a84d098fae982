using System.Runtime.InteropServices;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Renewal;

/// <summary>Asks the kernel whether a file could be replaced. A trial file would get in the way of a renewal that is under way.</summary>
internal static partial class WritableFile
{
    private const int Writing = 2;

    /// <exception cref="HostException">It is immutable, on a read-only file system, or behind another user's link.</exception>
    public static void Check(string path, MachineFiles files)
    {
        var target = files.Locate(files.Resolve(path));
        if (Access(Path.GetDirectoryName(target)!, Writing) != 0 || (Environment.IsPrivilegedProcess && Access(target, Writing) != 0))
        {
            throw new HostException(
                $"{path} cannot be replaced: {Marshal.GetLastPInvokeErrorMessage()}; let root write to it and its folder, "
                + "with 'chattr -i' or by mounting its disk for writing");
        }
    }

    [LibraryImport("libc", EntryPoint = "access", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Access(string path, int mode);
}
