using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>
/// The folders of one restore. They are inside the folder of etcd's data, which may be a disk of its own: there, moving data is one step
/// and needs no space.
/// </summary>
/// <param name="data">The folder that etcd was given.</param>
internal sealed class RestoreFolders(MachineFiles files, string data, RestoreOrder order)
{
    /// <summary>What the restored data is called below <see cref="Root"/>.</summary>
    public const string RestoredName = "/restored";

    /// <summary>What etcd reads and writes.</summary>
    private readonly string _member = data + "/member";

    public string Root { get; } = order.FolderIn(data);

    /// <summary>The whole restored data, until etcd has it.</summary>
    private string Restored => Root + RestoredName;

    /// <summary>The data that etcd had; empty when it had none.</summary>
    private string Before => Root + "/before";

    /// <summary>The restored data after etcd got its own back.</summary>
    private string Undone => Root + "/undone";

    /// <summary>Gives etcd, which does not run, the restored data, or its own back. What was exchanged already stays.</summary>
    public void Exchange(bool undo) => Install(undo ? Before : Restored, undo ? Undone : Before);

    /// <summary>Whether etcd has, or can get back, what it had before.</summary>
    /// <param name="undo">Whether it was getting it back already.</param>
    public bool HasDataFromBefore(bool undo) =>
        files.HasFolder(Before) ? Directory.EnumerateFileSystemEntries(files.Locate(Before)).Any()
        : files.HasFolder(Restored) ? files.HasFolder(_member)
        : undo;

    /// <summary>Deletes what was prepared. Data that etcd has worked with stays: no backup may have its last writes.</summary>
    /// <exception cref="HostException">The data from before is still in here.</exception>
    public void Delete()
    {
        if (files.HasFolder(Before))
        {
            throw new HostException($"etcd does not have its data from before yet: it is in {Before}, and nothing was deleted");
        }

        if (!files.HasFolder(Undone))
        {
            files.DeleteFolder(Root);
        }
    }

    private void Install(string wanted, string aside)
    {
        if (!files.HasFolder(wanted))
        {
            return;
        }

        if (files.HasFolder(aside))
        {
            // This was interrupted between the two moves, and etcd may have started without any data since.
            files.DeleteFolder(_member);
        }
        else if (files.HasFolder(_member))
        {
            files.MoveFolder(_member, aside);
        }
        else
        {
            files.CreatePrivateFolder(aside);
        }

        files.MoveFolder(wanted, _member);
    }
}
