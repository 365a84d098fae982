using System.Text.Json;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.Agent.Procedures.Members;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.AgentApi.Trials;
using Daytwo.Etcd.Maintenance;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>This machine's part of a restore, step by step with the others: its member of etcd, its API, or both.</summary>
/// <remarks>
/// Guarantee: interrupted anywhere, a step that is repeated ends in the same state. Nothing stops before the restored data is there, and
/// the data from before is moved aside, never changed.
/// </remarks>
internal sealed partial class MemberRestore(Machine machine, ProgramStore programs)
{
    private const string Journal = MachineFiles.Own + "restore.json";

    private readonly MachineFiles _files = machine.Files;

    public async Task<RestorableMember> Read(CancellationToken ct)
    {
        var setup = await MemberSetup.Read(machine, ct);
        var journal = ReadJournal(_files);
        var live = await Live(member => member.Describe(ct));
        var isForeign = ProfileFile.Read(_files) is not { Adopted: false };
        var members = live is not null && isForeign ? await Live(member => member.List(ct)) : null;
        var service = await machine.Components[setup.Unit].ReadState(ct);
        var version = await ProgramVersion.Of(setup.Start, () => Task.FromResult(live?.Version), _files, ct);
        return new RestorableMember(setup.Name, setup.Peers, version, setup.Folder, MemberSpace.FreeBytes(_files, setup.Folder))
        {
            Live = live,
            Voters = members?.Count(member => !member.IsLearner),
            DataBytes = OwnData.Size(_files, setup.Folder),
            StoredRevision = live is null ? OwnData.Revision(_files, setup.Folder, ct) : null,
            Starts = service.Enabled || service.Active || live is not null,
            Restore = journal,
            HasDataFromBefore = journal is not null && Data(setup, journal.Order).HasDataFromBefore(journal.Undo),
        };
    }

    /// <summary>Whether etcd runs here, or will when the machine boots. Its unit need not say more.</summary>
    public async Task<bool> Starts(CancellationToken ct)
    {
        var unit = await MemberSetup.UnitOn(machine, ct);
        return await machine.Components[unit].ReadState(ct) is { Enabled: true } or { Active: true };
    }

    /// <summary>Keeps a snapshot of this machine's own data until it is restored. etcd goes on as it is.</summary>
    /// <param name="order">Its digest is not known yet.</param>
    /// <exception cref="HostException">There is no data, or it is damaged; etcd was not touched.</exception>
    public async Task<TakenSnapshot> TakeSnapshot(RestoreOrder order, Action<string> progress, CancellationToken ct)
    {
        var setup = await MemberSetup.Read(machine, ct);
        var data = Begin(order with { Digest = "" }, setup);
        try
        {
            using var preparation = data.Open();
            return await new OwnData(machine, setup.Folder).Take(preparation.Snapshot, progress, ct);
        }
        catch (Exception e) when (e is HostException or IOException)
        {
            data.Delete();
            throw;
        }
    }

    /// <summary>A part of the snapshot that this machine took of its own data.</summary>
    public async Task<byte[]> ReadSnapshot(SnapshotPart part, CancellationToken ct)
    {
        if (ReadJournal(_files) is not { Order: { Digest: "" } order } || order.Id != part.Restore)
        {
            throw new HostException($"this machine has taken no snapshot for the restore {part.Restore}; repeat the command");
        }

        using var preparation = Data(await MemberSetup.Read(machine, ct), order).Open();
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
        var data = Begin(order, setup);
        try
        {
            await data.Prepare(Receive, progress, ct);
        }
        catch (Exception e) when (e is HostException or IOException)
        {
            // etcd may need the space.
            data.Delete();
            throw;
        }

        Write(new RestoreJournal(order, RestorePhase.Ready, Undo: false));

        Task Receive(RestorePreparation preparation) => preparation.HasSnapshot
            ? SnapshotReceipt.Check(preparation.Snapshot, order, ct)
            : SnapshotReceipt.Store(snapshot, preparation.Snapshot, order, ct);
    }

    /// <summary>The last look before the control plane stops, at the data that etcd will get.</summary>
    /// <param name="restore">Its id.</param>
    /// <returns>What the data needs, for apiservers on other machines.</returns>
    /// <exception cref="HostException">The restore would fail.</exception>
    public async Task<SnapshotDemands> CheckPrepared(string restore, CancellationToken ct)
    {
        if (ReadJournal(_files) is not { Phase: RestorePhase.Ready } journal || journal.Order.Id != restore)
        {
            throw new HostException($"the restore {restore} was not prepared on this machine");
        }

        var checks = new RestoreChecks(machine);
        var prefix = journal.Order.EtcdPrefix ?? await checks.EtcdPrefix(ct);
        var survey = Data(await MemberSetup.Read(machine, ct), journal.Order)
            .ReadPrepared(database => SnapshotSurvey.Read(database, prefix, [], ct));
        if ((await checks.OfData(survey.Demands, ct)).Problems().ToArray() is { Length: > 0 } problems)
        {
            throw new HostException(string.Join("; ", problems));
        }

        return survey.Demands;
    }

