using Daytwo.Agent.Machines.Commands;
using Daytwo.AgentApi;
using Daytwo.Platforms;
using Daytwo.Waiting;

namespace Daytwo.Agent.Machines.Files;

/// <summary>Whoever changes the machine holds this lock, until the file is closed.</summary>
internal static class MachineLock
{
    private const string Path = MachineFiles.Own + "lock";

    /// <summary><see cref="IsHeld"/> shares the lock for an instant, which must not turn anybody away.</summary>
    private static Poll WhileLookedAt => new(Platform.Current.Time, TimeSpan.FromMilliseconds(20)) { MostTries = 100 };

    /// <exception cref="HostException">Somebody else holds it.</exception>
    public static async Task<FileStream> Take(MachineFiles files, CancellationToken ct)
    {
        if (!files.Exists(Path))
        {
            files.Write(Path, "", MachineFiles.Private);
        }

        try
        {
            return await WhileLookedAt.Retry(
                () => Task.FromResult(Kernel.Current.Lock(files.Locate(Path))),
                e => e is IOException && !IsHeld(files),
                ct);
        }
        catch (IOException e)
        {
            throw new HostException("another daytwo is changing this machine; try again when it has finished", e) { Busy = true };
        }
    }

    /// <summary>Whether a command or a task is changing the machine.</summary>
    public static bool IsHeld(MachineFiles files)
    {
        if (!files.Exists(Path))
        {
            return false;
        }

        try
        {
            new FileStream(files.Locate(Path), FileMode.Open, FileAccess.Read, FileShare.ReadWrite).Dispose();
            return false;
        }
        catch (IOException e)
        {
            return e is not FileNotFoundException;
        }
    }
}
