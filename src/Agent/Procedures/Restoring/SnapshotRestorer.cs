using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>Makes a data folder of etcd from a snapshot, with the etcdutl that was sent to the machine.</summary>
internal static class SnapshotRestorer
{
    /// <summary>Where the snapshot is in its folder.</summary>
    public const string Snapshot = "/snapshot.db";

    /// <summary>Some programs are several in one file, and go by the name that they are called by.</summary>
    private const string Program = "/etcdutl";

    /// <param name="digest">That of etcdutl, which must be in the store.</param>
    /// <param name="folder">A folder of root's with the snapshot.</param>
    /// <param name="options">What etcdutl takes after the snapshot.</param>
    /// <exception cref="HostException">The snapshot cannot be restored.</exception>
    public static async Task Run(MachineFiles files, string digest, MachineFiles folder, IEnumerable<string> options, CancellationToken ct)
    {
        folder.Link(Program, files.Locate(ProgramStore.PathOf(digest)));
        await Command.Run(folder.Locate(Program), ["snapshot", "restore", folder.Locate(Snapshot), .. options], ct);
        folder.Delete(Program);
    }
}