    /// <exception cref="HostException">There is no such restore, or a service does not work.</exception>
    public async Task Take(RestoreStepOrder order, Action<string> progress, CancellationToken ct)
    {
        if (order.WithoutMember)
        {
            await TakeForApi(order, progress, ct);
            return;
        }

        var journal = ReadJournal(_files);
        if (journal?.Order.Id != order.Restore || (journal.Phase == RestorePhase.Preparing && order.Step != RestoreStep.Finish))
        {
            throw new HostException($"the restore {order.Restore} was not prepared on this machine");
        }

        var setup = await MemberSetup.Read(machine, ct);
        var data = Data(setup, journal.Order);
        if (order.Step == RestoreStep.Finish)
        {
            Finish(journal, data, order.Undo);
            return;
        }

        Write(journal with { Phase = RestorePhase.Exchanging, Undo = order.Undo });
        order = order with { WithoutQuorum = journal.Order.WithoutQuorum };
        switch (order.Step)
        {
            case RestoreStep.Announce:
                break;
            case RestoreStep.ExchangeData:
                progress("stop " + setup.Unit);
                // A leader that stops in order spends 10 s handing over to members that stop, too. Its log has all that it confirmed.
                await machine.Components[setup.Unit].Kill(ct);
                progress(order.Undo ? "give etcd its data from before" : "give etcd the restored data");
                data.Exchange(order.Undo);
                break;
            case RestoreStep.StartEtcd:
                await Start([setup.Unit], order, progress, ct);
                break;
            default:
                await TakeForApi(order, progress, ct);
                break;
        }
    }

    /// <summary>What the machine has noted about its last restore; null when there was none.</summary>
    public static RestoreJournal? ReadJournal(MachineFiles files) =>
        files.Read(Journal) is { } text ? JsonSerializer.Deserialize(text, HostsJson.Default.RestoreJournal) : null;

    /// <returns>Null unless a restore has stopped the control plane, and is not finished.</returns>
    public static DateTimeOffset? LastUnfinishedStep(MachineFiles files)
    {
        try
        {
            return ReadJournal(files)?.Phase == RestorePhase.Exchanging ? File.GetLastWriteTimeUtc(files.Locate(Journal)) : null;
        }
        catch (JsonException)
        {
            // A damaged journal must not end the heartbeat.
            return null;
        }
    }

    private async Task TakeForApi(RestoreStepOrder order, Action<string> progress, CancellationToken ct)
    {
        switch (order.Step)
        {
            case RestoreStep.CloseApi:
                await EncryptionFile.RecallRetiredKeys(machine, ct);
                await CloseApi(progress, ct);
                break;
            case RestoreStep.OpenApi:
                await new StartBlock(machine).Lift(ct);
                await Start(ClientUnits(), order, progress, ct);
                break;
            default:
                throw new HostException($"the step {order.Step} of a restore is for machines with a member of etcd");
        }
    }

    /// <summary>Notes a restore, and forgets an earlier one that has stopped nothing.</summary>
    private MemberData Begin(RestoreOrder order, MemberSetup setup)
    {
        if (!Id().IsMatch(order.Id))
        {
            throw new HostException($"'{order.Id}' cannot name a restore; use lowercase letters, digits and '-'");
        }

        if (ReadJournal(_files) is { Phase: < RestorePhase.Finished } earlier)
        {
            if (earlier.Phase == RestorePhase.Exchanging)
            {
                throw new HostException($"the restore of {earlier.Order.Snapshot} has not finished; repeat 'daytwo restore apply', or undo it");
            }

            // The snapshot that this machine took of its own data for the same restore is what comes next.
            if (earlier.Order.Id != order.Id || earlier.Order.Digest.Length > 0)
            {
                Data(setup, earlier.Order).Delete();
            }
        }

        Write(new RestoreJournal(order, RestorePhase.Preparing, Undo: false));
        return Data(setup, order);
    }

    private void Finish(RestoreJournal journal, MemberData data, bool undo)
    {
        if (undo)
        {
            data.Delete();
        }

        Write(journal with { Phase = undo ? RestorePhase.Undone : RestorePhase.Finished, Undo = undo });
    }

    /// <summary>
    /// Does not wait for requests under way: their results are lost with the data, an apiserver gives them up to a minute, and one without
    /// its etcd does not end by itself.
    /// </summary>
    private async Task CloseApi(Action<string> progress, CancellationToken ct)
    {
        foreach (var unit in ClientUnits().Reverse())
        {
            progress("stop " + unit);
            await machine.Components[unit].Kill(ct);
        }
    }

    private async Task Start(IEnumerable<string> units, RestoreStepOrder order, Action<string> progress, CancellationToken ct)
    {
        foreach (var unit in units)
        {
            progress("start " + unit);
            if (order.Undo && order.WithoutQuorum)
            {
                // It gets back data with which it did not work before either.
                await machine.Components[unit].Start(ct);
                continue;
            }

            await machine.Components[unit].Restart(ct);
            if (order is { Undo: false, Step: RestoreStep.StartEtcd })
            {
                await EndCorruptAlarms(ct);
            }

            if (await new ServiceHealth(machine).Await(unit, ct) is { } fault)
            {
                throw new HostException($"{unit} does not work: {fault}; '{ComponentCommands.Of(unit).Log}' there shows more");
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

    private async Task<T?> Live<T>(Func<LocalMember, Task<T>> read)
        where T : class
    {
        try
        {
            return machine.HasNetwork ? await LocalMember.Use(_files, machine.Time, read) : null;
        }
        catch (HostException)
        {
            // Then it is what a restore is for.
            return null;
        }
    }

    private IEnumerable<string> ClientUnits() => TrialRecord.ControlPlane.Select(name => ProfileFile.UnitOf(name, _files));

    private MemberData Data(MemberSetup setup, RestoreOrder order) => new(_files, setup, order);

    private void Write(RestoreJournal journal)
    {
        _files.Write(Journal, JsonSerializer.Serialize(journal, HostsJson.Default.RestoreJournal), MachineFiles.Private);
        // The file's time is that of the last step, and is compared with the machine's clock.
        File.SetLastWriteTimeUtc(_files.Locate(Journal), machine.Time.GetUtcNow().UtcDateTime);
    }

    [GeneratedRegex(@"^[a-z0-9-]{1,63}\z")]
    private static partial Regex Id();
}
