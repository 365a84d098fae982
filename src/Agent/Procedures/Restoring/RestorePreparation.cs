using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>
/// Where a snapshot is restored before etcd gets the data: in a folder of root's, because the one around it may belong to etcd's own user.
/// </summary>
internal sealed class RestorePreparation : IDisposable
{
    private const string Unfinished = "/unfinished";

    private readonly OpenFolder _folder;

    /// <param name="root">The folder of the restore. It is created unless it is there.</param>
    /// <exception cref="HostException">Others than root can change it.</exception>
    public RestorePreparation(MachineFiles files, string root)
    {
        files.CreatePrivateFolder(root);
        _folder = new OpenFolder(files.Locate(root));
    }

    public MachineFiles Files => _folder.Files;

    public bool HasSnapshot => Files.Exists(SnapshotRestorer.Snapshot);

    /// <summary>The file of the snapshot.</summary>
    public string Snapshot => Files.Locate(SnapshotRestorer.Snapshot);

    /// <summary>Where etcdutl writes.</summary>
    public string Output => Files.Locate(Unfinished);

    /// <summary>Ends the preparation when the output is complete.</summary>
    /// <param name="part">The folder below <see cref="Output"/> that etcd needs; empty for all of it.</param>
    /// <param name="name">What that folder is called afterwards.</param>
    /// <param name="user">The owner that it gets; empty for root.</param>
    public async Task Complete(string part, string name, string user, CancellationToken ct)
    {
        if (user.Length > 0)
        {
            await Command.Run("chown", ["--recursive", "--no-dereference", user + ":", "--", Output], ct);
        }

        Files.MoveFolder(Unfinished + part, name);
        Files.DeleteFolder(Unfinished);
        Files.Delete(SnapshotRestorer.Snapshot);
    }

    public void Dispose() => _folder.Dispose();
}
