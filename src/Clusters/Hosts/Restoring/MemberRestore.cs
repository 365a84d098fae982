using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Daytwo.Etcd.Maintenance;
using Daytwo.Hosts.Commands;
using Daytwo.Hosts.Description;
using Daytwo.Hosts.Facts;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Keys;
using Daytwo.Hosts.Members;
using Daytwo.Hosts.Programs;
using Daytwo.Hosts.Protocol;
using Daytwo.Hosts.Services;

namespace Daytwo.Hosts.Restoring;

/// <summary>Restores this machine's member of etcd, step by step with the other controllers.</summary>
/// <remarks>
/// Guarantee: interrupted anywhere, a step that is repeated ends in the same state. Nothing stops before the restored data is there, and
/// the data from before is moved aside, never changed.
/// </remarks>
internal sealed partial class MemberRestore(Machine machine, ProgramStore programs)
{
    private const string Journal = MachineFiles.Own + "restore.json";

    /// <summary>What writes to etcd, in the order in which it starts.</summary>
    private static readonly string[] Clients = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];

    private readonly MachineFiles _files = machine.Files;

    public async Task<RestorableMember> Read(CancellationToken ct)
    {
        var setup = await MemberSetup.Read(machine, ct);
        var journal = ReadJournal();
        var live = await Live(ct);
        var service = (await machine.Services.Read([setup.Unit], ct))[setup.Unit];
        return new RestorableMember(
            setup.Name, setup.Peers, await ProgramVersion.Of(setup.Program, _files, ct), setup.Folder, FreeBytes(setup.Folder))
        {
            Live = live,
            DataBytes = OwnData.Size(_files, setup.Folder),
            StoredRevision = live is null ? OwnData.Revision(_files, setup.Folder, ct) : null,
            Starts = service.Enabled || service.Active || live is not null,
            Restore = journal,
            HasDataFromBefore = journal is not null && Folders(setup, journal.Order).HasDataFromBefore(journal.Undo),
        };
    }

    /// <summary>Keeps a snapshot of this machine's own data until it is restored. etcd goes on as it is.</summary>
    /// <param name="order">Its digest is not known yet.</param>
    /// <exception cref="HostException">There is no data, or it is damaged; etcd was not touched.</exception>
    public async Task<TakenSnapshot> TakeSnapshot(RestoreOrder order, Action<string> progress, CancellationToken ct)
    {
        var setup = await MemberSetup.Read(machine, ct);
        var folders = Begin(order with { Digest = "" }, setup);
        try
        {
            using var preparation = new RestorePreparation(_files, folders.Root);
            return await new OwnData(machine, setup.Folder).Take(preparation.Snapshot, progress, ct);
        }
        catch (Exception e) when (e is HostException or IOException)
        {
            folders.Delete();
            throw;
        }
    }

    /// <summary>A part of the snapshot that this machine took of its own data.</summary>
    public async Task<byte[]> ReadSnapshot(SnapshotPart part, CancellationToken ct)
    {
        if (ReadJournal() is not { Order: { Digest: "" } order } || order.Id != part.Restore)
        {
            throw new HostException($"this machine has taken no snapshot for the restore {part.Restore}; repeat the command");
        }

        using var preparation = new RestorePreparation(_files, Folders(await MemberSetup.Read(machine, ct), order).Root);
        await using var file = File.OpenRead(preparation.Snapshot);
        file.Position = part.Offset;
        var content = new byte[Math.Clamp(file.Length - part.Offset, 0, SnapshotPart.Largest)];
        await file.ReadExactlyAsync(content, ct);
        return content;
    }

    /// <summary>Restores the snapshot beside the data of etcd, which goes on running.</summary>
    /// <param name="snapshot">Empty when this machine took it itself.</param>
    /// <exception cref="HostException">Another snapshot arrived than was announced, or it cannot be restored; etcd was not touched.</exception>
    public async Task Prepare(RestoreOrder order, Stream snapshot, Action<string> progress, CancellationToken ct)
    {
        if (programs.Missing([order.Restorer]).Count > 0)
        {
            throw new HostException($"etcdutl with the SHA-256 {order.Restorer} has not been sent to this machine");
        }

        var setup = await MemberSetup.Read(machine, ct);
        var folders = Begin(order, setup);
        try
        {
            await Fill(folders, order, setup, snapshot, progress, ct);
        }
        catch (Exception e) when (e is HostException or IOException)
        {
            // etcd may need the space.
            folders.Delete();
            throw;
        }

        Write(new RestoreJournal(order, RestorePhase.Ready, Undo: false));
    }

    /// <exception cref="HostException">There is no such restore, or a service does not work.</exception>
    public async Task Take(RestoreStepOrder order, Action<string> progress, CancellationToken ct)
    {
        var journal = ReadJournal();
        if (journal?.Order.Id != order.Restore || (journal.Phase == RestorePhase.Preparing && order.Step != RestoreStep.Finish))
        {
            throw new HostException($"the restore {order.Restore} was not prepared on this machine");
        }

        var setup = await MemberSetup.Read(machine, ct);
        var folders = Folders(setup, journal.Order);
        if (order.Step == RestoreStep.Finish)
        {
            Finish(journal, folders, order.Undo);
            return;
        }

        Write(journal with { Phase = RestorePhase.Exchanging, Undo = order.Undo });
        switch (order.Step)
        {
            case RestoreStep.CloseApi:
                await EncryptionFile.RecallRetiredKeys(machine, ct);
                await CloseApi(progress, ct);
                break;
            case RestoreStep.ExchangeData:
                progress("stop " + setup.Unit);
                // A leader that stops in order spends 10 s handing over to members that stop, too. Its log has all that it confirmed.
                await machine.Services.Kill(setup.Unit, ct);
                progress(order.Undo ? "give etcd its data from before" : "give etcd the restored data");
                folders.Exchange(order.Undo);
                break;
            default:
                await Start(order.Step == RestoreStep.StartEtcd ? [setup.Unit] : Units(Clients), journal.Order, order, progress, ct);
                break;
        }
    }

    /// <summary>Notes a restore, and forgets an earlier one that has stopped nothing.</summary>
    private RestoreFolders Begin(RestoreOrder order, MemberSetup setup)
    {
        if (!Id().IsMatch(order.Id))
        {
            throw new HostException($"'{order.Id}' cannot name a restore; use lowercase letters, digits and '-'");
        }

        if (ReadJournal() is { Phase: < RestorePhase.Finished } earlier)
        {
            if (earlier.Phase == RestorePhase.Exchanging)
            {
                throw new HostException($"the restore of {earlier.Order.Snapshot} has not finished; repeat 'daytwo restore apply', or undo it");
            }

            // The snapshot that this machine took of its own data for the same restore is what comes next.
            if (earlier.Order.Id != order.Id || earlier.Order.Digest.Length > 0)
            {
                Folders(setup, earlier.Order).Delete();
            }
        }

        Write(new RestoreJournal(order, RestorePhase.Preparing, Undo: false));
        return Folders(setup, order);
    }

    private async Task Fill(
        RestoreFolders folders, RestoreOrder order, MemberSetup setup, Stream snapshot, Action<string> progress, CancellationToken ct)
    {
        if (!_files.HasFolder(setup.Folder))
        {
            _files.CreatePrivateFolder(setup.Folder);
            if (setup.User.Length > 0)
            {
                await Command.Run("chown", ["--no-dereference", setup.User + ":", "--", _files.Locate(setup.Folder)], ct);
            }
        }

        using var preparation = new RestorePreparation(_files, folders.Root);
        await (preparation.HasSnapshot
            ? SnapshotReceipt.Check(preparation.Snapshot, order, ct)
            : SnapshotReceipt.Store(snapshot, preparation.Snapshot, order, ct));
        progress("restore the snapshot next to etcd's data");
        await SnapshotRestorer.Run(_files, order.Restorer, preparation.Files, Options(order, setup, preparation.Data), ct);
        await preparation.Complete(setup.User, ct);
    }

    private void Finish(RestoreJournal journal, RestoreFolders folders, bool undo)
    {
        if (undo)
        {
            folders.Delete();
        }

        Write(journal with { Phase = undo ? RestorePhase.Undone : RestorePhase.Finished, Undo = undo });
    }

    private static string[] Options(RestoreOrder order, MemberSetup setup, string data) =>
    [
        "--data-dir", data,
        "--name", setup.Name,
        "--initial-advertise-peer-urls", setup.Peers,
        "--initial-cluster", string.Join(',', order.Peers.SelectMany(member => member.Value.Split(',').Select(peer => $"{member.Key}={peer}"))),
        // A member that still has the old data will not be taken for one of these.
        "--initial-cluster-token", "restore-" + order.Id,
        "--bump-revision", order.RevisionRaise.ToString(CultureInfo.InvariantCulture),
        "--mark-compacted",
        // The backup checked etcd's own hash when it took the snapshot, and the same bytes have arrived here.
        .. order.Host is null ? ["--skip-hash-check"] : Array.Empty<string>(),
    ];

    /// <summary>
    /// Does not wait for requests under way: their results are lost with the data, an apiserver gives them up to a minute, and one without
    /// its etcd does not end by itself.
    /// </summary>
    private async Task CloseApi(Action<string> progress, CancellationToken ct)
    {
        foreach (var unit in Units(Clients).Reverse())
        {
            progress("stop " + unit);
            await machine.Services.Kill(unit, ct);
        }
    }

    private async Task Start(
        IEnumerable<string> units, RestoreOrder restore, RestoreStepOrder order, Action<string> progress, CancellationToken ct)
    {
        foreach (var unit in units)
        {
            progress("start " + unit);
            if (order.Undo && restore.WithoutQuorum)
            {
                // It gets back data with which it did not work before either.
                await machine.Services.Launch(unit, ct);
                continue;
            }

            await machine.Services.Restart(unit, ct);
            if (order is { Undo: false, Step: RestoreStep.StartEtcd })
            {
                await EndCorruptAlarms(ct);
            }

            if (await new ServiceHealth(machine).Await(unit, ct) is { } fault)
            {
                throw new HostException($"{unit} does not work: {fault}");
            }
        }
    }

    /// <summary>
    /// An alarm in the restored data would keep etcd from answering, although all members have got the same data. They are compared before
    /// anybody uses it.
    /// </summary>
    private async Task EndCorruptAlarms(CancellationToken ct)
    {
        try
        {
            await LocalMember.Use(_files, machine.Time, member => member.EndAlarms(AlarmType.Corrupt, ct));
        }
        catch (HostException)
        {
            // An etcd that does not answer shows in its health, which comes next.
        }
    }

    private async Task<MemberFacts?> Live(CancellationToken ct)
    {
        try
        {
            return await LocalMember.Use(_files, machine.Time, member => member.Describe(ct));
        }
        catch (HostException)
        {
            // Then it is what a restore is for.
            return null;
        }
    }

    private long FreeBytes(string folder)
    {
        while (!_files.HasFolder(folder))
        {
            folder = Path.GetDirectoryName(folder)!;
        }

        return new DriveInfo(_files.Locate(folder)).AvailableFreeSpace;
    }

    private IEnumerable<string> Units(string[] names) => names.Select(name => HostProfile.UnitOf(name, _files));

    private RestoreFolders Folders(MemberSetup setup, RestoreOrder order) => new(_files, setup.Folder, order);

    private RestoreJournal? ReadJournal() =>
        _files.Read(Journal) is { } text ? JsonSerializer.Deserialize(text, HostsJson.Default.RestoreJournal) : null;

    private void Write(RestoreJournal journal) =>
        _files.Write(Journal, JsonSerializer.Serialize(journal, HostsJson.Default.RestoreJournal), MachineFiles.Private);

    [GeneratedRegex(@"^[a-z0-9-]{1,63}\z")]
    private static partial Regex Id();
}
