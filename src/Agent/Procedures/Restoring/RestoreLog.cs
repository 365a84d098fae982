using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>Exchanges a write-ahead log that has a folder of its own. That may be a mount point, so its files move one by one.</summary>
/// <remarks>
/// Guarantee: interrupted anywhere, the exchange can be repeated or undone, and etcd does not start until it is complete.
/// </remarks>
/// <param name="log">The folder that etcd was given with <c>--wal-dir</c>.</param>
internal sealed class RestoreLog(MachineFiles files, string log, RestoreOrder order)
{
    /// <summary>The restored files below <see cref="Root"/>, until etcd has them all.</summary>
    public const string Restored = "/restored";

    /// <summary>All files that etcd had.</summary>
    private const string Before = "/before";

    /// <summary>Some of the files that etcd had. The others are in its folder, and no restored ones are.</summary>
    private const string Moving = "/moving";

    /// <summary>
    /// A folder that etcd takes for the last file of its log, and cannot read. Without it, an etcd that starts after a power cut could mix
    /// one log with the other data; or find no log, and delete the folder with all in it to begin a new one.
    /// </summary>
    private readonly string _guard = log + "/ffffffffffffffff-0000000000000000.wal";

    public string Root { get; } = order.FolderIn(log);

    /// <summary>Gives etcd, which does not run, the restored log or its own back. What was exchanged already stays.</summary>
    /// <param name="exchangeData">Does the same for the data, while etcd cannot start.</param>
    /// <exception cref="HostException">The restored log is missing; nothing was exchanged.</exception>
    public void Exchange(bool undo, Action exchangeData)
    {
        if (!files.HasFolder(Root))
        {
            if (!undo)
            {
                throw new HostException($"the restored write-ahead log is not in {Root}: run 'daytwo restore undo', then restore again");
            }

            exchangeData();
            return;
        }

        using var root = new OpenFolder(files.Locate(Root));
        files.CreatePrivateFolder(_guard);
        if (undo)
        {
            PutBack(root.Files);
        }
        else
        {
            Install(root.Files);
        }

        exchangeData();
        Directory.Delete(files.Locate(_guard));
    }

    /// <exception cref="HostException">The log from before is still in here.</exception>
    public void Delete()
    {
        if (files.HasFolder(Root + Before) || files.HasFolder(Root + Moving))
        {
            throw new HostException($"etcd does not have its write-ahead log from before yet: it is in {Root}, and nothing was deleted");
        }

        files.DeleteFolder(Root);
    }

    private void Install(MachineFiles root)
    {
        if (!root.HasFolder(Restored))
        {
            return;
        }

        if (!root.HasFolder(Before))
        {
            root.CreatePrivateFolder(Moving);
            Move(files.Locate(log), root.Locate(Moving));
            root.MoveFolder(Moving, Before);
        }

        Move(root.Locate(Restored), files.Locate(log));
        root.DeleteFolder(Restored);
    }

    private void PutBack(MachineFiles root)
    {
        if (root.HasFolder(Before))
        {
            Array.ForEach(LogFiles(files.Locate(log)), File.Delete);
            root.MoveFolder(Before, Moving);
        }

        if (root.HasFolder(Moving))
        {
            Move(root.Locate(Moving), files.Locate(log));
            root.DeleteFolder(Moving);
        }
    }

    private static void Move(string from, string to)
    {
        foreach (var file in LogFiles(from))
        {
            File.Move(file, Path.Combine(to, Path.GetFileName(file)), overwrite: true);
        }
    }

    private static string[] LogFiles(string folder) => Directory.GetFiles(folder, "*.wal");
}
