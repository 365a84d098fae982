using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;
using Daytwo.Waiting;

namespace Daytwo.Agent.Machines.Packages;

/// <summary>The lock of dpkg or rpm. A reboot while somebody else holds it would leave packages half installed.</summary>
internal static class PackageLock
{
    private static readonly string[] Paths = ["/var/lib/dpkg/lock-frontend", "/var/lib/rpm/.rpm.lock"];
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(3);

    /// <returns>Holds the lock until it is disposed; null on a system without one.</returns>
    /// <exception cref="HostException">An installation has not ended in time.</exception>
    public static async Task<FileStream?> Take(MachineFiles files, TimeProvider time, CancellationToken ct)
    {
        if (Paths.FirstOrDefault(files.Exists) is not { } path || Open(files.Locate(path)) is not { } file)
        {
            return null;
        }

        try
        {
            return await new Poll(time, TimeSpan.FromSeconds(1), Limit).Retry(Lock, e => e is HostException, ct);
        }
        catch
        {
            await file.DisposeAsync();
            throw;
        }

        Task<FileStream> Lock()
        {
            try
            {
                file.Lock(0, 1);
                return Task.FromResult(file);
            }
            catch (IOException e)
            {
                throw new HostException(
                    $"packages are being installed: {path} is still locked after {Limit.TotalMinutes:0} min. "
                    + "'lslocks' shows by whom; try again when that has ended",
                    e);
            }
        }
    }

    private static FileStream? Open(string path)
    {
        try
        {
            return new FileStream(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Nobody installs on a disk that has become read-only, and a reboot may be its cure.
            return null;
        }
    }
}
