using System.Globalization;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Members;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;
using Daytwo.Etcd.Bolt;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>The files of one restore of a member, from the snapshot to the folders that etcd reads. Drills use it, too.</summary>
internal sealed class MemberData(MachineFiles files, MemberSetup setup, RestoreOrder order)
{
    private readonly RestoreFolders _folders = new(files, setup.Folder, order);
    private readonly RestoreLog? _log = setup.LogFolder is { } log ? new RestoreLog(files, log, order) : null;

    /// <summary>The folder with the snapshot and the restored data. The caller disposes it.</summary>
    public RestorePreparation Open() => new(files, _folders.Root);

    /// <summary>Restores a snapshot next to etcd's data, which stays as it is.</summary>
    /// <param name="receive">Puts the snapshot into the preparation.</param>
    /// <exception cref="HostException">The snapshot cannot be restored.</exception>
    public async Task Prepare(Func<RestorePreparation, Task> receive, Action<string> progress, CancellationToken ct)
    {
        await CreateFolder(setup.Folder, ct);
        if (setup.LogFolder is { } folder)
        {
            await CreateFolder(folder, ct);
        }

        using var data = Open();
        using var log = _log is null ? null : new RestorePreparation(files, _log.Root);
        await receive(data);
        progress("restore the snapshot next to etcd's data");
        await SnapshotRestorer.Run(files, order.Restorer, data.Files, Options(data.Output, log?.Output), ct);
        if (log is not null)
        {
            await log.Complete("", RestoreLog.Restored, setup.User, ct);
        }

        await data.Complete("/member", RestoreFolders.RestoredName, setup.User, ct);
    }

    /// <summary>Reads the database that <see cref="Prepare"/> made, before etcd gets it.</summary>
    public T ReadPrepared<T>(Func<IPageSource, T> read)
    {
        using var data = Open();
        using var database = new FilePageSource(data.Files.Locate(RestoreFolders.RestoredName + "/snap/db"));
        return read(database);
    }

    /// <inheritdoc cref="RestoreFolders.Exchange"/>
    public void Exchange(bool undo)
    {
        if (_log is null)
        {
            _folders.Exchange(undo);
            return;
        }

        _log.Exchange(undo, () => _folders.Exchange(undo));
    }

    /// <inheritdoc cref="RestoreFolders.HasDataFromBefore"/>
    public bool HasDataFromBefore(bool undo) => _folders.HasDataFromBefore(undo);

    /// <inheritdoc cref="RestoreFolders.Delete"/>
    public void Delete()
    {
        _folders.Delete();
        _log?.Delete();
    }

    private async Task CreateFolder(string folder, CancellationToken ct)
    {
        if (files.HasFolder(folder))
        {
            return;
        }

        files.CreatePrivateFolder(folder);
        if (setup.User.Length > 0)
        {
            await Command.Run("chown", ["--no-dereference", setup.User + ":", "--", files.Locate(folder)], ct);
        }
    }

    private List<string> Options(string data, string? log)
    {
        var peers = order.Peers.SelectMany(member => member.Value.Split(',').Select(peer => $"{member.Key}={peer}"));
        List<string> options =
        [
            "--data-dir", data,
            "--name", setup.Name,
            "--initial-advertise-peer-urls", setup.Peers,
            "--initial-cluster", string.Join(',', peers),
            // A member that still has the old data will not be taken for one of these.
            "--initial-cluster-token", "restore-" + order.Id,
            "--bump-revision", order.RevisionRaise.ToString(CultureInfo.InvariantCulture),
            "--mark-compacted",
        ];
        if (log is not null)
        {
            options.AddRange("--wal-dir", log);
        }

        if (order.Host is null)
        {
            // The backup checked etcd's own hash when it took the snapshot, and the same bytes have arrived here.
            options.Add("--skip-hash-check");
        }

        return options;
    }
}
