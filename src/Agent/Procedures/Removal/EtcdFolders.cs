using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Procedures.Members;

namespace Daytwo.Agent.Procedures.Removal;

/// <summary>The folders that the flags of etcd name for its data and its log. They may hold the files of others, too.</summary>
internal static class EtcdFolders
{
    /// <summary>A restore keeps the data from before in a folder that is named after its time.</summary>
    private const string OfRestores = "restore-????????t??????z";

    /// <summary>Deletes what etcd and restores have written there. The unit of etcd must still exist.</summary>
    public static async Task DeleteData(Machine machine, CancellationToken ct)
    {
        var start = await machine.Components[await MemberSetup.UnitOn(machine, ct)].ReadStart(ct);
        var flags = EtcdSettings.Flags(start, machine.Files);
        Delete(machine.Files, flags.GetValueOrDefault("data-dir"), ["member"]);
        Delete(machine.Files, flags.GetValueOrDefault("wal-dir"), ["*.wal", "*.wal.broken", "?.tmp"]);
    }

    private static void Delete(MachineFiles files, string? folder, string[] patterns)
    {
        if (folder is not ['/', ..] || !files.HasFolder(folder))
        {
            return;
        }

        var found = new DirectoryInfo(files.Locate(folder));
        foreach (var entry in patterns.Append(OfRestores).SelectMany(found.GetFileSystemInfos).ToArray())
        {
            if (entry is DirectoryInfo { LinkTarget: null } inner)
            {
                inner.Delete(recursive: true);
            }
            else
            {
                entry.Delete();
            }
        }
    }
}
