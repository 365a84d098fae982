using System.Globalization;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;
using Daytwo.Blockers;
using Daytwo.Crds.Hosts;

namespace Daytwo.Agent.Machines.State;

/// <summary>
/// When the cluster was last restored from a backup, in seconds since 1970. Each order carries it, so that one that was decided before a
/// restore does nothing after it.
/// </summary>
internal static class RestoreEpoch
{
    public const string Path = MachineFiles.Own + "restore-epoch";

    /// <summary>0 on machines of a cluster that was never restored.</summary>
    public static long Read(MachineFiles files) =>
        files.Read(Path) is { } text ? long.Parse(text.Trim(), NumberStyles.None, CultureInfo.InvariantCulture) : 0;

    /// <summary>Called before the API shows the restored data. An epoch never goes back.</summary>
    /// <returns>The machine's epoch.</returns>
    public static long Enter(MachineFiles files, long epoch)
    {
        var entered = Math.Max(epoch, Read(files));
        files.Write(Path, entered.ToString(CultureInfo.InvariantCulture) + "\n", MachineFiles.Private);
        return entered;
    }

    /// <exception cref="HostException">The cluster was restored since the order was decided.</exception>
    public static void Check(MachineFiles files, long epoch)
    {
        if (Read(files) is var current && epoch != current)
        {
            throw new HostException(Refusal($"restore epoch {epoch}, now {current}", "look at the cluster, then order it again"));
        }
    }

    /// <summary>Refuses what was decided before a restore. Older operators know it only by these words, so keep them.</summary>
    public static Blocker Refusal(string epochs, string? remedy = null) =>
        new($"the cluster was restored from a backup since this was decided ({epochs})", remedy) { Reason = HostTaskReasons.Restored };
}
